package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.testkit.internal.mix.Invariant;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Platform threads. Their objects are never started: a virtual thread runs their code, and takes itself for them.
///
/// So the product's own classes of threads, and all that asks for them, work unchanged.
public final class Threads {
    private final IdentityHashMap<Thread, Thread> standIns = new IdentityHashMap<>();
    private final IdentityHashMap<Thread, Long> ids = new IdentityHashMap<>();

    private final Set<Thread> neverWaiting = new HashSet<>();

    private Threads() {}

    static void forbidWaiting(Thread thread) {
        ofSeed().neverWaiting.add(thread);
    }

    private static Threads ofSeed() {
        return Scheduler.current().state(Threads.class, Threads::new);
    }

    private static Thread real(Thread thread) {
        return thread.isVirtual() ? thread : ofSeed().standIns.getOrDefault(thread, thread);
    }

    /// Fails the seed if all calls of a node depend on the thread that is about to wait.
    static void checkMayWait() {
        if (ofSeed().neverWaiting.contains(currentThread())) {
            Scheduler.current()
                    .trace()
                    .violated(
                            Invariant.NO_WAITING,
                            "a timer or an event loop waited",
                            Trace.frames(new Throwable().getStackTrace()));
        }
    }

    @Replaces(Thread.class)
    public static void start(Thread thread) {
        if (!thread.isVirtual()) {
            Runnable code = thread;
            ofSeed().standIns.put(thread, Thread.ofVirtual().unstarted(() -> {
                Scheduler.current().thread().actAs(thread);
                code.run();
            }));
        }
        real(thread).start();
    }

    @Replaces(Thread.Builder.class)
    public static Thread start(Thread.Builder builder, Runnable task) {
        Thread thread = builder.unstarted(task);
        start(thread);
        return thread;
    }

    @Replaces(Thread.class)
    public static Thread currentThread() {
        return Scheduler.current().thread().visible();
    }

    @Replaces(Thread.class)
    public static void interrupt(Thread thread) {
        real(thread).interrupt();
    }

    @Replaces(Thread.class)
    public static boolean isInterrupted(Thread thread) {
        return real(thread).isInterrupted();
    }

    @Replaces(Thread.class)
    public static boolean isAlive(Thread thread) {
        return real(thread).isAlive();
    }

    @Replaces(Thread.class)
    public static void join(Thread thread) throws InterruptedException {
        real(thread).join();
    }

    @Replaces(Thread.class)
    public static Thread.State getState(Thread thread) {
        return Scheduler.current().isBusy(real(thread))
                ? Thread.State.RUNNABLE
                : real(thread).getState();
    }

    @Replaces(Thread.class)
    public static long threadId(Thread thread) {
        IdentityHashMap<Thread, Long> ids = ofSeed().ids;
        return ids.computeIfAbsent(thread, _ -> (1L << 40) + ids.size()); // no real thread has such an id
    }

    @Replaces(Thread.class)
    public static void onSpinWait() {
        Scheduler.current().pass(20_000);
    }

    /// The JDK's own has a cleaner, which would keep the whole seed in memory.
    @Replaces(Executors.class)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
        return Executors.newFixedThreadPool(1, factory);
    }

    @Replaces(Executors.class)
    public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
        return new PoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
    }

    @Replaces(LockSupport.class)
    public static void unpark(@Nullable Thread thread) {
        if (thread != null) {
            LockSupport.unpark(real(thread));
        }
    }
}
