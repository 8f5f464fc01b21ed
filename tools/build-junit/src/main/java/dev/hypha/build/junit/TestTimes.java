package dev.hypha.build.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Appends a line for each test class to the file that `.ci/times` reads: its module and name, its seconds, and the
/// processor seconds of this JVM and of its child processes. Classes that run at once share the processor time equally.
public final class TestTimes implements TestExecutionListener {
    private static final Path PROC = Path.of("/proc");
    private static final double TICKS_PER_SECOND = 100;

    /// What JUnit calls a plain test class, and a parameterized one.
    private static final Set<String> CLASSES = Set.of("class", "class-template");

    /// The places of `utime` and `cutime` in Linux's `stat` file, after the name of the command.
    private static final int OWN = 11;

    private static final int ENDED_CHILDREN = 13;

    private final String file = Files.isDirectory(PROC) ? System.getProperty("hypha.test.times", "") : "";
    private final Map<TestIdentifier, Usage> running = new HashMap<>();
    private final Usage counted = new Usage();

    private static final class Usage {
        final long begun = System.nanoTime();
        double own;
        double children;
    }

    /// Called by JUnit.
    public TestTimes() {}

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (!file.isEmpty()
                && CLASSES.contains(test.getUniqueIdObject().getLastSegment().getType())) {
            if (!running.isEmpty()) {
                count();
            }
            running.put(test, new Usage());
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Usage usage = running.get(test);
        if (usage == null) {
            return;
        }
        count();
        running.remove(test);
        String line = String.format(
                Locale.ROOT,
                "%s %s %.2f %.2f %.2f%n",
                Path.of("").toAbsolutePath().getFileName(),
                test.getLegacyReportingName(),
                (System.nanoTime() - usage.begun) / 1e9,
                usage.own,
                usage.children);
        try {
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void count() {
        ProcessHandle self = ProcessHandle.current();
        double own = seconds(self, OWN);
        double children = seconds(self, ENDED_CHILDREN)
                + self.descendants()
                        .mapToDouble(it -> seconds(it, OWN) + seconds(it, ENDED_CHILDREN))
                        .sum();
        for (Usage each : running.values()) {
            each.own += (own - counted.own) / running.size();
            each.children += Math.max(0, children - counted.children) / running.size();
        }
        counted.own = own;
        counted.children = children;
    }

    /// Adds the time in user mode and that in the kernel, which follows it.
    private static double seconds(ProcessHandle process, int field) {
        try {
            String stat = Files.readString(PROC.resolve(process.pid() + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return (Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1])) / TICKS_PER_SECOND;
        } catch (IOException ended) {
            return 0;
        }
    }
}
