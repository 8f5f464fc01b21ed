package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Stores results in pieces, because a flush of the disk for each would take longer than a short call. Thread safe.
final class ResultWriter {
    /// A crash loses less than a second of results, even if it also tears the last piece.
    private static final Duration PERIOD = Duration.ofMillis(400);

    /// A store that is away must not keep the JVM from ending.
    private static final Duration EXIT_WAIT = Duration.ofSeconds(5);

    private static final int PIECE_BYTES = 1 << 20;

    private final EarlierResults store;
    private final Consumer<RuntimeException> failures;

    /// Keeps the pieces of programs apart that use the folder at the same time.
    private final String writer = Long.toHexString(ThreadLocalRandom.current().nextLong());

    private final Object writing = new Object();
    private final Thread exitHook = new Thread(this::flushAtExit, "hypha-remember-exit");
    private long lastNumber;
    private Map<ResultKey, byte[]> waiting = new HashMap<>();
    private long waitingBytes;
    private volatile boolean closed;
    private volatile boolean isExiting;

    ResultWriter(EarlierResults store, Consumer<RuntimeException> failures) {
        this.store = store;
        this.failures = failures;
    }

    void start() {
        var _ = new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-remember"), () -> {
                    flush();
                    return closed ? BackgroundLoop.END : PERIOD;
                })
                .startAfter(PERIOD);
        try {
            Runtime.getRuntime().addShutdownHook(exitHook);
        } catch (IllegalStateException _) {
            isExiting = true;
        }
    }

    /// SIGTERM, Ctrl-C and `System.exit` close no scope. Calls still end while other hooks run, and their results
    /// cannot wait for the next period.
    private void flushAtExit() {
        isExiting = true;
        try {
            var _ = Thread.startVirtualThread(this::flush).join(EXIT_WAIT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Whoever fills a piece writes it, so a slow disk holds up the batch instead of filling the heap.
    void add(ResultKey key, byte[] result) {
        Map<ResultKey, byte[]> full;
        synchronized (this) {
            waiting.put(key, result);
            waitingBytes += ResultPiece.HEADER_BYTES + result.length;
            if (waitingBytes < PIECE_BYTES && !isExiting) {
                return;
            }
            full = takeWaiting();
        }
        write(() -> full);
    }

    private synchronized Map<ResultKey, byte[]> takeWaiting() {
        Map<ResultKey, byte[]> taken = waiting;
        waiting = new HashMap<>();
        waitingBytes = 0;
        return taken;
    }

    private void flush() {
        write(this::takeWaiting);
    }

    /// Takes the results under the lock, so that closing waits for those that another thread has taken.
    private void write(Supplier<Map<ResultKey, byte[]>> taking) {
        synchronized (writing) {
            Map<ResultKey, byte[]> results = taking.get();
            if (results.isEmpty()) {
                return;
            }
            lastNumber = Math.max(lastNumber + 1, System.currentTimeMillis());
            try {
                store.save(new CheckpointKey(ResultPiece.SCOPE, lastNumber, writer), ResultPiece.write(results));
            } catch (CheckpointException | IllegalArgumentException e) {
                failures.accept(e);
            }
        }
    }

    /// Writes the rest, also on a thread that is interrupted.
    void close() {
        closed = true;
        boolean interrupted = Thread.interrupted();
        flush();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            var _ = Runtime.getRuntime().removeShutdownHook(exitHook);
        } catch (IllegalStateException _) {
            // The JVM ends already, and the hook has nothing left to write.
        }
    }
}
