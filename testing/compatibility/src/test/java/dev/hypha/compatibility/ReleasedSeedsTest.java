package dev.hypha.compatibility;

import static dev.hypha.compatibility.SeedComparison.TODAY;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.compatibility.SeedComparison.Difference;
import dev.hypha.compatibility.SeedRunner.Request;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.storage.s3.LocalS3;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Drawn tables, streams and workflows give the results that the last two releases give for them, except where
/// `seed-differences.yaml` accepts another.
///
/// `-Dhypha.test.seed` is the first seed, and `-Dhypha.test.seeds` their number.
@Tag("process")
@Tag("trial")
class ReleasedSeedsTest {
    private static final Path FOLDER = Path.of("target", "seeds").toAbsolutePath();
    private static final int FULL_SEEDS = 500;
    private static final int SHOWN_PROBLEMS = 5;

    /// Seeds with rare inputs, whose results have changed between two releases that are no longer both compared.
    private static final Map<SeedKind, List<Long>> RARE_SEEDS = Map.of(
            SeedKind.TABLES, List.of(29L, 385L, 485L),
            SeedKind.TEXTS, List.of(167L),
            SeedKind.PARTITIONS, List.of(4L, 45L),
            SeedKind.WORKFLOWS, List.of(52L));

    private static final Map<String, SeedRunner> RUNNERS = new LinkedHashMap<>();
    private static final List<AutoCloseable> STARTED = new ArrayList<>();

    private final List<AcceptedDifference> accepted = AcceptedDifference.listed();
    private final List<String> problems = new ArrayList<>();

    ReleasedSeedsTest() throws IOException {}

    @BeforeAll
    static void start(@TempDir Path objects) throws Exception {
        assumeTrue(LocalS3.isInstalled(), LocalS3.MISSING);
        NodeFolder.deleteTree(FOLDER);
        FutureTask<LocalS3> starting = new FutureTask<>(() -> LocalS3.start(objects));
        Thread.startVirtualThread(starting); // it mostly waits
        Map<String, Program> programs = new LinkedHashMap<>();
        for (ReleasedState release : ReleasedState.lastTwo()) {
            programs.put(release.name(), SeedRunner.program(release.classPath()));
        }
        programs.put(TODAY, SeedRunner.program(ClassPath.all()));
        LocalS3 server = starting.get();
        STARTED.add(server);
        S3Storage.configure(server.settings());
        for (Map.Entry<String, Program> each : programs.entrySet()) {
            SeedRunner runner = new SeedRunner(each.getValue(), FOLDER.resolve(each.getKey()), server.settings());
            STARTED.addFirst(runner);
            RUNNERS.put(each.getKey(), runner);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : STARTED) {
            each.close();
        }
    }

    @Test
    void releasesAgreeOnTables() throws IOException {
        compare(SeedKind.TABLES);
    }

    @Test
    void releasesAgreeOnTexts() throws IOException {
        compare(SeedKind.TEXTS);
    }

    @Test
    void releasesAgreeOnPartitions() throws IOException {
        compare(SeedKind.PARTITIONS);
    }

    @Test
    void releasesAgreeOnQueries() throws IOException {
        compare(SeedKind.QUERIES);
    }

    @Test
    void releasesAgreeOnStreams() throws IOException {
        compare(SeedKind.STREAMS);
    }

    @Test
    void releasesAgreeOnWorkflows() throws IOException {
        compare(SeedKind.WORKFLOWS);
    }

    private void compare(SeedKind kind) throws IOException {
        Set<Long> seeds = new TreeSet<>();
        int count = Integer.getInteger("hypha.test.seeds", Trial.size(kind.briefSeeds, FULL_SEEDS));
        LongStream.range(Trial.SEED, Trial.SEED + count).forEach(seeds::add);
        seeds.addAll(RARE_SEEDS.getOrDefault(kind, List.of()));
        accepted.stream()
                .filter(entry -> entry.example().kind() == kind)
                .forEach(entry -> seeds.add(entry.example().seed()));
        for (long seed : seeds) {
            try {
                compare(kind, seed);
            } catch (AssertionError e) {
                throw new AssertionError(kind + " " + seed + " has no result; " + repetition(kind, seed), e);
            }
        }
        assertTrue(
                problems.isEmpty(),
                () -> problems.size() + " problems in " + seeds.size() + " seeds; " + FOLDER
                        + " has all results and logs\n\n"
                        + String.join("\n\n", problems.subList(0, Math.min(SHOWN_PROBLEMS, problems.size()))));
    }

    private void compare(SeedKind kind, long seed) throws IOException {
        SeedInput input = kind.draw(seed);
        Request request = new Request(kind, seed, write(input, kind + "/" + seed), "");
        List<String> releases = ReleasedState.lastTwo().stream()
                .filter(release -> release.number() >= input.firstRelease())
                .map(ReleasedState::name)
                .toList();
        for (String release : releases) {
            runner(release).begin(request);
        }
        runner(TODAY).begin(request);
        SeedComparison comparison = new SeedComparison(
                input.traits(), releases, (version, options) -> runner(version).result(request.with(options)));
        List<Difference> differences = comparison.differences(accepted);
        for (Difference each : differences) {
            if (!each.entries().isEmpty()) {
                System.out.println(kind + " " + seed + " differs from " + each.release() + ", as accepted: "
                        + each.entries().stream()
                                .map(AcceptedDifference::upgrading)
                                .toList());
            } else {
                report("%s %d differs from %s; %s%ninput, with the traits %s:%n%.2000s%n%s"
                        .formatted(
                                kind,
                                seed,
                                each.release(),
                                repetition(kind, seed),
                                input.traits(),
                                input.toString().indent(4).stripTrailing(),
                                comparison.describe(each.release())));
            }
        }
        accepted.stream()
                .filter(entry -> entry.example().equals(new AcceptedDifference.Example(kind, seed)))
                .filter(entry ->
                        differences.stream().noneMatch(each -> each.entries().contains(entry)))
                .forEach(
                        entry -> report(
                                kind + " " + seed + " does not need the entry '" + entry.upgrading()
                                        + "' of seed-differences.yaml; remove it, or give it an example that the log shows as accepted"));
    }

    /// The log has all problems, also if a later seed ends the test.
    private void report(String problem) {
        System.out.println(problem);
        problems.add(problem);
    }

    private static SeedRunner runner(String version) {
        return Objects.requireNonNull(RUNNERS.get(version));
    }

    /// Writes the files of an input, and returns their folder or prefix.
    private static String write(SeedInput input, String name) throws IOException {
        ObjectPath prefix = new ObjectPath("hypha", name);
        Path folder = FOLDER.resolve("inputs").resolve(name);
        for (Map.Entry<String, byte[]> file : input.files().entrySet()) {
            if (input.isInBucket()) {
                ObjectStore.get().save(prefix.resolve(file.getKey()), file.getValue());
            } else {
                Files.createDirectories(folder.resolve(file.getKey()).getParent());
                Files.write(folder.resolve(file.getKey()), file.getValue());
            }
        }
        return input.isInBucket() ? prefix.toString() : folder.toString();
    }

    private static String repetition(SeedKind kind, long seed) {
        return "repeat it with\n    ./mvnw verify -pl :compatibility -am -Pprocesses -Dsurefire.failIfNoSpecifiedTests=false"
                + " -Dtest=ReleasedSeedsTest#releasesAgreeOn" + kind.name().charAt(0)
                + kind.toString().substring(1)
                + " -Dhypha.test.seed=" + seed + " -Dhypha.test.seeds=1";
    }
}
