package dev.hypha.testkit.cluster;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClassesByName;

import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.BugRecord;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// What `build-junit` adds to the tests of all modules, on examples that run in a JVM of their own.
@Tag("process")
class BuildGatesTest {
    private static final String EXAMPLE = "an example that BuildGatesTest runs";

    @TempDir
    private Path folder;

    @Test
    void onlyUndeclaredExceptionsOnThreadsOfHyphaFailATest() throws Exception {
        ChildJvm tests = run(Throwing.class);
        String output = tests.endsWith(0);

        assertEquals(
                List.of("anotherThanDeclared", "guarded", "inAChild", "inALoop", "inAnExecutor", "logged", "uncaught"),
                output.lines()
                        .filter(line -> line.matches(".*FAILED.*a thread of Hypha has thrown.*"))
                        .map(line -> line.substring(0, line.indexOf('(')))
                        .sorted()
                        .toList(),
                output);
        assertHas(output, "declared() SUCCESSFUL", "onAThreadOfTheTest() SUCCESSFUL");
        assertTrue(journalOf(tests).contains("bug"));
    }

    @Test
    void aTestThatIgnoresItsTimeoutLeavesADumpAndEndsItsJvm() throws Exception {
        ChildJvm tests =
                run(Hanging.class, "-Djunit.jupiter.execution.timeout.default=1s", "-Dhypha.test.grace-seconds=1");

        assertHas(tests.endsWith(1), "Hanging.forEver ignores its interrupt");
        assertHas(Files.readString(Path.of(tests.awaitGroup("its threads are in (.*)"))), "\"waiter\" virtual");
    }

    @Test
    void aSkipFailsUnlessItsToolIsNamed() throws Exception {
        run(Skipping.class, "-Dhypha.test.skips=skips").endsWith(0);

        assertHas(checkSkipsWithout("redis").endsWith(1), "withEtcd() was skipped", "--without etcd");
        assertEquals("", checkSkipsWithout("etcd").endsWith(0));
        assertHas(checkSkipsWithout("ectd").endsWith(2), "does not know 'ectd'");
    }

    @Test
    void theJournalHasThePathsOfEachClassAlsoThoseThatAHelperKeeps() throws Exception {
        Files.createDirectory(folder.resolve(".mvn"));

        assertEquals(
                List.of(
                        "used Reading deploy",
                        "used Reading docs",
                        "ended Reading 1",
                        "used ReadingLater docs",
                        "ended ReadingLater 1"),
                journalOf(
                                List.of(Reading.class, ReadingLater.class),
                                "-Djunit.jupiter.execution.parallel.enabled=false")
                        .stream()
                        .filter(line -> line.matches("(used|ended) .*"))
                        .toList());
    }

    @Test
    void noClassBeginsAfterTheDeadlineAndThatIsNoSkip() throws Exception {
        assertEquals(
                List.of("planned Skipping ", "late Skipping left for the next run", "ended Skipping 2", "exit"),
                journalOf(List.of(Skipping.class), "-Dhypha.test.deadline=0", "-Dhypha.test.skips=skips"));
        assertFalse(Files.exists(folder.resolve("skips")));
    }

    private List<String> journalOf(List<Class<?>> examples, String... options) throws Exception {
        ChildJvm tests = run(examples, options);
        tests.endsWith(0);
        return journalOf(tests);
    }

    private List<String> journalOf(ChildJvm ended) throws IOException {
        return Files.readString(folder.resolve(String.valueOf(ended.process().pid())))
                .replace(getClass().getName() + "$", "")
                .replace('\t', ' ')
                .lines()
                .toList();
    }

    private ChildJvm checkSkipsWithout(String name) throws IOException {
        return start(new ProcessBuilder("bash", Checkout.file(".ci/skips").toString(), "skips", name));
    }

    private ChildJvm run(Class<?> examples, String... options) throws IOException {
        return run(List.of(examples), options);
    }

