package dev.hypha.build.junit;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Admits one JVM with tests that start processes for each processor, among all modules. With more, the nodes of a
/// test would miss their heartbeats. But these tests also wait much, so half as many again are admitted at times when
/// the processors are idle. While no such test runs, `JvmCommand` refuses to start a JVM.
public final class ProcessTests implements TestExecutionListener {
    private static final Set<String> TAGS = Set.of("process", "essential", "long");
    private static final String UNTAGGED = "hypha.test.untagged";
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int PAUSES_BETWEEN_LOOKS = 10;
    private static final double BUSY = 0.85;

    private final String lockFile = System.getProperty("hypha.test.slots", "");
    private Optional<FileChannel> slot = Optional.empty();
    private int running;

    /// Called by JUnit.
    public ProcessTests() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        System.setProperty(UNTAGGED, "true");
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (startsProcesses(test)) {
            enter();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (startsProcesses(test)) {
            leave();
        }
    }

    private static boolean startsProcesses(TestIdentifier test) {
        return test.getTags().stream().anyMatch(tag -> TAGS.contains(tag.getName()));
    }

    private synchronized void enter() {
        System.clearProperty(UNTAGGED);
        if (running++ == 0 && !lockFile.isEmpty()) {
            try {
                takeSlot(Path.of(lockFile));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Each byte of the file from the second on is a slot. Whoever locks the first one is next, so that a JVM cannot
    /// take its slot again and again while others wait.
    private void takeSlot(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling(".").normalize());
        FileChannel slots = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        slot = Optional.of(slots);
        int processors = Runtime.getRuntime().availableProcessors();
        try (FileLock _ = slots.lock(0, 1, false)) {
            for (int pauses = 0; !tryLock(slots, 1, processors); pauses++) {
                // The load is that since the last look, so the first look tells nothing.
                if (pauses % PAUSES_BETWEEN_LOOKS == 0
                        && hasIdleTime()
                        && pauses > 0
                        && tryLock(slots, processors + 1, processors * 3 / 2)) {
                    return;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private static boolean tryLock(FileChannel slots, int first, int last) throws IOException {
        for (int each = first; each <= last; each++) {
            if (slots.tryLock(each, 1, false) != null) {
                return true;
            }
        }
        return false;
    }

    /// The scenarios of a trial need that time for their bursts.
    private static boolean hasIdleTime() {
        if (System.getProperty(Trial.PROPERTY) != null) {
            return false;
        }
        double load =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
        return load >= 0 && load < BUSY; // it is negative if it is unknown
    }

    private synchronized void leave() {
        if (--running > 0) {
            return;
        }
        System.setProperty(UNTAGGED, "true");
        try {
            if (slot.isPresent()) {
                slot.get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
