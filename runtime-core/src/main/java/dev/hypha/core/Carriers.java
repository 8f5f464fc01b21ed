package dev.hypha.core;

import dev.hypha.core.internal.scheduling.SpareCarriers;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps carriers free for the virtual threads of this JVM, by the decisions of [SpareCarriers]. A virtual thread keeps
/// its carrier while it computes, and while it waits for a class.
///
/// The nodes of a JVM share one watch. It has a thread of its own, and loads only classes of the JDK until it has added
/// carriers, because any other thread may wait for the same class or jar.
final class Carriers implements Runnable {
    private static final Logger LOG = NodeLog.of(Carriers.class);
    private static final long IDLE_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// The JDK can leave a thread in a queue behind one that computes, although a carrier is idle. Each probe wakes
    /// that carrier.
    private static final long BUSY_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// Carriers that use less processor time in a step are blocked. They use some, because they poll for monitors.
    private static final long WORK_NANOS_MIN = SpareCarriers.STEP_NANOS / 50;

    private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// The most tasks that one attempt of [#startCarrier] adds.
    private static final int FILLER_TASKS_MAX = 4_096;

    private static final AtomicInteger NEEDED = new AtomicInteger();
    private static final AtomicInteger COMPUTING = new AtomicInteger();

    private static int nodes;
    private static volatile @Nullable Carriers current;

    private final Thread thread = Thread.ofPlatform()
            .daemon()
            .name("hypha-carrier-watch")
            .inheritInheritableThreadLocals(false)
            .unstarted(ErrorGuard.restarting("the watch of carriers", this));
    private final JvmReadings jvm = JvmReadings.OF_THIS_JVM;
    private final SpareCarriers spare = new SpareCarriers();
    private volatile int added;
    private @Nullable Thread probe;
    private long probedNanos;
    private long stepNanos;
    private long carrierNanos = -1;
    private long silentUntilNanos = System.nanoTime();

    private Carriers() {}

    /// Counts a node. The first one starts the watch.
    static synchronized void retain() {
        if (nodes++ == 0) {
            Carriers watch = new Carriers();
            watch.thread.setContextClassLoader(Carriers.class.getClassLoader());
            watch.thread.start();
            current = watch;
        }
    }

    /// Undoes one [#retain]. The last node ends the watch.
    static synchronized void release() {
        @Nullable Carriers watch = current;
        if (--nodes == 0 && watch != null) {
            watch.thread.interrupt();
            current = null;
        }
    }

    /// Records a change on one node.
    ///
    /// @param needed how many more carriers it needs at once
    /// @param computing how many more of its calls compute
    static void change(int needed, int computing) {
        COMPUTING.addAndGet(computing);
        int all = NEEDED.addAndGet(needed);
        @Nullable Carriers watch = current;
        if (needed > 0 && watch != null && all > watch.added) {
            LockSupport.unpark(watch.thread);
        }
    }

    @Override
    public void run() {
        for (boolean isBusy = false; ; isBusy = look(System.nanoTime())) {
            LockSupport.parkNanos(isBusy ? BUSY_PERIOD_NANOS : IDLE_PERIOD_NANOS);
            if (Thread.interrupted()) {
                break;
            }
        }
        while (added > 0 && unused() <= added) { // calls of the closed nodes may still compute
            Thread.startVirtualThread(() -> {});
            LockSupport.parkNanos(BUSY_PERIOD_NANOS);
        }
        keep(0);
    }

    /// @return whether to look again soon
    private boolean look(long now) {
        spare.needed(NEEDED.get(), now);
        @Nullable Thread late = probe;
        if (late == null || !late.isAlive()) {
            spare.flows(added == 0 ? 0 : unused());
            keep(spare.count());
            carrierNanos = -1;
            probedNanos = now;
            stepNanos = now;
            probe = Thread.startVirtualThread(() -> {});
            return added > 0;
        }
        boolean isStep = now - stepNanos >= SpareCarriers.STEP_NANOS;
        if (isStep) {
            stepNanos = now;
            addForStall();
        }
        keep(spare.count());
        if (unused() > 0) {
            // Each new thread picks one of the scheduler's queues, so the next attempt may find an empty one.
            int tasks = isStep ? FILLER_TASKS_MAX : 1;
            Thread.ofPlatform().daemon().name("hypha-carrier-start").start(() -> startCarrier(late, tasks));
        }
        if (isStep && now - silentUntilNanos >= 0 && warns(now - probedNanos)) {
            silentUntilNanos = now + TimeUnit.MINUTES.toNanos(1);
        }
        return true;
    }

    private void addForStall() {
        if (unused() <= 0) {
            long before = carrierNanos;
            carrierNanos = jvm.processorNanosOfCarriers();
            boolean areBlocked = before >= 0 && carrierNanos - before < WORK_NANOS_MIN;
            spare.stalled(jvm.scheduler().getParallelism() - added, COMPUTING.get(), areBlocked, jvm.heapHasRoom());
        }
    }

    private boolean warns(long lateNanos) {
        if (spare.isBlocked()) {
            LOG.warn(
                    "HYP-RUN-012 no virtual thread could run, because all carriers were blocked, for example by a"
                            + " static initializer that waits; the JVM has more carriers until they are free. To see"
                            + " where they wait, run: jcmd {} Thread.print",
                    ProcessHandle.current().pid());
            return true;
        }
        if (lateNanos < WARNING_NANOS || spare.mayBeBlocked()) {
            return false;
        }
        LOG.warn(
                "HYP-RUN-006 no virtual thread could start for {} ms: {} calls and perhaps other threads compute on {}"
                        + " carriers, or the machine is overloaded. 'hypha top' shows the functions; declare the"
                        + " processors of one that starts threads, or that waits before it computes",
                TimeUnit.NANOSECONDS.toMillis(lateNanos),
                COMPUTING.get(),
                jvm.scheduler().getParallelism());
        return true;
    }

    private int unused() {
        return jvm.scheduler().getParallelism() - jvm.scheduler().getMountedVirtualThreadCount();
    }

    private void keep(int carriers) {
        if (carriers != added) {
            synchronized (NEEDED) { // the watch of closed nodes may still be ending
                jvm.scheduler().setParallelism(Math.max(1, jvm.scheduler().getParallelism() + carriers - added));
            }
            added = carriers;
        }
    }

    /// A higher parallelism alone starts no carrier: the JDK starts one only when a task enters an empty queue or fills
    /// one. So this adds tasks that do nothing until either happens. That carrier then starts the others.
    private void startCarrier(Thread late, int tasks) {
        VirtualThreadSchedulerMXBean scheduler = jvm.scheduler();
        int mounted = scheduler.getMountedVirtualThreadCount();
        for (int each = 0;
                each < tasks && late.isAlive() && scheduler.getMountedVirtualThreadCount() == mounted;
                each++) {
            Thread.startVirtualThread(() -> {});
        }
    }
}
