package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.IdleThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;

/// The caller's part in files that do not travel: tells a callee where they lie, and takes over the results that it
/// has put there. Thread safe.
final class CommonOffers {
    /// Longer than a client of NFS keeps what it knows of a folder.
    private static final Duration NEW_MAX = Duration.ofMinutes(2);

    private final FileCarrier.Wire wire;
    private final CommonFolders folders;
    private final CommonResults results;
    private final Executor thread;

    CommonOffers(FileCarrier.Wire wire, CommonFolders folders, CommonResults results) {
        this.wire = wire;
        this.folders = folders;
        this.results = results;
        this.thread = IdleThreads.serial("hypha-files-common-for-" + wire.peer());
    }

    /// @param call empty if the callee does not have it
    void locate(FileMessage.Locate request, Optional<FileCarrier.Spawned> call) {
        thread.execute(() -> {
            FileMessage.Location answer = FileMessage.Location.none(request.transfer());
            try {
                if (call.isPresent()) {
                    answer = find(request, call.get()).orElse(answer);
                }
            } catch (IOException e) {
                // The transfer that follows says what is wrong with the file.
            } finally {
                wire.send(answer::write, () -> {});
            }
        });
    }

    private Optional<FileMessage.Location> find(FileMessage.Locate request, FileCarrier.Spawned call)
            throws IOException {
        if (request.key().isEmpty()) {
            return results.path().map(path -> new FileMessage.Location(request.transfer(), path.toString(), "", true));
        }
        Optional<FileSnapshot> file = call.argument(request.key());
        Optional<Path> name = file.flatMap(it -> folders.nameOf(it.tree().top().path()));
        if (name.isEmpty() || file.orElseThrow().changedFile().isPresent()) {
            return Optional.empty();
        }
        FileTree tree = file.orElseThrow().tree();
        Instant limit = Instant.now().minus(NEW_MAX);
        boolean isNew = tree.entries().stream()
                .anyMatch(each -> each.modified().toInstant().isAfter(limit));
        return Optional.of(
                new FileMessage.Location(request.transfer(), name.get().toString(), TreeMark.ofArgument(tree), isNew));
    }

    /// @param call empty if the callee does not have it
    void take(FileMessage.Placed result, Optional<FileCarrier.Spawned> call) {
        thread.execute(() -> {
            FileMessage answer = new FileMessage.Stop(result.transfer(), "");
            try {
                if (call.isPresent()) {
                    call.get().received(result.file(), FileCarrier.Received.in(checkedFolderOf(result), result.file()));
                    answer = new FileMessage.Done(result.transfer());
                }
            } catch (IOException e) {
                answer = new FileMessage.Stop(result.transfer(), "its caller cannot read it: " + FileTrouble.of(e));
            } finally {
                wire.signal(answer::write);
            }
        });
    }

    /// A link would let the callee name any file of this machine.
    private Path checkedFolderOf(FileMessage.Placed result) throws IOException {
        Path all = results.path().orElseThrow(() -> new IOException("it has no folder for results"));
        Path folder = FileTree.within(all, result.folder());
        Path top = FileTree.within(folder, result.file().name());
        if (Files.isSymbolicLink(folder) || Files.isSymbolicLink(top)) {
            throw new IOException("it is a link");
        } else if (!TreeMark.ofResult(FileTree.of(top)).equals(result.mark())) {
            throw new IOException("it sees other content");
        }
        return folder;
    }
}
