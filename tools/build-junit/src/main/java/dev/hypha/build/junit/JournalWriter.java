package dev.hypha.build.junit;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Writes what happens to each test class into a file for this JVM, from which `build-extension` makes the record of
/// `.ci/run`. A line has an event, the class and a detail, with tabs between them.
///
/// | event | detail |
/// |---|---|
/// | `planned`, `essential`, `began`, `failed` | |
/// | `late`: the [Deadline] has left it out | |
/// | `skipped`, for it or one of its tests | the reason |
/// | `used` | a path of the checkout |
/// | `ended` | its number of tests |
///
/// Two events are about the JVM, and have no class: `bug` if [BugWatch] has failed a test, and `exit`.
public final class JournalWriter implements TestExecutionListener {
    private static final String FOLDER = System.getProperty("hypha.test.journal", "");
    private static final UsedPaths PATHS = new UsedPaths();

    static {
        if (!FOLDER.isEmpty()) {
            Checkout.onUse(PATHS::add);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> write("exit")));
        }
    }

    private final Map<String, Long> tests = new ConcurrentHashMap<>();
    private volatile @Nullable TestPlan plan;

    /// Called by JUnit.
    public JournalWriter() {}

    static void bugReported() {
        write("bug");
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
        for (TestIdentifier engine : started.getRoots()) {
            started.getChildren(engine).forEach(suite -> write("planned", suite, ""));
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (TopClass.is(test.getUniqueIdObject())) {
            PATHS.began(classOf(test));
            write("began", test, "");
        }
        if (test.getTags().contains(TestTag.create("essential"))) {
            write("essential", test, "");
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        write(reason.equals(Deadline.REASON) ? "late" : "skipped", test, reason);
        // As in Surefire's reports, a parameterized test that is skipped counts once.
        TestPlan all = Objects.requireNonNull(plan);
        long within = all.getDescendants(test).stream()
                .filter(each -> all.getChildren(each).isEmpty())
                .count();
        ended(test, Math.max(1, within));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case FAILED -> write("failed", test, "");
            case ABORTED -> write("skipped", test, SkippedTests.reasonOf(result));
            case SUCCESSFUL -> {}
        }
        ended(test, test.isTest() ? 1 : 0);
    }

    private void ended(TestIdentifier test, long more) {
        long count = tests.merge(classOf(test), more, Long::sum);
        if (TopClass.is(test.getUniqueIdObject())) {
            PATHS.ended(classOf(test)).forEach(path -> write("used", test, path));
            write("ended", test, String.valueOf(count));
        }
    }

    private static String classOf(TestIdentifier test) {
        return TopClass.of(test.getUniqueIdObject()).orElse("");
    }

    private static void write(String event, TestIdentifier test, String detail) {
        // What fails outside of all classes, such as a resource that they share, is no fault of a single one.
        if (classOf(test).isEmpty()) {
            bugReported();
        } else {
            write(event + "\t" + classOf(test) + "\t" + detail.replaceAll("[\\t\\r\\n]+", " "));
        }
    }

    private static synchronized void write(String line) {
        if (FOLDER.isEmpty()) {
            return;
        }
        Path file = Path.of(FOLDER, String.valueOf(ProcessHandle.current().pid()));
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
