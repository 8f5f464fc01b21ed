package dev.hypha.spi.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Repeats a round of work on a thread of its own, until it is closed. If a round throws, the loop waits for a second
/// and goes on. It logs such failures as a [FailureSeries], and needs SLF4J only then. Thread safe.
public final class BackgroundLoop implements AutoCloseable {
    /// The pause by which a round ends the loop.
    public static final Duration END = ChronoUnit.FOREVER.getDuration();

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final Round round;
    private final Thread thread;
    private final ErrorGuard guard;
    private final Semaphore wakeUps = new Semaphore(0);
    private final FailureSeries failures = new FailureSeries();
    private volatile boolean isClosed;
    private Duration pause = Duration.ZERO;

    /// One round of the work.
    @FunctionalInterface
    public interface Round {
        /// Does the work, and returns the pause before the next round, or [BackgroundLoop#END].
        Duration run() throws Exception;
    }

    /// Creates a loop on a virtual thread, without starting it.
    ///
    /// @param name that of the thread, also in the log
    public BackgroundLoop(String name, Round round) {
        this(Thread.ofVirtual().name(name), round);
    }

    /// Creates a loop on any kind of thread, without starting it.
    public BackgroundLoop(Thread.Builder threads, Round round) {
        this.round = round;
        this.thread = threads.unstarted(this::run);
        this.guard = new ErrorGuard(thread.getName());
    }

    /// Starts the first round, and returns this loop.
    public BackgroundLoop start() {
        return startAfter(Duration.ZERO);
    }

    /// Starts with a pause, and returns this loop.
    public BackgroundLoop startAfter(Duration firstPause) {
        pause = firstPause;
        thread.start();
        return this;
    }

    /// Ends the current pause, or the next one if a round is running.
    public void wake() {
        wakeUps.release();
    }

    private void run() {
        while (!isClosed && !pause.equals(END)) {
            try {
                boolean unusedWoken = wakeUps.tryAcquire(TimeUnit.NANOSECONDS.convert(pause), TimeUnit.NANOSECONDS);
                wakeUps.drainPermits();
                pause = runRound();
            } catch (InterruptedException e) {
                // Only closing ends the loop: a listener of the application may have interrupted its own thread.
            } catch (Throwable e) {
                guard.failed(e);
                pause = AFTER_FAILURE;
            }
        }
    }

    private Duration runRound() throws InterruptedException {
        long begun = System.nanoTime();
        try {
            Duration next = round.run();
            failures.end();
            return next;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            if (ErrorGuard.isRuntimeClosed(e)) {
                return AFTER_FAILURE;
            }
            if (!isClosed) {
                // The pause comes first, as owners often close what the round uses just before they close the loop.
                Thread.sleep(AFTER_FAILURE);
                BugRecord.caught("a round has failed", e);
                if (failures.isNew(e, Duration.ofNanos(System.nanoTime() - begun))) {
                    NodeLog.of(BackgroundLoop.class).warn("{} has failed, and tries again", thread.getName(), e);
                }
            }
            return Duration.ZERO;
        }
    }

    /// Interrupts the current round, and does not wait for its end.
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }

    /// Waits until the loop has ended.
    public void join() throws InterruptedException {
        thread.join();
    }
}
