package dev.hypha.bench.network;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.BenchJvms;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.Size;
import java.io.IOException;
import java.util.List;

/// Compares a million calls in one scope with the time in which they keep all processors of 16 large workers busy. The
/// caller has a small heap, and the benchmark fails if that is full.
public final class MillionCalls {
    private static final int WORKERS = Size.of(16, 2);
    private static final int PROCESSORS_OF_WORKER = 64;
    private static final int PROCESSORS = WORKERS * PROCESSORS_OF_WORKER;
    private static final Batch BATCH = new Batch(Size.of(1_000_000, 300), 100);
    private static final Batch WARM_UP = new Batch(Size.of(50_000, 1), 100);

    /// The optimizing compilers of so many workers would take all cores of one machine for minutes.
    private static final SleepCluster.Settings SETTINGS = new SleepCluster.Settings(
            PROCESSORS_OF_WORKER,
            List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"),
            List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));

    /// One batch. The cores show whether this machine was the limit.
    private record Run(double timesIdeal, double callerCores, double workerCores) {}

    private MillionCalls() {}

    /// Prints a table.
    public static void main(String[] arguments) throws Exception {
        System.out.printf("%d workers with %d processors each, on loopback.%n", WORKERS, PROCESSORS_OF_WORKER);
        Runs.describe();
        try (Network network = Loopback.direct(WORKERS);
                BenchJvms jvms = new BenchJvms()) {
            SleepCluster cluster =
                    SleepCluster.start(new HyphaSleeps(HyphaSleeps.Style.SCOPE), network, SETTINGS, jvms);
            var _ = cluster.seconds(WARM_UP);
            Runs<Run> runs = Runs.alternate(List.of(cluster), MillionCalls::run);
            Figures.header("calls", "a call, ms", "ideal, s", "time / ideal", "cores of the caller", "of all workers");
            Figures.row(
                    BATCH.calls(),
                    BATCH.millis(),
                    BATCH.seconds(PROCESSORS),
                    runs.spread(0, Run::timesIdeal),
                    runs.median(0, Run::callerCores),
                    runs.median(0, Run::workerCores));
        }
    }

    private static Run run(SleepCluster cluster) throws IOException, InterruptedException {
        double callerBefore = processorSeconds(List.of(cluster.caller()));
        double workersBefore = processorSeconds(cluster.workers());
        double ideal = BATCH.seconds(PROCESSORS);
        double timesIdeal = cluster.timesIdeal(BATCH, ideal);
        double seconds = timesIdeal * ideal;
        return new Run(
                timesIdeal,
                (processorSeconds(List.of(cluster.caller())) - callerBefore) / seconds,
                (processorSeconds(cluster.workers()) - workersBefore) / seconds);
    }

    private static double processorSeconds(List<BenchJvm> jvms) {
        return jvms.stream()
                .map(BenchJvm::handle)
                .mapToDouble(Figures::processorSeconds)
                .sum();
    }
}
