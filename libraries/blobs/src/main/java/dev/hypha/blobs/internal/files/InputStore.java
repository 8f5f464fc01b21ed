package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier.Trouble;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The arguments that a node has fetched, and the room that they take. A file is fetched once while calls hold it.
/// Thread safe: one thread of its own makes all changes.
final class InputStore {
    /// The files of the last calls stay for a while, as the next call of a loop may come only then.
    private static final int SPARE_MAX = 4;

    private static final Duration SPARE_TIME = Duration.ofSeconds(30);

    private final FileDisk disk;
    private final long limit;
    private final ScheduledExecutorService thread = IdleThreads.serial("hypha-files-room");
    private final Map<InputCopy.Id, InputCopy> copies = new HashMap<>();
    private final Set<Claim> waiting = new LinkedHashSet<>();
    private final Set<Claim> admitted = new HashSet<>();
    private final Deque<Claim> spare = new ArrayDeque<>();
    private boolean isSweepDue;

    /// Of all copies, and of those among them that have not arrived.
    private long reservedBytes;

    private long missingBytes;

    /// @param limit the most room for all arguments
    InputStore(FileDisk disk, long limit) {
        this.disk = disk;
        this.limit = limit;
    }

    /// Holds files for a call, until [#release].
    Claim claim(CalleeFiles source, long task, Set<FileReference> files, boolean isUrgent) {
        Claim claim = new Claim(source, task, files, isUrgent);
        if (files.isEmpty()) {
            claim.admission.complete(0L);
            claim.arrival.complete(Map.of());
        } else {
            thread.execute(() -> {
                waiting.add(claim);
                admitWaiting();
            });
        }
        return claim;
    }

    void release(Claim claim) {
        thread.execute(() -> {
            waiting.remove(claim);
            if (admitted.remove(claim)) {
                keepAsSpare(claim);
            }
            admitWaiting();
        });
    }

    /// Drops what no call of a closed connection holds.
    void forget(CalleeFiles source) {
        thread.execute(() -> dropSpare(each -> each.source.equals(source)));
    }

    void close() {
        thread.shutdownNow();
    }

    // ---- room

    /// Claims take their turns, so that small files cannot starve a large one.
    private void admitWaiting() {
        boolean isFull = false;
        for (Claim each : List.copyOf(waiting)) {
            try {
                if ((!isFull || each.isUrgent) && findsRoom(each)) {
                    waiting.remove(each);
                    admit(each);
                } else {
                    isFull = true;
                }
            } catch (IOException e) {
                waiting.remove(each);
                each.arrival.completeExceptionally(e);
            }
        }
    }

    /// Returns false if other calls must end first.
    ///
    /// @throws Trouble if that would not help
    private boolean findsRoom(Claim claim) throws IOException {
        if (claim.bytes() > limit) {
            throw disk.beyondLimit(claim.describe(), claim.bytes(), limit);
        }
        claim.files.forEach(file -> copies.computeIfPresent(
                new InputCopy.Id(claim.source, file), (_, copy) -> copy.isDamaged() ? null : copy));
        long needed = neededBy(claim);
        if (!fitsBesideOthers(needed)) {
            spare.forEach(each -> drop(each, copy -> !claim.wants(copy)));
        }
        if (fitsBesideOthers(needed)) {
            return true;
        } else if (!admitted.isEmpty() && !claim.isUrgent) {
            return false;
        }
        long free = Math.max(0, disk.freeBytes() - missingBytes);
        if (needed > free) {
            throw disk.tooLarge(claim.describe(), needed, free);
        }
        return true;
    }

    private long neededBy(Claim claim) {
        return claim.files.stream()
                .filter(file -> !copies.containsKey(new InputCopy.Id(claim.source, file)))
                .mapToLong(FileReference::bytes)
                .sum();
    }

    /// Half of the disk is left for what the functions write.
    private boolean fitsBesideOthers(long bytes) throws IOException {
        return bytes == 0
                || reservedBytes + bytes <= Math.min(limit, (disk.freeBytes() + reservedBytes - missingBytes) / 2);
    }

