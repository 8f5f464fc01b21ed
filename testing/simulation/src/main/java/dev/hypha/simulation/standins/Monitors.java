package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// `synchronized`, `wait` and `notifyAll`. The JVM's own monitors wake threads from a real thread, at any time.
public final class Monitors {
    private final IdentityHashMap<Object, Monitor> all = new IdentityHashMap<>();

    private record Monitor(ReentrantLock lock, List<Thread> waiting) {}

    private Monitors() {}

    private static Monitor of(Object object) {
        return Scheduler.current()
                .state(Monitors.class, Monitors::new)
                .all
                .computeIfAbsent(object, _ -> new Monitor(new ReentrantLock(), new ArrayList<>()));
    }

    /// Begins a synchronized section.
    public static void enter(Object object) {
        of(object).lock.lock();
    }

    /// Ends it.
    public static void exit(Object object) {
        of(object).lock.unlock();
    }

    @Replaces(Thread.class)
    public static boolean holdsLock(Object object) {
        return of(object).lock.isHeldByCurrentThread();
    }

    @Replaces(Object.class)
    public static void notifyAll(Object object) {
        List<Thread> waiting = of(object).waiting;
        waiting.forEach(LockSupport::unpark);
        waiting.clear();
    }

    @Replaces(Object.class)
    public static void wait(Object object) throws InterruptedException {
        wait(object, 0L);
    }

    @Replaces(Object.class)
    public static void wait(Object object, long millis) throws InterruptedException {
        Monitor monitor = of(object);
        Thread self = Thread.currentThread();
        int holds = monitor.lock.getHoldCount();
        monitor.waiting.add(self);
        for (int i = 0; i < holds; i++) {
            exit(object);
        }
        try {
            var _ = Clocks.parkUntil(
                    () -> !monitor.waiting.contains(self),
                    millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis));
        } finally {
            monitor.waiting.remove(self);
            for (int i = 0; i < holds; i++) {
                enter(object);
            }
        }
    }

    @Replaces(Condition.class)
    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static void await(Condition condition) throws InterruptedException {
        Threads.checkMayWait();
        condition.await();
    }

    @Replaces(Condition.class)
    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static void awaitUninterruptibly(Condition condition) {
        Threads.checkMayWait();
        condition.awaitUninterruptibly();
    }
}
