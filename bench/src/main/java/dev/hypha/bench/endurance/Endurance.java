package dev.hypha.bench.endurance;

import dev.hypha.bench.support.TempFolder;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.soak.SoakRounds;
import dev.hypha.text.Options;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hypha soak --for DURATION`. All nodes are in this JVM, so it shows what they leave behind when they are killed too.
@Command(name = "hypha soak")
public final class Endurance implements Callable<Integer> {
    private static final int MEMBERS = 3;
    private static final int SHOWN_MAX = 10;

    /// Each sample collects all garbage.
    private static final int SAMPLES = 120;

    /// Caches, logs and the retention of durable calls take minutes to fill.
    private static final Duration JUDGED_MIN = Duration.ofMinutes(20);

    @Option(names = "--for", required = true, paramLabel = "DURATION", converter = DurationOption.class)
    private Duration length = Duration.ZERO;

    @Option(names = "--seed", paramLabel = "N")
    private long seed = ThreadLocalRandom.current().nextLong(1, Integer.MAX_VALUE);

    @Option(names = "--nodes", paramLabel = "N")
    private int nodes = 5;

    @Option(names = "--record", paramLabel = "FOLDER")
    private @Nullable Path recorded;

    /// Reads a duration as job files write it.
    static final class DurationOption implements CommandLine.ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return new Options("", Map.of("for", text), problem -> {
                        throw new CommandLine.TypeConversionException(problem);
                    })
                    .duration("for", Duration.ZERO);
        }
    }

    private Endurance() {}

    /// Runs it, and exits with 1 if a result was wrong or something keeps growing.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Endurance()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes < MEMBERS) {
            System.err.println("--nodes must be at least " + MEMBERS + " with --for, was " + nodes);
            return CommandLine.ExitCode.USAGE;
        }
        System.out.println("seed " + seed + ", " + nodes + " nodes in this JVM, until "
                + Instant.now().plus(length).truncatedTo(ChronoUnit.SECONDS));
        try (TempFolder folder = TempFolder.create();
                SoakRounds soak =
                        SoakRounds.inProcess(nodes, seed, (name, node) -> configure(name, node, folder.path()));
                RunningWorkload locks = new RunningWorkload(new LockWorkload(soak.client()));
                RunningWorkload durable = new RunningWorkload(new DurableWorkload(soak.client()));
                RunningWorkload stream = new RunningWorkload(new StreamWorkload(soak.client(), folder.path()));
                Recording _ = recorded == null ? null : new Recording(recorded)) {
            Resources resources = new Resources(folder.path());
            return run(soak, List.of(locks, durable, stream), resources) && judge(resources) ? 0 : 1;
        }
    }

    private static void configure(String name, ClusterRuntimeBuilder node, Path folder) {
        if (name.equals(TestCluster.CLIENT)) {
            node.coordination(Map.of());
            return;
        }
        try {
            node.config(ClusterConfig.load(
                    Files.writeString(folder.resolve(name + ".yaml"), """
                    cluster: test
                    coordination: {algorithm: raft, members: [node-1, node-2, node-3], folder: '%s', snapshot-bytes: 200000}
                    durable: {path: '%s', lease: 3s, retention: 1m}
                    """.formatted(
                                    folder.resolve(name), folder.resolve("calls.db"))),
                    Map.of()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean run(SoakRounds soak, List<RunningWorkload> workloads, Resources resources)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        Duration passed = Duration.ZERO;
        int round = 0;
        for (Duration sampleAt = passed;
                passed.compareTo(length) < 0;
                passed = Duration.ofNanos(System.nanoTime() - begun)) {
            List<String> wrong = new ArrayList<>(soak.run(++round));
            for (RunningWorkload each : workloads) {
                each.awaitProgress().ifPresent(wrong::add);
            }
            if (!wrong.isEmpty()) {
                System.out.println("round " + round + ", " + soak.describe(round) + ":");
                wrong.stream().limit(SHOWN_MAX).forEach(line -> System.out.println("  " + line));
                return false;
            } else if (passed.compareTo(sampleAt) >= 0) {
                sampleAt = passed.plus(length.dividedBy(SAMPLES));
                System.out.println(
                        passed.toSeconds() + " s, round " + round + ": " + resources.sample() + "; " + workloads);
            }
        }
        System.out.println("all results were right in " + round + " rounds: " + soak.faults());
        System.out.println(workloads + "; calls: " + soak.calls());
        return true;
    }

    private boolean judge(Resources resources) {
        if (length.compareTo(JUDGED_MIN) < 0) {
            System.out.println("growth is judged only in runs of at least " + JUDGED_MIN.toMinutes() + " minutes");
            return true;
        }
        resources.all().forEach(System.out::println);
        return resources.all().stream().noneMatch(Growth::keepsGrowing);
    }
}
