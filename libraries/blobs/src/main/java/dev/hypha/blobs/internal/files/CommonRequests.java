package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The callee's part in files that do not travel: finds arguments in its common folders, and puts results there.
/// Whatever fails here makes the file travel. Thread safe.
final class CommonRequests {
    private static final Logger LOG = NodeLog.of(CommonRequests.class);

    /// How long it looks for a file that its caller has just written.
    private static final Duration LATENESS_MAX = Duration.ofSeconds(2);

    private static final Duration LOOK_PAUSE = Duration.ofMillis(100);

    volatile boolean lastCallFoundAll;

    /// The folder of the last argument, and since when calls have had it.
    private record Found(@Nullable Path folder, Instant since) {}

    private final FileCarrier.Wire wire;
    private final CommonFolders folders;
    private final Questions questions;
    private final TravelWarnings warnings;
    private final Executor finding;
    private final Executor placing;
    private final AtomicBoolean hasWarnedOfResult = new AtomicBoolean();
    private volatile @Nullable Found last;

    // Only for the thread that finds.
    private boolean hasMissedLast;

    CommonRequests(FileCarrier.Wire wire, CommonFolders folders, Questions questions, TravelWarnings warnings) {
        this.wire = wire;
        this.folders = folders;
        this.questions = questions;
        this.warnings = warnings;
        this.finding = IdleThreads.serial("hypha-files-common-of-" + wire.peer());
        this.placing = IdleThreads.serial("hypha-files-common-to-" + wire.peer());
    }

    boolean arePossible() {
        return !folders.all().isEmpty() && wire.peerKnowsCommonFolders();
    }

    private CompletableFuture<Optional<FileMessage.Location>> locate(long task, String key) {
        return questions
                .ask(transfer -> new FileMessage.Locate(transfer, task, key))
                .thenApply(answer -> answer instanceof FileMessage.Location found
                                && !found.path().isEmpty()
                        ? Optional.of(found)
                        : Optional.empty());
    }

    // ---- arguments

    /// Completes with the file as it is now, or empty if it must travel.
    CompletableFuture<Optional<FileSnapshot>> find(long task, FileReference file) {
        return locate(task, file.key()).thenApplyAsync(location -> location.flatMap(it -> look(it, file)), finding);
    }

    /// A node that lacks the folder waits only for its first file.
    private Optional<FileSnapshot> look(FileMessage.Location location, FileReference file) {
        long pauses = location.isNew() && !hasMissedLast ? LATENESS_MAX.dividedBy(LOOK_PAUSE) : 0;
        for (int look = 0; ; look++) {
            try {
                FileSnapshot found = checked(location, file);
                hasMissedLast = false;
                noteFolderOf(found.tree().top().path());
                return Optional.of(found);
            } catch (IOException e) {
                if (look > pauses) {
                    hasMissedLast = true;
                    warnings.warnOnce(
                            "arguments",
                            "does not see " + location.path() + " as its caller does: " + FileTrouble.of(e));
                    return Optional.empty();
                } else if (look > 0) {
                    LockSupport.parkNanos(LOOK_PAUSE.toNanos());
                }
                folders.refresh(location.path());
            }
        }
    }

    private void noteFolderOf(Path argument) {
        @Nullable Found before = last;
        if (before == null || !Objects.equals(before.folder, argument.getParent())) {
            last = new Found(argument.getParent(), Instant.now());
        }
    }

    private FileSnapshot checked(FileMessage.Location location, FileReference file) throws IOException {
        Path path = folders.find(location.path());
        FileSnapshot snapshot = FileSnapshot.of(path);
        if (!path.endsWith(file.name()) || !TreeMark.ofArgument(snapshot.tree()).equals(location.mark())) {
            throw new IOException("it has another name, size, time or content here");
        }
        return snapshot;
    }

    // ---- results

    /// Copies a file of a result to its caller's folder.
    ///
    /// @param isStopped whether the call no longer needs that
    /// @return completes with false if the file must travel
    CompletableFuture<Boolean> place(long task, FileReference file, FileSnapshot snapshot, BooleanSupplier isStopped) {
        warnIfBesideArgument(snapshot.tree().top());
        return locate(task, "")
                .thenComposeAsync(
                        location -> location.flatMap(it -> copy(it.path(), file, snapshot, isStopped))
                                .map(copy -> handOver(task, file, copy))
                                .orElseGet(() -> CompletableFuture.completedFuture(false)),
                        placing);
    }

    /// That is right beside a copy, and with a name that follows from the argument's. So it is no failure.
    private void warnIfBesideArgument(FileTree.Entry result) {
        @Nullable Found argument = last;
        if (argument != null
                && Objects.equals(argument.folder, result.path().getParent())
                && result.modified().toInstant().plus(LOOK_PAUSE).isAfter(argument.since)
                && !hasWarnedOfResult.getAndSet(true)) {
            LOG.warn(
                    "HYP-FILE-003 a function has written its result {} beside its argument, in a folder that all calls"
                            + " share; calls that use one name get each other's results, so write in task.folder()",
                    TravelWarnings.printable(result.path().toString()));
        }
    }

    private Optional<ResultCopy> copy(
            String allResults, FileReference file, FileSnapshot snapshot, BooleanSupplier isStopped) {
        try {
            folders.refresh(allResults);
            return Optional.of(ResultCopy.write(folders.find(allResults), file.name(), snapshot, isStopped));
        } catch (IOException e) {
            if (!isStopped.getAsBoolean() && snapshot.changedFile().isEmpty()) {
                warnings.warnOnce("results", "cannot write to " + allResults + ": " + FileTrouble.of(e));
            }
            return Optional.empty();
        }
    }

    /// After a break the caller may or may not have the copy, but it has no outcome that would use it.
    private CompletableFuture<Boolean> handOver(long task, FileReference file, ResultCopy copy) {
        String name = String.valueOf(copy.folder().getFileName());
        return questions
                .ask(transfer -> new FileMessage.Placed(transfer, task, file, name, copy.mark()))
                .thenApplyAsync(
                        answer -> {
                            if (answer instanceof FileMessage.Done) {
                                return true;
                            } else if (answer instanceof FileMessage.Stop(long _, String why) && !why.isEmpty()) {
                                warnings.warnOnce("results", "has written " + copy.folder() + ", but " + why);
                            }
                            TemporaryFolder.delete(copy.folder());
                            return false;
                        },
                        finding);
    }
}