    private ChildJvm run(List<Class<?>> examples, String... options) throws IOException {
        return start(JvmCommand.of(
                        Runner.class, examples.stream().map(Class::getName).toArray(String[]::new))
                .classPath(JvmCommand.ownClassPath().stream()
                        .map(Path::toAbsolutePath)
                        .toList())
                .options("-Djunit.jupiter.conditions.deactivate=*DisabledCondition", "-Dhypha.test.bugs=")
                .options("-Dhypha.test.journal=.")
                .options(options)
                .builder());
    }

    private ChildJvm start(ProcessBuilder command) throws IOException {
        return ChildJvm.start(command.directory(folder.toFile()).redirectErrorStream(true));
    }

    static final class Runner implements TestExecutionListener {
        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClassesByName(arguments))
                                    .build(),
                            new Runner());
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            System.out.println(test.getDisplayName() + " " + result.getStatus() + " " + result.getThrowable());
        }
    }

    @Disabled(EXAMPLE)
    static final class Throwing {
        private static void bug() {
            throw new IllegalStateException("planted");
        }

        public static void main(String[] arguments) {
            NodeLog.of(Throwing.class).warn("the work goes on", new IllegalStateException("planted"));
        }

        @Test
        void logged() {
            main(new String[0]);
        }

        @Test
        @Tag("process")
        void inAChild() throws Exception {
            JvmCommand.of(Throwing.class).start().endsWith(0);
        }

        @Test
        void inALoop() throws InterruptedException {
            AtomicBoolean hasRun = new AtomicBoolean();
            new BackgroundLoop("loop", () -> {
                        if (!hasRun.getAndSet(true)) {
                            throw new IOException("planted");
                        }
                        return BackgroundLoop.END;
                    })
                    .start()
                    .join();
        }

        @Test
        void guarded() {
            new ErrorGuard("the work").failed(new StackOverflowError());
        }

        @Test
        void inAnExecutor() {
            new FutureTask<>(BugRecord.watching(Throwing::bug), true).run();
        }

        @Test
        void uncaught() throws InterruptedException {
            // The second start throws, on a thread without a name and without a frame of this class.
            BackgroundLoop started = new BackgroundLoop("loop", () -> BackgroundLoop.END).start();
            Thread.startVirtualThread(started::start).join();
        }

        @Test
        void onAThreadOfTheTest() throws InterruptedException {
            Thread.startVirtualThread(Throwing::bug).join();
        }

        @Test
        @Provokes("on purpose")
        void declared() {
            new ErrorGuard("the work").failed(new IllegalStateException("on purpose"));
        }

        @Test
        @Provokes("on purpose")
        void anotherThanDeclared() {
            new ErrorGuard("the work").failed(new IllegalStateException("by accident"));
        }
    }

    @Disabled(EXAMPLE)
    static final class Hanging {
        private final CompletableFuture<Void> never = new CompletableFuture<>();

        Hanging() {
            Thread.ofVirtual().name("waiter").start(never::join);
        }

        @Test
        void forEver() {
            never.join();
        }
    }

    static final class Helper {
        static final Path MANUAL = Checkout.file("docs");

        private Helper() {}
    }

    @Disabled(EXAMPLE)
    static final class Reading {
        private static final Path OWN = Checkout.file("./deploy/");

        @Test
        void reads() {
            assertEquals(OWN.normalize().getParent(), Helper.MANUAL.getParent());
        }
    }

    @Disabled(EXAMPLE)
    static final class ReadingLater {
        @Test
        void reads() {
            assertTrue(Helper.MANUAL.isAbsolute());
        }
    }

    @Disabled(EXAMPLE)
    static final class Skipping {
        @Test
        void withEtcd() {
            abort("needs etcd");
        }

        @ParameterizedTest
        @ValueSource(strings = "the store is not durable")
        void thatDoesNotApply(String reason) {
            abort(reason);
        }
    }
}
