package dev.hypha.core;

import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Adds carriers while every carrier of virtual threads is blocked.
///
/// A virtual thread keeps its carrier while it loads or initializes a class, or waits for a thread that does. If all
/// carriers wait like this for something that another virtual thread has to do, such as releasing a lock, no virtual
/// thread of the JVM runs again.
///
/// The nodes of a JVM share one watch. It has a thread of its own, and uses only classes of the JDK until it has added
/// carriers, because any other thread may wait for the same class or jar.
final class CarrierWatch implements Runnable {
    private static final Logger LOG = NodeLog.of(CarrierWatch.class);
    private static final long PERIOD_MILLIS = 1_000;
    private static final int BLOCKED_PERIODS_MIN = 2;

    /// Carriers that use less processor time in a period are blocked. They use some, because they poll for monitors.
    private static final long WORK_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);

    /// Each waiting call may block one of the new carriers too. The JDK starts only those that it needs.
    private static final int GROWTH = 4;

    private static final int CARRIERS_MAX = 4_096;

    /// The most tasks that one attempt of [#startCarrier] adds.
    private static final int FILLER_TASKS_MAX = 4_096;

    private static int nodes;
    private static @Nullable Thread thread;

    private @Nullable Thread probe;
    private long carrierNanos = -1;
    private int blockedPeriods;
    private int added;
    private long silentUntilNanos = System.nanoTime();

    private CarrierWatch() {}

    /// Counts a node. The first one starts the watch.
    static synchronized void retain() {
        if (nodes++ == 0) {
            thread = Thread.ofPlatform()
                    .daemon()
                    .name("hypha-carrier-watch")
                    .inheritInheritableThreadLocals(false)
                    .unstarted(ErrorGuard.restarting("the watch of carriers", new CarrierWatch()));
            thread.setContextClassLoader(CarrierWatch.class.getClassLoader());
            thread.start();
        }
    }

    /// Undoes one [#retain]. The last node ends the watch.
    static synchronized void release() {
        if (--nodes == 0 && thread != null) {
            thread.interrupt();
            thread = null;
        }
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD_MILLIS);
                look();
            }
        } catch (InterruptedException e) {
            removeCarriers();
        }
    }

    private void look() {
        if (probe == null || !probe.isAlive()) {
            carrierNanos = -1;
            blockedPeriods = 0;
            if (added > 0
                    && scheduler().getMountedVirtualThreadCount() < scheduler().getParallelism() - added) {
                removeCarriers();
            }
            probe = Thread.startVirtualThread(() -> {});
            return;
        }
        long before = carrierNanos;
        carrierNanos = processorNanosOfCarriers();
        // Carriers that compute are the subject of SchedulerWatch: more of them would only share the same processors.
        blockedPeriods = before >= 0 && carrierNanos - before < WORK_NANOS_MIN ? blockedPeriods + 1 : 0;
        if (blockedPeriods >= BLOCKED_PERIODS_MIN || (blockedPeriods > 0 && added > 0)) {
            addCarriers(probe);
        }
    }

    private void addCarriers(Thread blockedProbe) {
        int before = scheduler().getParallelism();
        int after = Math.max(before, Math.min(before * GROWTH, CARRIERS_MAX));
        scheduler().setParallelism(after);
        added += after - before;
        // Each new thread picks one of the scheduler's queues, so the next attempt may find a smaller one.
        Thread.ofPlatform().daemon().name("hypha-carrier-start").start(() -> startCarrier(blockedProbe));
        long now = System.nanoTime();
        if (now - silentUntilNanos >= 0) {
            silentUntilNanos = now + TimeUnit.MINUTES.toNanos(1);
            LOG.warn(
                    "HYP-RUN-012 no virtual thread could run, because all {} carriers were blocked, for example by a"
                            + " static initializer that waits; the JVM has more carriers until they are free. To see"
                            + " where they wait, run: jcmd {} Thread.print",
                    before,
                    ProcessHandle.current().pid());
        }
    }

    /// A higher parallelism alone starts no carrier: the JDK starts one only when a task enters an empty queue or fills
    /// one. So this adds tasks that do nothing until either happens. That carrier then starts the others.
    private static void startCarrier(Thread probe) {
        VirtualThreadSchedulerMXBean scheduler = scheduler();
        int mounted = scheduler.getMountedVirtualThreadCount();
        for (int each = 0;
                each < FILLER_TASKS_MAX && probe.isAlive() && scheduler.getMountedVirtualThreadCount() == mounted;
                each++) {
            Thread.startVirtualThread(() -> {});
        }
    }

    private void removeCarriers() {
        if (added > 0) {
            scheduler().setParallelism(Math.max(1, scheduler().getParallelism() - added));
            added = 0;
        }
    }

    private static VirtualThreadSchedulerMXBean scheduler() {
        return ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    }

    /// The states of the threads would not do: one that waits for the initialization of a class counts as runnable.
    ///
    /// @return -1 if the JVM does not measure it
    private static long processorNanosOfCarriers() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (!threads.isThreadCpuTimeSupported() || !threads.isThreadCpuTimeEnabled()) {
            return -1;
        }
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] all = new Thread[2 * root.activeCount()];
        return Arrays.stream(all, 0, root.enumerate(all))
                .filter(each -> each.getClass().getName().equals("jdk.internal.misc.CarrierThread"))
                .mapToLong(each -> Math.max(0, threads.getThreadCpuTime(each.threadId())))
                .sum();
    }
}
