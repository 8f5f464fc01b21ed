package dev.hypha.core.internal.callee;

import dev.hypha.spi.internal.ErrorGuard;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A thread of a [ThreadPool]. It belongs to one call at a time, and gets only the interrupts of that call.
public final class PooledThread extends Thread {
    private static final ErrorGuard GUARD = new ErrorGuard("a pooled thread");

    /// How often its pool had retired all threads before it.
    final int generation;

    private final ThreadPool pool;
    private final Duration idleMax;

    /// Not the thread's own monitor, which functions can reach.
    private final Object lock = new Object();

    private @Nullable Object owner;
    private boolean ownerInterrupted;
    private volatile @Nullable Runnable job;
    private volatile boolean retired;
    private volatile boolean hasRun;

    PooledThread(ThreadPool pool, String name, Duration idleMax, int generation) {
        super(null, null, name, 0, false);
        this.pool = pool;
        this.generation = generation;
        this.idleMax = idleMax;
        setDaemon(true);
    }

    void reserveFor(Object call) {
        synchronized (lock) {
            owner = call;
            ownerInterrupted = false;
        }
    }

    /// Gives this thread the work of its owner, and does not wait. The work of the last owner may be the caller.
    public void execute(Runnable work) {
        job = work;
        if (!equals(Thread.currentThread())) {
            LockSupport.unpark(this);
        }
    }

    /// Interrupts the work of a call, also if that has not begun. Does nothing once the call has released the
    /// thread.
    public void interruptFor(Object call) {
        synchronized (lock) {
            if (call.equals(owner)) {
                ownerInterrupted = true;
                interrupt();
            }
        }
    }

    /// Returns the thread to its pool, unless the call has done so.
    public void release(Object call) {
        synchronized (lock) {
            if (!call.equals(owner)) {
                return;
            }
            owner = null;
        }
        pool.giveBack(this);
    }

    /// Whether it has not yet ended a call.
    public boolean isNew() {
        return !hasRun;
    }

    void retire() {
        retired = true;
        LockSupport.unpark(this);
    }

    @Override
    public void run() {
        long idleSince = System.nanoTime();
        while (!retired) {
            boolean unusedFlag = Thread.interrupted(); // else it could not park
            long left = idleMax.toNanos() - (System.nanoTime() - idleSince);
            if (job != null) {
                runJob();
                idleSince = System.nanoTime();
            } else if (left > 0) {
                LockSupport.parkNanos(pool, left);
            } else {
                pool.retireIfIdle(this);
                idleSince = System.nanoTime();
            }
        }
    }

    private void runJob() {
        Runnable work = Objects.requireNonNull(job);
        job = null;
        String name = getName();
        synchronized (lock) {
            boolean unusedFlag = Thread.interrupted();
            if (ownerInterrupted) {
                interrupt();
            }
        }
        try {
            work.run();
            if (!hasRun) { // a write would cost each call a fence
                hasRun = true;
            }
            if (!getName().equals(name)) {
                setName(name);
            }
        } catch (RuntimeException | Error e) {
            GUARD.failed(e); // the thread may belong to the next call already
        }
    }
}
