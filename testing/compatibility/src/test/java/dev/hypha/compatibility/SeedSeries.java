package dev.hypha.compatibility;

import static dev.hypha.compatibility.SeedComparison.TODAY;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.compatibility.SeedComparison.Difference;
import dev.hypha.compatibility.SeedRunner.Request;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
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
import java.util.concurrent.Callable;
import java.util.stream.LongStream;

/// Runs drawn inputs on the last two releases and on today's code, in one JVM for each, and compares their results.
/// `seed-differences.yaml` accepts some differences. A release does not run a seed whose result is in `seed-results`.
///
/// `-Dhypha.test.seed` is the first seed, and `-Dhypha.test.seeds` their number.
final class SeedSeries implements AutoCloseable {
    private static final int FULL_SEEDS = 500;
    private static final int SHOWN_PROBLEMS = 5;
    private static final Path RECORDED = Path.of("seed-results");

    /// Seeds with rare inputs, whose results have changed between two releases that are no longer both compared.
    private static final Map<SeedKind, List<Long>> RARE_SEEDS = Map.of(
            SeedKind.TABLES, List.of(29L, 385L, 485L),
            SeedKind.TEXTS, List.of(167L),
            SeedKind.PARTITIONS, List.of(4L, 45L),
            SeedKind.WORKFLOWS, List.of(52L));

    private final Class<?> test;
    private final Path folder;
    private final Map<String, String> bucket;
    private final Map<String, List<Path>> classPaths = new LinkedHashMap<>();
    private final Map<String, SeedRunner> runners = new LinkedHashMap<>();
    private final List<AcceptedDifference> accepted = AcceptedDifference.listed();
    private final List<String> problems = new ArrayList<>();

    /// Prepares a series. The JVM of a version starts with the first seed that it has to run.
    ///
    /// @param name that of its folder in `target`
    /// @param bucket gives the keys of the section `s3`
    SeedSeries(Class<?> test, String name, Callable<Map<String, String>> bucket) throws Exception {
        this.test = test;
        this.folder = Path.of("target", name).toAbsolutePath();
        NodeFolder.deleteTree(folder);
        for (ReleasedState release : ReleasedState.lastTwo()) {
            classPaths.put(release.name(), release.classPath());
        }
        classPaths.put(TODAY, ClassPath.forPrograms());
        this.bucket = bucket.call();
    }

    @Override
    public void close() throws IOException {
        for (SeedRunner each : runners.values()) {
            each.close();
        }
    }

    /// Fails unless all seeds of a kind give equal results, or accepted ones.
    void compare(SeedKind kind) throws IOException {
        problems.clear();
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
                () -> problems.size() + " problems in " + seeds.size() + " seeds; " + folder
                        + " has all results and logs\n\n"
                        + String.join("\n\n", problems.subList(0, Math.min(SHOWN_PROBLEMS, problems.size()))));
    }

    private void compare(SeedKind kind, long seed) throws IOException {
        SeedInput input = kind.draw(seed);
        Request request = new Request(kind, seed, write(input, kind + "/" + seed), "");
        List<String> releases = ReleasedState.lastTwo().stream()
                .filter(release -> release.number() >= input.firstRelease() && release.number() <= input.lastRelease())
                .map(ReleasedState::name)
                .toList();
        if (input.isBegunByOlderRelease()) {
            var _ = runner(releases.getFirst()).result(request.with(SeedInput.BEGIN));
        }
        for (String release : releases) {
            if (!Files.exists(recorded(release, request))) {
                runner(release).begin(request);
            }
        }
        runner(TODAY).begin(request);
        SeedComparison comparison = new SeedComparison(
                input.traits(), releases, (version, options) -> result(version, request.with(options)));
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
                                comparison.describe(each.release()) + originOf(each.release(), request)));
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

    private String result(String version, Request request) throws IOException {
        Path recorded = recorded(version, request);
        return Files.exists(recorded)
                ? Files.readString(recorded)
                : runner(version).result(request);
    }

    private static Path recorded(String version, Request request) {
        return RECORDED.resolve(version).resolve(request.fileName());
    }

    private static String originOf(String release, Request request) {
        Path recorded = recorded(release, request);
        return Files.exists(recorded)
                ? "the result of " + release + " is from " + recorded + "; if the input has changed, record it again\n"
                : "";
    }

    private SeedRunner runner(String version) throws IOException {
        if (!runners.containsKey(version)) {
            Program program = SeedRunner.program(Objects.requireNonNull(classPaths.get(version)));
            runners.put(version, new SeedRunner(program, folder.resolve(version), bucket));
        }
        return Objects.requireNonNull(runners.get(version));
    }

    /// Writes the files of an input, and returns their folder or prefix.
    private String write(SeedInput input, String name) throws IOException {
        ObjectPath prefix = new ObjectPath("hypha", name);
        Path files = folder.resolve("inputs").resolve(name);
        for (Map.Entry<String, byte[]> file : input.files().entrySet()) {
            if (input.isInBucket()) {
                ObjectStore.get().save(prefix.resolve(file.getKey()), file.getValue());
            } else {
                Files.createDirectories(files.resolve(file.getKey()).getParent());
                Files.write(files.resolve(file.getKey()), file.getValue());
            }
        }
        return input.isInBucket() ? prefix.toString() : files.toString();
    }

    private String repetition(SeedKind kind, long seed) {
        return "repeat it with\n    ./mvnw verify -pl :compatibility -am -Pprocesses -Dsurefire.failIfNoSpecifiedTests=false"
                + " -Dtest=" + test.getSimpleName() + "#releasesAgreeOn"
                + kind.name().charAt(0)
                + kind.toString().substring(1)
                + " -Dhypha.test.seed=" + seed + " -Dhypha.test.seeds=1";
    }
}
