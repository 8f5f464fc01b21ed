package dev.hypha.core.internal.callee;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A thread of a [ThreadPool]. It belongs to one call at a time, and gets only the interrupts of that call.
public final class PooledThread extends Thread {
    private final ThreadPool pool;
    private final Duration idleMax;

    /// Not the thread's own monitor, which functions can reach.
    private final Object lock = new Object();

    private @Nullable Object owner;
    private boolean ownerInterrupted;
    private volatile @Nullable Job job;
    private volatile boolean retired;

    /// Its fields are published by the end of the job, which needs no memory.
    private static final class Job {
        final Thread waiter = Thread.currentThread();
        final Supplier<@Nullable Object> work;

        @Nullable
        Object result;

        @Nullable
        Throwable thrown;

        Job(Supplier<@Nullable Object> work) {
            this.work = work;
        }
    }

    PooledThread(ThreadPool pool, String name, Duration idleMax) {
        super(null, null, name, 0, false);
        this.pool = pool;
        this.idleMax = idleMax;
        setDaemon(true);
    }

    void reserveFor(Object call) {
        synchronized (lock) {
            owner = call;
            ownerInterrupted = false;
        }
    }

    /// Runs the owner's work on this thread, and waits for it however long it takes.
    public @Nullable Object call(Supplier<@Nullable Object> work) {
        Job given = new Job(work);
        job = given;
        LockSupport.unpark(this);
        while (job != null) {
            LockSupport.park(this);
        }
        if (given.thrown instanceof Error e) {
            throw e;
        } else if (given.thrown instanceof RuntimeException e) {
            throw e;
        }
        return given.result;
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
        Job given = Objects.requireNonNull(job);
        String name = getName();
        try {
            synchronized (lock) {
                boolean unusedFlag = Thread.interrupted();
                if (ownerInterrupted) {
                    interrupt();
                }
            }
            given.result = given.work.get();
            if (!getName().equals(name)) {
                setName(name);
            }
        } catch (RuntimeException | Error e) {
            given.thrown = e;
        } finally {
            job = null;
            LockSupport.unpark(given.waiter);
        }
    }
}
