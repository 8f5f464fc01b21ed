package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.local.LocalRuntime;
import dev.hypha.processes.Ordinary.BadPage;
import dev.hypha.processes.Ordinary.Page;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.internal.Trial;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// A function in a child has what it would have in its node.
@Tag("trial")
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class AsUsualTest {
    private static final Page PAGE = new Page(1, List.of("to", "be"));

    private static Nodes nodes;

    @OwnProcess(
            memory = "256MB",
            javaOptions = {Nodes.QUICK, "-Dslf4j.provider=", "-XX:-CrashOnOutOfMemoryError"})
    static final class Legacy {
        private static final Map<String, Object> STATE = new HashMap<>();

        Legacy(Map<String, String> settings) {
            STATE.putAll(settings);
        }

        @DistributedFunction
        static String describe() {
            try {
                STATE.put("model", new byte[1 << 30]);
            } catch (OutOfMemoryError e) {
                STATE.put("model", new byte[85 << 20]);
            }
            return String.format(
                    Locale.getDefault(),
                    "%s %.1f %s %s %s",
                    STATE.get("language"),
                    1.5,
                    ZoneId.systemDefault(),
                    System.getProperty("models"),
                    LoggerFactory.getLogger("shop").getClass().getSimpleName());
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        nodes = Nodes.start(1, folder, "", (_, node) -> node.resource(NeedResources.PROCESSORS, 4));
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static String logOf(Executable action) throws Throwable {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            action.execute();
        } finally {
            System.setErr(before);
        }
        return log.toString(UTF_8);
    }

    @Test
    void valuesOfAnySizeGoThereAndBack() throws InterruptedException {
        assertEquals(Map.of("first", PAGE), nodes.run(OrdinaryCalls.index(PAGE)));
        for (int size : new int[] {0, 5_000_000, 131_072, 1}) {
            byte[] bytes = new byte[size];
            new Random(size).nextBytes(bytes);
            assertArrayEquals(bytes, nodes.run(OrdinaryCalls.echo(bytes)));
        }
    }

    @Test
    void anOwnExceptionKeepsItsFieldsAndItsStack() {
        Page torn = new Page(-1, List.of("half"));
        for (DistributedRuntime caller : List.of(nodes.client(), nodes.cluster().runtime("node-1"))) {
            BadPage thrown = assertThrows(
                    BadPage.class, () -> caller.spawn(OrdinaryCalls.index(torn)).joinRethrowing(BadPage.class));
            assertEquals(torn, thrown.page);
            assertEquals(
                    List.of("index", "[attempt 1]"),
                    Stream.of(thrown.getStackTrace())
                            .limit(2)
                            .map(StackTraceElement::getMethodName)
                            .toList());
        }
    }

    @Test
    void itKnowsItsCallAndWritesToTheLogOfItsNode() throws Throwable {
        String log = logOf(() -> {
            JoinHandle<String> call = nodes.spawn(OrdinaryCalls.describe()
                    .named("scan")
                    .within(Duration.ofHours(9))
                    .timeLimit(Duration.ofMinutes(150)));
            assertEquals("[" + call.id() + ", scan, client, node-1, 2]", call.join());
        });
        assertHas(log, "WARN shop - page 3 is empty", "\nprinted\n");
        assertFalse(log.contains("[main] WARN shop"), log);
    }

    @Test
    void itHasWhatTheProgramHasSetAndSurprisesGetAWarning() throws Throwable {
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        Locale.setDefault(Locale.GERMANY);
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        System.setProperty("models", "/opt");
        try {
            String log = logOf(() -> {
                try (LocalRuntime runtime = LocalRuntime.builder()
                        .setting("language", "deu")
                        .bind(Legacy.class, new Legacy(Map.of()))
                        .start()) {
                    assertEquals(
                            "deu 1,5 Asia/Tokyo /opt SimpleLogger",
                            runtime.spawn(AsUsualTest_LegacyCalls.describe()).join());
                }
            });
            assertHas(log, "Legacy is not used", "replaced after its first call");
            assertFalse(log.contains("no use for the settings"), log);
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
            System.clearProperty("models");
        }
    }

    @Test
    void itHasNoRuntimeAndIsToldWhatToDo() {
        assertHas(Nodes.failureOf(nodes.spawn(OrdinaryCalls.spawn())), "HYP-PROC-003", "ordinary class");
    }

    @Test
    void aCancelRunsItsActionsAndThenInterrupts() throws InterruptedException {
        JoinHandle<String> call = nodes.spawn(OrdinaryCalls.awaitCancel());
        Nodes.awaitProgress(call);
        call.cancel();
        assertEquals("true CANCELLED", call.join());
    }

    @Test
    void itsProgramEndsWithTheCall() throws InterruptedException {
        assertEquals(Optional.empty(), ProcessHandle.of(nodes.run(OrdinaryCalls.startProgram())));
    }

    @Test
    void nativeOutputIsBoundedAndTheInputIsEmpty() throws Throwable {
        String log = logOf(() -> assertEquals(-1, nodes.run(OrdinaryCalls.printAndRead(Trial.size(50, 1024)))));
        assertHas(log, "warning");
        assertTrue(log.length() < 100_000, "logged: " + log.length());
    }

    @Test
    void aSharedValueIsReadUntilItIsClosed() throws InterruptedException {
        Call<Page> read;
        try (Share<Page> page = Sharing.of(nodes.client()).put(PAGE)) {
            read = OrdinaryCalls.read(page.ref());
            assertEquals(PAGE, nodes.run(read));
        }
        assertHas(Nodes.failureOf(nodes.spawn(read)), "SharedValueException", "HYP-SHARE-001");
    }

    @Test
    void fourChildrenMapOneCopyOfAFileThatIsLargerThanTheirMemory() throws Exception {
        long size = (long) Trial.size(170, 1024) << 20;
        Path file = nodes.folder().resolve("model");
        try (RandomAccessFile model = new RandomAccessFile(file.toFile(), "rw")) {
            model.write(42);
            model.setLength(size);
        }
        Path release = nodes.folder().resolve("release");
        long before = nodes.metric("hypha.blobs.received").getOrDefault("", 0L);
        try (Share<MemorySegment> model = Sharing.of(nodes.client()).file(file)) {
            List<JoinHandle<Long>> calls = nodes.spawnAll(4, _ -> OrdinaryCalls.sum(model.ref(), release.toString()));
            calls.forEach(Nodes::awaitProgress);
            Files.createFile(release);
            assertEquals(List.of(42L, 42L, 42L, 42L), Nodes.joinAll(calls));
        }
        assertEquals(size, nodes.metric("hypha.blobs.received").get("") - before);
        assertEquals(4, nodes.report().children().size());
    }
}
