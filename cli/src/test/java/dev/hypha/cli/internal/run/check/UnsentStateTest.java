package dev.hypha.cli.internal.run.check;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.hypha.Call;
import dev.hypha.cli.internal.classpath.ClassJars;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.local.LocalRuntime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a program in a local runtime that has the listener.
class UnsentStateTest {
    private static final String JOB = """
            import module java.base;
            import dev.hypha.*;
            import dev.hypha.annotations.*;
            public class Job implements Supplier<Call<?>> {
                static boolean dryRun;
                static int initial = 1, lazy, ofOtherFunction, ofSetup, unread;
                static final List<String> FILLED = new ArrayList<>(), FIXED = new ArrayList<>();
                static final AtomicInteger LIMIT = new AtomicInteger(), COUNTER = new AtomicInteger();
                static { fix(); org.slf4j.LoggerFactory.getLogger(Job.class); }
                static void fix() { FIXED.add("tea"); }
                public static class Setup implements dev.hypha.spi.NodeSetup {
                    public void setUp(Node node) { ofSetup = 1; }
                }
                @DistributedFunction static void load() { ofOtherFunction = 1; }
                @DistributedFunction static String clean() {
                    return "" + dryRun + initial + lazy++ + ofOtherFunction + ofSetup + FILLED + FIXED + LIMIT.get()
                            + COUNTER.incrementAndGet() + Integer.getInteger("shop.tax", 19)
                            + System.getProperty("java.version") + System.getenv("PATH") + System.getenv("SHOP_UNSET")
                            + System.getenv().getOrDefault("VARIABLE", "none");
                }
                public Call<?> get() {
                    dryRun = true;
                    unread = 1;
                    FIXED.forEach(FILLED::add);
                    LIMIT.set(FIXED.size() + 1);
                    COUNTER.set(0);
                    return JobCalls.clean();
                }
            }""";

    /// Any that is set, because a JVM cannot set one.
    private static final String VARIABLE = System.getenv().keySet().stream()
            .filter(name -> name.matches("\\w+") && !UnsentState.OF_HOST.contains(name))
            .findFirst()
            .orElseThrow();

    @TempDir
    static Path folder;

    private static Path jar;

    @BeforeAll
    static void compile() throws IOException {
        Path classes = folder.resolve("classes");
        Path source = Files.writeString(folder.resolve("Job.java"), JOB.replace("VARIABLE", VARIABLE));
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-proc:full",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                classes.toString(),
                                source.toString()));
        Files.writeString(classes.resolve("META-INF/services/dev.hypha.spi.NodeSetup"), "Job$Setup");
        jar = Path.of(ClassJars.pack(classes, folder.resolve("job.jar")));
    }

    /// Calls the function before a change, and twice after it.
    private static List<String> warnings(Path listedJar, boolean workersLackVariables, Runnable change)
            throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        RunCache cache =
                RunCache.open(Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString()), InstantSource.system());
        UnsentState listener = new UnsentState(
                List.of(listedJar),
                cache,
                _ -> workersLackVariables,
                new Messages(new PrintStream(output, true, UTF_8)));
        ClassLoader former = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, UnsentStateTest.class.getClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            Call<?> call = (Call<?>)
                    ((Supplier<?>) loader.loadClass("Job").getConstructor().newInstance()).get();
            try (LocalRuntime runtime =
                    LocalRuntime.builder().listener(listener).start()) {
                for (int round = 0; round < 3; round++) {
                    assertNotNull(runtime.spawn(call).join());
                    change.run();
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
        return output.toString(UTF_8).lines().toList();
    }

    @Test
    void onlyFieldsThatNoWorkerSetsAreNamedAlsoFromTheCache() throws Exception {
        for (int run = 0; run < 2; run++) {
            assertEquals(
                    List.of("Job.dryRun", "Job.FILLED", "Job.LIMIT"),
                    warnings(jar, false, () -> {}).stream()
                            .map(line -> line.replaceFirst(".*Job.clean reads the static field (\\S+),.*", "$1"))
                            .toList());
        }
    }

    @Test
    void aVariableAndWhatTheProgramChangesAreNamedOnce() throws Exception {
        TimeZone zone = TimeZone.getDefault();
        Locale formats = Locale.getDefault(Locale.Category.FORMAT);
        try {
            List<String> lines = warnings(jar, true, () -> {
                System.setProperty("shop.tax", "7");
                TimeZone.setDefault(TimeZone.getTimeZone("Antarctica/Troll"));
                Locale.setDefault(Locale.Category.FORMAT, Locale.of("fo", "FO"));
            });
            assertHas(
                    lines,
                    "HYP-LAUNCH-006",
                    "--env " + VARIABLE,
                    "property shop.tax",
                    "zone to Antarctica/Troll",
                    "locale to fo-FO");
            assertEquals(7, lines.size(), lines::toString);
        } finally {
            System.clearProperty("shop.tax");
            TimeZone.setDefault(zone);
            Locale.setDefault(Locale.Category.FORMAT, formats);
        }
    }

    @Test
    void callsRunIfTheCodeCannotBeExamined() throws Exception {
        assertEquals(List.of(), warnings(folder.resolve("gone.jar"), true, () -> {}));
    }
}
