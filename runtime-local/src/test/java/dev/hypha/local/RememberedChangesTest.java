package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What `remember` does when the code or its conditions change. Each runtime stands for one run of a program.
@Isolated("changes the default zone and locale, and properties")
class RememberedChangesTest {
    private static final String JOB = """
            public class Job implements BiFunction<dev.hypha.local.LocalRuntimeBuilder, String, Call<String>> {
                static class Options { String mode; }
                static final Options OPTIONS = new Options();
                static final List<String> NAMES = new ArrayList<>();
                static final Map<String, String> CACHE = new HashMap<>();
                static String stage;
                static class Parsed { int tax; final List<String> names = new ArrayList<>(); void parse(String text) { tax = text.length(); } }
                enum Single { ONE; int tax; }
                interface Held {
                    Parsed PARSED = new Parsed();
                    Map<String, Integer> RATES = new HashMap<>(), BEHIND = new HashMap<>(), LOCAL = new HashMap<>();
                }
                @F static String joined(String key) { return System.getProperty("shop." + key); }
                static Map<String, Integer> behind() { return Held.BEHIND; }
                @F static String held() { return "" + Held.PARSED.tax + Held.PARSED.names + Single.ONE.tax + Held.RATES + Held.BEHIND + Held.LOCAL; }
                record Till(String currency, IntSupplier tax) { @F String sum() { return currency + tax.getAsInt(); } }
                @WireType record Note() { public String toString() { return "19"; } }

                @F static String tax() { return CACHE.computeIfAbsent("tax", _ -> "19"); }
                @F static void warm() { CACHE.put("time", "" + System.nanoTime()); }
                @F static String show(Object any) { return any.toString(); }
                @F static String fields() { return stage + NAMES + OPTIONS.mode; }
                @F static String property() { return read("shop.stage"); }
                static String read(String name) { return System.getProperty(name, ""); }

                public Call<String> apply(dev.hypha.local.LocalRuntimeBuilder runtime, String line) {
                    warm();
                    String[] words = line.split(" ");
                    switch (words[0]) {
                        case "fields" -> { stage = words[1]; NAMES.add(words[2]); OPTIONS.mode = words[3]; }
                        case "till" -> runtime.bind(Till.class, new Till(words[1], () -> 19));
                        case "parsed" -> Held.PARSED.parse(words[1]);
                        case "nested" -> Held.PARSED.names.add(words[1]);
                        case "enum" -> Single.ONE.tax = words[1].length();
                        case "choice" -> Held.RATES.put("tax", words[1].length() > 1 ? 7 : 19);
                        case "getter" -> behind().put(words[1], 1);
                        case "local" -> { var map = Held.LOCAL; map.put(words[1], 1); }
                        case "setting" -> runtime.setting("password", words[1]);
                        case "setup" -> runtime.setup(node -> node.label("tax", "19"));
                    }
                    return switch (words[0]) {
                        case "fields" -> JobCalls.fields();
                        case "till" -> Job_TillCalls.sum();
                        case "parsed", "nested", "enum", "choice", "getter", "local" -> JobCalls.held();
                        case "joined" -> { System.setProperty("shop.stage", words[1]); yield JobCalls.joined("stage"); }
                        case "show" -> JobCalls.show(new Note());
                        case "tax" -> JobCalls.tax();
                        default -> JobCalls.property();
                    };
                }
            }""";

    private static Path first;
    private static Path edited;

    private final TimeZone zone = TimeZone.getDefault();
    private final Locale locale = Locale.getDefault();

