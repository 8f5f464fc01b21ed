package dev.hypha.core.internal.callee;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// The platform threads of one function. It has no limit, because the node limits how many calls run. Thread safe.
public final class ThreadPool {
    private final String name;
    private final Duration idleMax;

    /// The last thread is used first, so that those of a peak become idle.
    private final Deque<PooledThread> idle = new ArrayDeque<>();

    private boolean closed;
    private volatile int generation;

    public ThreadPool(String name, Duration idleMax) {
        this.name = name;
        this.idleMax = idleMax;
    }

    /// Reserves a thread for a call, until [PooledThread#release].
    public PooledThread borrow(Object call) {
        @Nullable PooledThread thread = takeIdle();
        if (thread == null) {
            thread = new PooledThread(this, name, idleMax, generation);
            thread.start();
        }
        thread.reserveFor(call);
        return thread;
    }

    private synchronized @Nullable PooledThread takeIdle() {
        return idle.pollLast();
    }

    synchronized void giveBack(PooledThread thread) {
        if (closed || thread.generation != generation) {
            thread.retire();
        } else {
            idle.addLast(thread);
        }
    }

    synchronized void retireIfIdle(PooledThread thread) {
        if (idle.remove(thread)) {
            thread.retire();
        }
    }

    /// As [#retireAll], and later threads end after one call.
    public synchronized void close() {
        closed = true;
        retireAll();
    }

    /// Ends the idle threads now, and the others after their calls, which frees their `ThreadLocal` values.
    public synchronized void retireAll() {
        generation++;
        idle.forEach(PooledThread::retire);
        idle.clear();
    }
}