    private void admit(Claim claim) {
        long needed = neededBy(claim);
        admitted.add(claim);
        for (FileReference file : claim.files) {
            InputCopy copy = copies.computeIfAbsent(new InputCopy.Id(claim.source, file), InputCopy::new);
            claim.copies.add(copy);
            claim.missing += copy.tree == null ? 1 : 0;
            if (copy.holders.add(claim) && copy.holders.size() == 1) {
                reservedBytes += file.bytes();
                missingBytes += file.bytes();
                ask(copy);
            }
        }
        claim.admission.complete(needed);
        completeIfHere(claim);
    }

    // ---- transfers

    private void ask(InputCopy copy) {
        Claim first = copy.holders.getFirst();
        copy.stopping = copy.id.source().ask(first.task, copy.id.file(), new FileReceiver.Listener() {
            @Override
            public void arrived(Path folder) {
                thread.execute(() -> store(copy, folder));
            }

            @Override
            public void failed(Trouble why) {
                thread.execute(() -> fail(List.copyOf(copy.holders), why));
            }

            @Override
            public void withdrawn() {
                thread.execute(() -> {
                    copy.stopping = () -> {};
                    fail(List.of(first), new Trouble(false, "its caller has taken the call back"));
                    if (!copy.holders.isEmpty()) {
                        ask(copy);
                    }
                });
            }
        });
    }

    private void store(InputCopy copy, Path folder) {
        if (copy.holders.isEmpty()) {
            TemporaryFolder.delete(folder);
            return;
        }
        copy.folder = folder;
        try {
            copy.tree = new StoredTree(folder.resolve(copy.id.file().name()), disk.newPath());
        } catch (IOException e) {
            fail(List.copyOf(copy.holders), disk.trouble(copy.id.file(), e));
            return;
        }
        missingBytes -= copy.id.file().bytes();
        for (Claim each : copy.holders) {
            each.missing--;
            completeIfHere(each);
        }
    }

    private static void completeIfHere(Claim claim) {
        if (claim.missing == 0) {
            Map<FileReference, StoredTree> trees = new HashMap<>();
            claim.copies.forEach(copy -> trees.put(copy.id.file(), Objects.requireNonNull(copy.tree)));
            claim.arrival.complete(trees);
        }
    }

    private void fail(List<Claim> claims, Trouble why) {
        for (Claim each : claims) {
            if (admitted.remove(each)) {
                drop(each, _ -> true);
                each.arrival.completeExceptionally(why);
            }
        }
        admitWaiting();
    }

    // ---- the end of a copy

    private void keepAsSpare(Claim claim) {
        drop(claim, copy -> copy.tree == null || copy.isDamaged());
        claim.releasedNanos = System.nanoTime();
        spare.add(claim);
        if (spare.size() > SPARE_MAX) {
            drop(spare.remove(), _ -> true);
        }
        sweepLater();
    }

    private void sweepLater() {
        if (!isSweepDue && !spare.isEmpty()) {
            isSweepDue = true;
            Runnable sweep = () -> {
                isSweepDue = false;
                dropSpare(each -> System.nanoTime() - each.releasedNanos >= SPARE_TIME.toNanos());
                sweepLater();
            };
            var _ = thread.schedule(() -> thread.execute(sweep), SPARE_TIME.toNanos() / 2, TimeUnit.NANOSECONDS);
        }
    }

    private void dropSpare(Predicate<Claim> which) {
        List<Claim> dropped = spare.stream().filter(which).toList();
        spare.removeAll(dropped);
        dropped.forEach(each -> drop(each, _ -> true));
    }

    /// Ends a claim's hold on some of its copies.
    private void drop(Claim claim, Predicate<InputCopy> which) {
        claim.copies.stream().filter(which).forEach(copy -> {
            if (copy.holders.remove(claim) && copy.holders.isEmpty()) {
                delete(copy);
            }
        });
        claim.copies.removeIf(which);
    }

    private void delete(InputCopy copy) {
        copies.remove(copy.id, copy);
        reservedBytes -= copy.id.file().bytes();
        if (copy.tree == null) {
            missingBytes -= copy.id.file().bytes();
            copy.stopping.run();
        } else {
            copy.tree.deleteOwnLinks();
        }
        @Nullable Path folder = copy.folder;
        if (folder != null) {
            TemporaryFolder.delete(folder);
        }
    }
}