    @TempDir
    Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        first = CompiledProgram.compile(classes, Map.of("Job.java", JOB));
        edited = CompiledProgram.compile(classes, Map.of("Job.java", JOB.replace("19", "7")));
    }

    @BeforeEach
    void fixDefaults() {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        Locale.setDefault(Locale.US);
    }

    @AfterEach
    void restoreDefaults() {
        TimeZone.setDefault(zone);
        Locale.setDefault(locale);
        System.clearProperty("shop.stage");
        System.clearProperty("hypha.remember.keep");
        System.clearProperty("hypha.remember.ignore");
    }

    private String run(Path classes, String line) throws Exception {
        return run(classes, line, (_, _) -> {});
    }

    /// The result, and a `!` for each one that was remembered.
    private String run(Path classes, String line, BiConsumer<JoinScope<String>, Call<String>> before) throws Exception {
        ClassLoader former = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = CompiledProgram.load(classes)) {
            Thread.currentThread().setContextClassLoader(loader);
            @SuppressWarnings("unchecked")
            var job = (BiFunction<LocalRuntimeBuilder, String, Call<String>>)
                    loader.loadClass("Job").getConstructor().newInstance();
            LocalRuntimeBuilder builder = LocalRuntime.builder();
            Call<String> call = job.apply(builder, line);
            try (LocalRuntime runtime = builder.start();
                    JoinScope<String> scope = runtime.<String>scope().remember(folder)) {
                before.accept(scope, call);
                return scope.spawn(call).join() + "!".repeat((int) scope.remembered());
            }
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
    }

    @ParameterizedTest
    @CsvSource({"tax,19,7", "show,19,7", "till $,$19,$7", "setup,'',''"})
    void anEditRunsTheCallAgainAndDeletesNothing(String line, String before, String after) throws Exception {
        assertEquals(before, run(first, line));
        assertEquals(after, run(edited, line));
        assertEquals(before + "!", run(first, line));
        assertEquals(after + "!", run(edited, line));
    }

    @Test
    void resultsAreKeptAsLongAsThatIsRequested() throws Exception {
        assertEquals("19", run(first, "tax"));
        assertEquals("19!", run(edited, "tax", (scope, _) -> assertSame(scope, scope.keepResults())));
        System.setProperty("hypha.remember.keep", "true");
        assertEquals("19!", run(edited, "tax"));
        System.clearProperty("hypha.remember.keep");
        assertEquals("7", run(edited, "tax"));
    }

    @Test
    void whatTheProgramPutsIntoFieldsCounts() throws Exception {
        assertEquals("a[a]a", run(first, "fields a a a"));
        assertEquals("b[a]a", run(first, "fields b a a"));
        assertEquals("a[b]a", run(first, "fields a b a"));
        assertEquals("a[a]b", run(first, "fields a a b"));
        assertEquals("a[a]a!", run(edited, "fields a a a"));
        assertEquals("a19", run(first, "till a"));
        assertEquals("b19", run(first, "till b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"parsed", "nested", "enum", "choice", "getter", "local", "joined"})
    void aValueCountsHoweverTheProgramSetsIt(String way) throws Exception {
        String before = run(first, way + " a");
        assertFalse(run(first, way + " bb").startsWith(before));
        assertEquals(before + "!", run(first, way + " a"));
    }

    @Test
    void settingsTheZoneAndTheLocaleCountAndNoValueIsStored() throws Exception {
        assertEquals("", run(first, "setting sesame"));
        assertEquals("!", run(first, "setting sesame"));
        assertEquals("", run(first, "setting other"));
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        assertEquals("", run(first, "setting other"));
        Locale.setDefault(Locale.GERMANY);
        assertEquals("", run(first, "setting other"));
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                assertFalse(Files.readString(each, StandardCharsets.ISO_8859_1).contains("sesame"));
            }
        }
    }

    @Test
    void aConditionCanBeLeftOutAlsoOfResultsThatAreStoredAlready() throws Exception {
        assertEquals("a[a]a", run(first, "fields a a a"));
        Locale.setDefault(Locale.GERMANY);
        System.setProperty("hypha.remember.ignore", "Job.stage, locale");

        assertEquals("a[a]a!", run(first, "fields b a a"));
        assertEquals("b[b]a", run(first, "fields b b a"));
        assertEquals("b[b]a!", run(first, "fields c b a"));
        System.clearProperty("hypha.remember.ignore");
        assertEquals("c[b]a", run(first, "fields c b a"));
    }

    @Test
    void codeCannotBeLeftOut() throws Exception {
        System.setProperty("hypha.remember.ignore", "Job.tax");
        assertEquals("19", run(first, "tax"));
        assertEquals("7", run(edited, "tax"));
    }

    @Test
    void aPropertyCountsAlsoIfItChangesWithinAScope() throws Exception {
        for (String expected : List.of("test", "live!", "test!!")) {
            System.clearProperty("shop.stage");
            assertEquals(expected, run(first, "property", (scope, call) -> {
                scope.each(List.of(call), each -> each).forEach(each -> assertEquals("", each.orThrow()));
                System.setProperty("shop.stage", expected.replace("!", ""));
            }));
        }
    }

    /// Another JVM has written it. If this fails, an upgrade runs all stored batches again.
    @Test
    void aFolderOfTheSecondFormatIsRead() throws Exception {
        Fixtures.copy(Path.of("src/test/resources/remembered-2"), folder);
        assertEquals("a[b]c!", run(first, "fields a b c"));
        assertEquals("$19!", run(first, "till $"));
    }

    /// Writes that fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        compile(Fixtures.scratch());
        RememberedChangesTest test = new RememberedChangesTest();
        test.folder = Path.of(arguments[0]);
        test.fixDefaults();
        System.out.println(test.run(first, "fields a b c") + test.run(first, "till $"));
    }
}
