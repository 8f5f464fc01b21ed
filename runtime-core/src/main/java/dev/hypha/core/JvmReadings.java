package dev.hypha.core;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;

/// Reads the state of the JVM's threads, carriers and heap. The JDK's management classes take long to load, so that
/// happens on first use. Thread-safe.
final class JvmReadings {
    static final JvmReadings OF_THIS_JVM = new JvmReadings();

    /// The classes whose native methods wait for input, output or a process.
    private static final List<String> WAITING_CLASSES =
            List.of("java.io.", "java.net.", "sun.nio.", "java.lang.Process");

    private static final List<String> NETWORK_CLASSES = List.of("java.net.", "sun.nio.ch.", "jdk.internal.net.");

    private volatile @Nullable VirtualThreadSchedulerMXBean scheduler;
    private volatile @Nullable ThreadMXBean threads;
    private volatile Map<String, Thread> carriers = Map.of();

    private JvmReadings() {}

    VirtualThreadSchedulerMXBean scheduler() {
        @Nullable VirtualThreadSchedulerMXBean known = scheduler;
        if (known == null) {
            known = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            scheduler = known;
        }
        return known;
    }

    /// The factory searches for it each time.
    private ThreadMXBean threads() {
        @Nullable ThreadMXBean known = threads;
        if (known == null) {
            known = ManagementFactory.getThreadMXBean();
            threads = known;
        }
        return known;
    }

    /// Whether at least half of the heap is free, although garbage counts as used.
    boolean heapHasRoom() {
        return usedHeap() <= Runtime.getRuntime().maxMemory() / 2;
    }

    long usedHeap() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /// Whether a thread waits for a child process, or for its output.
    boolean waitsForProgram(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Process"));
    }

    boolean waitsForNetwork(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> NETWORK_CLASSES.stream().anyMatch(frame.getClassName()::startsWith));
    }

    /// Whether a thread uses a processor, or would if it got one.
    boolean computes(Thread thread) {
        return thread.getState() == Thread.State.RUNNABLE && !waitsInSystem(thread);
    }

    /// A thread that reads a file or the output of a child process counts as runnable. Its stack is read only if it is
    /// in native code, as it would otherwise have to stop for that.
    private boolean waitsInSystem(Thread thread) {
        @Nullable Thread platform = thread.isVirtual() ? carrierOf(thread) : thread;
        @Nullable ThreadInfo info = platform == null ? null : threads().getThreadInfo(platform.threadId());
        if (info == null || !info.isInNative()) {
            return false;
        }
        StackTraceElement[] stack = thread.getStackTrace();
        return stack.length > 0
                && stack[0].isNativeMethod()
                && WAITING_CLASSES.stream().anyMatch(stack[0].getClassName()::startsWith);
    }

    /// Only the text of a virtual thread names its carrier: `VirtualThread[#21]/runnable@ForkJoinPool-1-worker-1`.
    private @Nullable Thread carrierOf(Thread virtual) {
        String text = virtual.toString();
        int at = text.indexOf('@', text.lastIndexOf(']'));
        if (at < 0) {
            return null;
        }
        String name = text.substring(at + 1);
        @Nullable Thread known = carriers.get(name);
        if (known != null && known.isAlive()) {
            return known;
        }
        carriers = findCarriers().collect(Collectors.toMap(Thread::getName, each -> each, (_, later) -> later));
        return carriers.get(name);
    }

    /// The states of the threads would not do: one that waits for the initialization of a class counts as runnable.
    ///
    /// @return -1 if the JVM does not measure it
    long processorNanosOfCarriers() {
        ThreadMXBean threads = threads();
        if (!threads.isThreadCpuTimeSupported() || !threads.isThreadCpuTimeEnabled()) {
            return -1;
        }
        return findCarriers()
                .mapToLong(each -> Math.max(0, threads.getThreadCpuTime(each.threadId())))
                .sum();
    }

    private static Stream<Thread> findCarriers() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] all = new Thread[2 * root.activeCount()];
        return Arrays.stream(all, 0, root.enumerate(all))
                .filter(each -> each.getClass().getName().equals("jdk.internal.misc.CarrierThread"));
    }
}
