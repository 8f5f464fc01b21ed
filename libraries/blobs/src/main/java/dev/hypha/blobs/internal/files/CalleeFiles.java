package dev.hypha.blobs.internal.files;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The callee's end of a connection: asks for the files of arguments, and sends those of results.
final class CalleeFiles implements FileCarrier.CalleeEnd {
    /// Each processor may finish one call while the results of its last one travel.
    private static final int UNDELIVERED_CALLS_MAX =
            Math.max(2, Runtime.getRuntime().availableProcessors());

    /// Smaller results cannot fill a disk, and many must be on their way to fill the window.
    private static final long UNDELIVERED_BYTES_MAX = 2L * FileSender.WINDOW;

    private final FileCarrier.Wire wire;
    private final FileDisk disk;
    private final InputStore store;
    private final FileSender sender;
    private final FileReceiver receiver;
    private final Questions questions;
    private final CommonRequests common;
    private final BucketRequests bucket;
    private final AtomicInteger undeliveredCalls = new AtomicInteger();
    private final AtomicLong undeliveredBytes = new AtomicLong();

    CalleeFiles(
            FileCarrier.Wire wire,
            FileDisk disk,
            InputStore store,
            NodeId node,
            CommonFolders folders,
            StoreServers servers) {
        this.wire = wire;
        this.disk = disk;
        this.store = store;
        this.sender = new FileSender(wire);
        this.receiver = new FileReceiver(wire, disk);
        this.questions = new Questions(wire);
        TravelWarnings warnings = new TravelWarnings(node);
        this.common = new CommonRequests(wire, folders, questions, warnings);
        this.bucket = new BucketRequests(wire, servers, questions, warnings, disk);
    }

    @Override
    public void received(WireReader in) {
        switch (FileMessage.read(in)) {
            case FileMessage.Want _,
                    FileMessage.Result _,
                    FileMessage.Locate _,
                    FileMessage.Placed _,
                    FileMessage.Sign _,
                    FileMessage.Upload _,
                    FileMessage.Uploaded _ ->
                throw new WireException("HYP-WIRE-001 a caller must not begin the transfer of a file");
            case FileMessage.Part part -> receiver.received(part);
            case FileMessage.Ack(int cost) -> sender.acknowledged(cost);
            case FileMessage.Location location -> questions.answered(location.transfer(), location);
            case FileMessage.Address address -> bucket.received(address);
            case FileMessage.Done done -> {
                sender.arrived(done.transfer());
                questions.answered(done.transfer(), done);
            }
            case FileMessage.Stop stop -> {
                sender.stopped(stop.transfer(), stop.why());
                questions.answered(stop.transfer(), stop);
            }
        }
    }

    // ---- arguments

    @Override
    public FileCarrier.Inputs fetch(long task, Set<FileReference> files, boolean isNested) {
        Function<Set<FileReference>, FileCarrier.Inputs> travelling =
                some -> new CallInputs(store, disk, store.claim(this, task, some, isNested));
        return common.arePossible() && !files.isEmpty()
                ? new CommonInputs(common, task, files, travelling)
                : travelling.apply(files);
    }

    /// Asks for a file in the name of a call.
    ///
    /// @return ends the transfer
    Runnable ask(long task, FileReference file, FileReceiver.Listener listener) {
        if (!bucket.mayDownload(file)) {
            return askCaller(task, file, listener);
        }
        CompletableFuture<Void> stop = new CompletableFuture<>();
        var _ = bucket.download(task, file, stop::isDone)
                .exceptionally(_ -> Optional.empty())
                .thenAccept(folder -> {
                    if (folder.isPresent()) {
                        listener.arrived(folder.get());
                    } else if (!stop.isDone()) {
                        var _ = stop.thenRun(askCaller(task, file, listener));
                    }
                });
        return () -> stop.complete(null);
    }

    private Runnable askCaller(long task, FileReference file, FileReceiver.Listener listener) {
        long transfer = questions.newTransfer();
        receiver.expect(transfer, file, listener);
        wire.signal(new FileMessage.Want(transfer, task, file.key())::write);
        return () -> receiver.stop(transfer, "no call needs it any more");
    }

    // ---- results

    @Override
    public void deliver(long task, Map<FileReference, FileSnapshot> files, CompletableFuture<?> stop)
            throws FileCarrier.Trouble {
        long bytes = files.keySet().stream().mapToLong(FileReference::bytes).sum();
        undeliveredCalls.incrementAndGet();
        undeliveredBytes.addAndGet(bytes);
        List<CompletableFuture<Void>> sent = new ArrayList<>();
        Runnable cancelling = () -> sent.forEach(each -> each.cancel(false));
        try {
            Map<FileReference, FileSnapshot> rest = new LinkedHashMap<>(files);
            if (common.arePossible()) {
                place(rest, (file, snapshot) -> common.place(task, file, snapshot, stop::isDone), stop);
            }
            if (bucket.mayUpload()) {
                place(rest, (file, snapshot) -> bucket.upload(task, file, snapshot, stop::isDone), stop);
            }
            rest.forEach((file, snapshot) -> sent.add(send(task, file, snapshot)));
            var _ = stop.thenRun(cancelling);
            sent.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw (FileCarrier.Trouble) Objects.requireNonNull(e.getCause());
        } finally {
            cancelling.run();
            undeliveredCalls.decrementAndGet();
            undeliveredBytes.addAndGet(-bytes);
        }
    }

    /// Puts files into a common place, and removes those that need not travel.
    private static void place(
            Map<FileReference, FileSnapshot> files,
            BiFunction<FileReference, FileSnapshot, CompletableFuture<Boolean>> placing,
            CompletableFuture<?> stop) {
        Map<FileReference, CompletableFuture<Boolean>> placed = new HashMap<>();
        files.forEach((file, snapshot) ->
                placed.put(file, placing.apply(file, snapshot).exceptionally(_ -> false)));
        var _ = stop.thenRun(() -> placed.values().forEach(each -> each.cancel(false)));
        files.keySet().removeIf(file -> Objects.requireNonNull(placed.get(file)).join());
    }

    private CompletableFuture<Void> send(long task, FileReference file, FileSnapshot snapshot) {
        return sender.send(new FileMessage.Result(questions.newTransfer(), task, file), snapshot);
    }

    @Override
    public boolean isCongested() {
        return undeliveredCalls.get() > UNDELIVERED_CALLS_MAX && undeliveredBytes.get() > UNDELIVERED_BYTES_MAX;
    }

    @Override
    public void closed() {
        sender.close();
        receiver.close();
        questions.close();
        bucket.close();
        store.forget(this);
    }
}
