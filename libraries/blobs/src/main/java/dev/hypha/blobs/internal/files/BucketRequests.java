package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The callee's part in files that it reads from a bucket, or writes there, at addresses that its caller signs.
/// Whatever fails here makes the file travel. Thread safe.
final class BucketRequests {
    /// Of each direction. One stream seldom fills a link to a store.
    private static final int TRANSFERS_MAX = 8;

    private final FileCarrier.Wire wire;
    private final StoreServers servers;
    private final Questions questions;
    private final TravelWarnings warnings;
    private final FileDisk disk;
    private final StoreRoute down;
    private final StoreRoute up;
    private final Executor downloading;
    private final Executor uploading;
    private volatile String roots = "";
    private volatile boolean callerHasBucket = true;
    private @Nullable SignedRequests requests;

    private record Signed(URI address, long bytes, String etag) {}

    BucketRequests(
            FileCarrier.Wire wire, StoreServers servers, Questions questions, TravelWarnings warnings, FileDisk disk) {
        this.wire = wire;
        this.servers = servers;
        this.questions = questions;
        this.warnings = warnings;
        this.disk = disk;
        this.down = new StoreRoute(trouble -> warnings.warnOnce("objects", trouble));
        this.up = new StoreRoute(trouble -> warnings.warnOnce("results", trouble));
        this.downloading = IdleThreads.pool("hypha-files-down-for-" + wire.peer(), TRANSFERS_MAX);
        this.uploading = IdleThreads.pool("hypha-files-up-for-" + wire.peer(), TRANSFERS_MAX);
    }

    private boolean arePossible() {
        return !servers.allowed().isEmpty() && wire.peerKnowsAddresses();
    }

    /// Takes an answer from the event loop.
    void received(FileMessage.Address address) {
        if (!address.roots().isEmpty()) {
            roots = address.roots();
        }
        questions.answered(address.transfer(), address);
    }

    private Signed sign(long transfer, FileMessage question) throws IOException {
        if (!(questions.ask(transfer, question).join() instanceof FileMessage.Address answer)) {
            throw StoreFailure.ofFile();
        } else if (answer.bytes() == FileMessage.Address.NEVER) {
            callerHasBucket = false;
        }
        URI address = StoreServers.parse(answer.address())
                .filter(_ -> answer.etag().matches("[ -~]*"))
                .orElseThrow(StoreFailure::ofFile);
        if (!servers.include(address)) {
            throw new StoreFailure(
                    StoreFailure.Kind.FINAL,
                    "does not have " + StoreServers.serverOf(address) + " in blobs.store-servers");
        }
        return new Signed(address, answer.bytes(), answer.etag());
    }

    private synchronized SignedRequests requests() throws IOException {
        if (questions.isClosed()) {
            throw StoreFailure.ofFile();
        } else if (requests == null) {
            requests = new SignedRequests(roots);
        }
        return requests;
    }

    /// Follows the end of the questions.
    synchronized void close() {
        Optional.ofNullable(requests).ifPresent(SignedRequests::close);
    }

    // ---- arguments

    boolean mayDownload(FileReference file) {
        return file.isObject() && arePossible() && down.isOpen();
    }

    /// Completes with a folder that has the object under its name, or empty if it must travel.
    CompletableFuture<Optional<Path>> download(long task, FileReference file, BooleanSupplier isStopped) {
        return CompletableFuture.supplyAsync(
                () -> {
                    long transfer = questions.newTransfer();
                    try {
                        return Optional.of(
                                newFolderWith(new FileMessage.Sign(transfer, task, file.key()), file, isStopped));
                    } catch (IOException e) {
                        return Optional.empty();
                    } finally {
                        questions.tell(new FileMessage.Done(transfer));
                    }
                },
                downloading);
    }

    private Path newFolderWith(FileMessage.Sign question, FileReference file, BooleanSupplier isStopped)
            throws IOException {
        Path folder = Files.createDirectory(disk.newPath());
        try (FileChannel out = IncomingTree.create(FileTree.within(folder, file.name()), FileTree.Kind.FILE)) {
            return down.send(() -> {
                Signed object = sign(question.transfer(), question);
                if (isStopped.getAsBoolean() || object.bytes() > file.bytes()) {
                    throw StoreFailure.ofFile();
                } else if (out.size() < object.bytes()) {
                    requests().get(object.address(), object.etag(), object.bytes(), out, isStopped);
                }
                return folder;
            });
        } catch (IOException | RuntimeException e) {
            TemporaryFolder.delete(folder);
            throw e;
        }
    }

    // ---- results

    boolean mayUpload() {
        return arePossible() && callerHasBucket && up.isOpen();
    }

    /// Completes with false if the file must travel.
    CompletableFuture<Boolean> upload(long task, FileReference file, FileSnapshot result, BooleanSupplier isStopped) {
        if (result.tree().top().kind() != FileTree.Kind.FILE) { // an object has no mode, and is no folder
            return CompletableFuture.completedFuture(false);
        }
        long bytes = result.tree().top().bytes();
        return CompletableFuture.supplyAsync(
                () -> {
                    long transfer = questions.newTransfer();
                    try {
                        IntFunction<FileMessage> question =
                                part -> new FileMessage.Upload(transfer, task, file, bytes, part);
                        return handOver(transfer, writeParts(transfer, question, result, isStopped));
                    } catch (IOException e) {
                        questions.tell(new FileMessage.Stop(transfer, ""));
                        return false;
                    }
                },
                uploading);
    }

    private List<String> writeParts(
            long transfer, IntFunction<FileMessage> question, FileSnapshot result, BooleanSupplier isStopped)
            throws IOException {
        FileTree.Entry file = result.tree().top();
        if (!file.isAsListed()) { // it may be a pipe by now, which would block for ever
            throw StoreFailure.ofFile();
        }
        List<String> etags = new ArrayList<>();
        try (FileChannel in = FileChannel.open(file.path())) {
            for (long done = 0; done < file.bytes() || etags.isEmpty(); ) {
                long offset = done;
                done += up.send(() -> {
                    Signed target = sign(transfer, question.apply(etags.size() + 1));
                    if (isStopped.getAsBoolean() || target.bytes() <= 0) {
                        throw StoreFailure.ofFile();
                    }
                    FilePart part = new FilePart(in, offset, Math.min(target.bytes(), file.bytes() - offset));
                    etags.add(requests().put(target.address(), part, isStopped));
                    return part.bytes();
                });
            }
            // The files of /proc have more bytes than their size says.
            if (in.read(ByteBuffer.allocate(1), file.bytes()) >= 0
                    || result.changedFile().isPresent()) {
                throw StoreFailure.ofFile();
            }
        }
        return etags;
    }

    private boolean handOver(long transfer, List<String> etags) {
        FileMessage answer = questions
                .ask(transfer, new FileMessage.Uploaded(transfer, etags))
                .join();
        if (answer instanceof FileMessage.Stop(long _, String why) && !why.isEmpty()) {
            warnings.warnOnce("results", "has written a result that its caller cannot take: " + why);
        }
        return answer instanceof FileMessage.Done;
    }
}
