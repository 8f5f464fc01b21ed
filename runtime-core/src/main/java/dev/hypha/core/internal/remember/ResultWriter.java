package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Stores results in pieces, because a flush of the disk for each would take longer than a short call. Thread safe.
final class ResultWriter {
    /// A crash loses less than a second of results, even if it also tears the last piece.
    private static final Duration PERIOD = Duration.ofMillis(400);

    /// A store that is away must not keep the JVM from ending.
    private static final Duration EXIT_WAIT = Duration.ofSeconds(5);

    /// How much later than its programs this JVM may learn of a signal to all of them.
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(500);

    private static final int PIECE_BYTES = 1 << 20;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Held(ResultKey key, byte[] result, long sinceNanos) {}

    private final EarlierResults store;
    private final Consumer<RuntimeException> failures;

    /// Keeps the pieces of programs apart that use the folder at the same time.
    private final String writer = Long.toHexString(ThreadLocalRandom.current().nextLong());

    private final Object writing = new Object();
    private final Thread exitHook = new Thread(this::flushAtExit, "hypha-remember-exit");
    private final Queue<Held> held = new ArrayDeque<>();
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
                    release(SIGNAL_DELAY);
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
        synchronized (this) {
            isExiting = true;
            release(SIGNAL_DELAY);
            held.clear();
        }
        try {
            // The program may keep all carriers of virtual threads busy.
            var _ = Thread.ofPlatform().daemon().start(this::flush).join(EXIT_WAIT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Whoever fills a piece writes it, so a slow disk holds up the batch instead of filling the heap.
    void add(ResultKey key, byte[] result) {
        Map<ResultKey, byte[]> full;
        synchronized (this) {
            queue(key, result);
            if (waitingBytes < PIECE_BYTES && !isExiting) {
                return;
            }
            full = takeWaiting();
        }
        write(() -> full);
    }

    /// Adds a result that programs of this JVM have made. Ctrl-C reaches these too, and some answer it with half of
    /// their output and the exit code 0. So the result is dropped if the JVM ends right afterwards.
    synchronized void addUnlessExiting(ResultKey key, byte[] result) {
        if (!isExiting) {
            held.add(new Held(key, result, System.nanoTime()));
        }
    }

    private synchronized void release(Duration age) {
        long now = System.nanoTime();
        while (!held.isEmpty() && now - held.element().sinceNanos >= age.toNanos()) {
            Held oldest = held.remove();
            queue(oldest.key, oldest.result);
        }
    }

    private synchronized void queue(ResultKey key, byte[] result) {
        waiting.put(key, result);
        waitingBytes += ResultPiece.HEADER_BYTES + result.length;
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

    /// The JVM knows that before it has started the hook.
    private static boolean hasExitBegun() {
        try {
            var _ = Runtime.getRuntime().removeShutdownHook(Thread.ofPlatform().unstarted(() -> {}));
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    /// Writes the rest, also on a thread that is interrupted.
    void close() {
        closed = true;
        boolean interrupted = Thread.interrupted();
        if (!hasExitBegun()) {
            release(Duration.ZERO);
        }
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
