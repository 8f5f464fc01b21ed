package dev.hypha.bench.alerts;

import dev.hypha.alerts.detect.Assessment;
import dev.hypha.alerts.internal.watch.Observation;
import dev.hypha.alerts.replay.ReadOptions;
import dev.hypha.alerts.replay.Replay;
import dev.hypha.alerts.replay.Series;
import dev.hypha.alerts.replay.SeriesFile;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.cluster.Operator;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// `hypha bench alerts [FOLDER]`: compares methods on series with generated incidents, counts the faults and false
/// alerts of simulated clusters, and measures what watching costs. Times are processor times.
public final class AlertQuality {
    /// Constants of the product were chosen with seeds below this one.
    private static final long UNSEEN = 1_000_000;

    private AlertQuality() {}

    /// Prints the tables.
    ///
    /// @param arguments optionally a folder that `hypha soak --for DURATION --record FOLDER` has written
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<Method, Double> thresholds = new EnumMap<>(Method.class);
        List<LabelledSeries> tuning = generated(0, Size.of(48, 1));
        for (Method method : methods()) {
            thresholds.put(method, method == Method.DETECTOR ? Assessment.ALERT_SCORE : bestThreshold(method, tuning));
        }
        compare("generated", generated(UNSEEN, Size.of(120, 1)), thresholds);
        if (arguments.length > 0) {
            compare("recorded", recorded(Path.of(arguments[0])), thresholds);
        }
        clusters();
        Figures.header("series every 10 s", "% of a core", "KB a series");
        cost(10, Size.of(22, 2));
        cost(Size.of(100, 3), Size.of(94, 2));
        replay();
        worker();
    }

    /// A tiny run leaves out the forest, which alone would take seconds.
    private static List<Method> methods() {
        return Stream.of(Method.values())
                .filter(it -> !Size.isTiny() || it != Method.FOREST)
                .toList();
    }

    private static List<LabelledSeries> generated(long firstSeed, int count) {
        return LongStream.range(firstSeed, firstSeed + count)
                .mapToObj(Metrics::generate)
                .toList();
    }

    /// Each recorded series ten times, with other generated incidents.
    private static List<LabelledSeries> recorded(Path folder) throws IOException {
        List<LabelledSeries> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                List<Series.Sample> samples = SeriesFile.read(file, ReadOptions.DEFAULT)
                        .series()
                        .getFirst()
                        .samples();
                LabelledSeries clean = new LabelledSeries(
                        file.toString(),
                        samples.stream()
                                .mapToLong(it -> it.time().toEpochMilli())
                                .toArray(),
                        samples.stream().mapToDouble(Series.Sample::value).toArray(),
                        List.of());
                for (int i = 0; i < 10; i++) {
                    all.add(Metrics.withFaults(clean, 0, new SplittableRandom(UNSEEN + all.size())));
                }
            }
        }
        return all;
    }

    private static double bestThreshold(Method method, List<LabelledSeries> all) {
        List<double[]> scores = all.stream().map(method::scores).toList();
        return DoubleStream.iterate(0.8, it -> it < 12, it -> it * 1.04)
                .boxed()
                .max(Comparator.comparingDouble(
                        it -> tally(method, all, scores, it).f1()))
                .orElseThrow();
    }

    private static Tally tally(Method method, List<LabelledSeries> all, List<double[]> scores, double threshold) {
        Tally tally = new Tally();
        IntStream.range(0, all.size()).forEach(i -> tally.add(all.get(i), scores.get(i), threshold, method.pause));
        return tally;
    }

    private static void compare(String what, List<LabelledSeries> all, Map<Method, Double> thresholds) {
        int points = all.stream().mapToInt(it -> it.values().length).sum();
        Figures.header(
                all.size() + " " + what + " series",
                "incidents",
                "% found",
                "false alerts in 10,000 points",
                "F1",
                "median delay in points",
                "µs a point");
        thresholds.forEach((method, threshold) -> {
            double begun = processorSeconds();
            List<double[]> scores = all.stream().map(method::scores).toList();
            double micros = (processorSeconds() - begun) * 1e6 / points;
            Tally tally = tally(method, all, scores, threshold);
            Figures.row(
                    method.title,
                    tally.incidents(),
                    tally.percentFound(),
                    tally.falsePerTenThousand(),
                    tally.f1(),
                    tally.medianDelay(),
                    micros);
        });
    }

    private static void clusters() throws InterruptedException {
        Figures.header("seed of a simulated day", "series", "faults found of 12", "other alerts");
        for (long seed = UNSEEN; seed < UNSEEN + Size.of(8, 1); seed++) {
            WatchedCluster watched = new WatchedCluster(Size.of(10, 3), Size.of(22, 1), seed);
            ClusterFault.Result result = ClusterFault.dayWithAll(watched, seed);
            Figures.row(
                    seed,
                    watched.watch().seriesCount(),
                    result.found().size(),
                    result.others().size());
        }
    }

    private static void cost(int nodes, int functions) throws InterruptedException {
        long empty = liveBytes();
        WatchedCluster watched = new WatchedCluster(nodes, functions, UNSEEN);
        int periods = Size.of(48, 3);
        watched.run(SimulatedMetrics.PERIOD.multipliedBy(periods));
        double seconds = 0;
        for (int i = 0; i < periods; i++) {
            Observation next = watched.cluster.next();
            double begun = processorSeconds();
            watched.watch().observe(next);
            if (i % 6 == 0) {
                Figures.check("samples are written", true, watched.watch().samples(0, 1_000).length > 0);
            }
            seconds += processorSeconds() - begun;
        }
        long bytes = liveBytes() - empty;
        int series = watched.watch().seriesCount();
        Figures.row(
                series,
                String.format(
                        Locale.ROOT,
                        "%.3f",
                        100
                                * seconds
                                / (double) SimulatedMetrics.PERIOD
                                        .multipliedBy(periods)
                                        .toSeconds()),
                (double) bytes / 1000 / series);
    }

    private static void replay() throws IOException {
        int points = Size.of(400_000, 500);
        double[] values = Metrics.generate(3).values();
        StringBuilder text = new StringBuilder("time,value\n");
        IntStream.range(0, points)
                .forEach(i -> text.append(
                        Instant.ofEpochSecond(1_767_571_200L + 60L * i) + "," + values[i % values.length] + "\n"));
        try (TempFolder folder = TempFolder.create()) {
            Path file = Files.writeString(folder.path().resolve("series.csv"), text);
            double begun = processorSeconds();
            StringBuilder out = new StringBuilder();
            Replay.of(SeriesFile.read(file, ReadOptions.DEFAULT).series().getFirst())
                    .writeCsv(out);
            double seconds = processorSeconds() - begun;
            Figures.check("the rows", points + 1L, out.toString().lines().count());
            Figures.header("replay from CSV to CSV", "points a second");
            Figures.row(points + " points", points / seconds);
        }
    }

    /// All that a watched worker does in addition is to answer one question in each period.
    private static void worker() throws InterruptedException {
        int questions = Size.of(500, 2);
        try (TestCluster cluster = TestCluster.start(1, ClusterTransport.TCP, 1, new ClusterSetup.None())) {
            Operator operator = cluster.client().operator();
            operator = operator.asking(operator.workers());
            Figures.check("the answers", 1, operator.totals().answered().size());
            double begun = Figures.processorSeconds(ProcessHandle.current());
            for (int i = 0; i < questions; i++) {
                Figures.check("the answers", 1, operator.totals().answered().size());
            }
            double seconds = (Figures.processorSeconds(ProcessHandle.current()) - begun) / questions;
            Figures.header("a question to a worker", "ms of both sides", "% of a core, every 10 s");
            Figures.row("totals", seconds * 1000, String.format(Locale.ROOT, "%.3f", seconds * 10));
        }
    }

    private static double processorSeconds() {
        return (double) ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e9;
    }

    private static long liveBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
