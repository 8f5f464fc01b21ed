package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.Thresholds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Lets idle processors read and decode the next parts of a worker's large files. The worker still checks each part
/// against the file and emits its events, so their order, their event time and the stored positions do not change.
/// Used by the worker's thread.
final class ReadAhead<T> {
    /// A smaller backlog is not worth other threads.
    private static final int BACKLOG_MIN = Thresholds.of(4 << 20, 0);

    private static final int PART_BYTES = Thresholds.of(3 << 16, 24);

    /// How far the last row of a part may reach into the next one.
    private static final int OVERLAP_BYTES = Thresholds.of(1 << 13, 48);

    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final int BUSY_MAX = Thresholds.of(PROCESSORS, Integer.MAX_VALUE);
    private static final int PARTS_OF_FILE_MAX = Math.min(2 + 2 * PROCESSORS, 16);
    private static final int PARTS_MAX = 4 * PARTS_OF_FILE_MAX;

    /// The workers of this JVM that are reading a file, or running the steps for its events.
    private static final AtomicInteger BUSY = new AtomicInteger();

    private static final Executor HELPERS = helpers();

    private record Part<T>(long offset, long until, FutureTask<Chunk<T>> task) {}

    final ChunkBuffers buffers = new ChunkBuffers();

    private final Map<Cursor<T>, Deque<Part<T>>> parts = new HashMap<>();

    /// A worker runs each part itself that no helper has begun, so parts may be dropped here.
    private static Executor helpers() {
        int threads = Math.clamp(PROCESSORS - 1L, 1, PARTS_OF_FILE_MAX / 2);
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                5,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(PARTS_MAX),
                Thread.ofPlatform().daemon().name("stream-read-ahead-", 0).factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    static void beginReading() {
        BUSY.incrementAndGet();
    }

    static void endReading() {
        BUSY.decrementAndGet();
    }

    /// Returns the part at a cursor's offset if it was read ahead, and asks for further ones.
    ///
    /// @param limit how far the file may be read
    Optional<Chunk<T>> next(Cursor<T> cursor, long limit) {
        long offset = cursor.mark().offset();
        if (limit - offset < BACKLOG_MIN && !parts.containsKey(cursor)) {
            return Optional.empty();
        }
        Deque<Part<T>> own = parts.computeIfAbsent(cursor, _ -> new ArrayDeque<>());
        while (!own.isEmpty() && own.getFirst().offset + PART_BYTES <= offset) {
            FutureTask<Chunk<T>> passed = own.removeFirst().task;
            if (passed.state() == Future.State.SUCCESS) { // otherwise a helper may still write into its buffer
                buffers.giveBack(passed.resultNow().bytes);
            }
        }
        own.removeIf(part -> part.until >= limit);
        if (BUSY.get() < BUSY_MAX && cursor.head.lines().isUtf8()) {
            askForMore(cursor, own, limit);
        }
        if (own.isEmpty()) {
            forget(cursor);
            return Optional.empty();
        } else if (own.getFirst().offset > offset) {
            return Optional.empty();
        }
        FutureTask<Chunk<T>> first = own.getFirst().task;
        for (Iterator<Part<T>> all = own.iterator(); all.hasNext() && !first.isDone(); ) {
            all.next().task.run(); // does nothing if a helper has begun it
        }
        try {
            return Optional.of(first.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            forget(cursor); // the worker's own read meets the cause again, and reports it
        }
        return Optional.empty();
    }

    private void askForMore(Cursor<T> cursor, Deque<Part<T>> own, long limit) {
        int room = PARTS_MAX - parts.values().stream().mapToInt(Deque::size).sum();
        FileStat seen = cursor.seen();
        for (; room > 0 && own.size() < PARTS_OF_FILE_MAX; room--) {
            long offset = own.isEmpty() ? cursor.mark().offset() : own.getLast().offset + PART_BYTES;
            long until = offset + PART_BYTES + OVERLAP_BYTES;
            if (until >= limit) {
                return;
            }
            byte[] buffer = buffers.take(Chunk.lengthOf(offset, until));
            FutureTask<Chunk<T>> task = new FutureTask<>(() -> {
                try (OpenFile file = seen.open()) {
                    Chunk<T> chunk = new Chunk<>(file, cursor.head, offset, offset + PART_BYTES, buffer);
                    chunk.decodeAhead(offset);
                    return chunk;
                }
            });
            own.add(new Part<>(offset, until, task));
            HELPERS.execute(task);
        }
    }

    void forget(Cursor<T> cursor) {
        parts.remove(cursor);
    }
}
