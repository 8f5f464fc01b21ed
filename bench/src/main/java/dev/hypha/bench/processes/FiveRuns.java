package dev.hypha.bench.processes;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.Size;
import java.util.List;
import java.util.concurrent.Callable;

/// Prints the medians of five alternating runs, which follow three that warm up.
public final class FiveRuns {
    private FiveRuns() {}

    public static void header() {
        Figures.header("what; its baseline", "ours", "baseline", "ratio");
    }

    public static void compare(String what, Callable<Double> ours, Callable<Double> baseline) throws Exception {
        for (int warmUp = 0; warmUp < Size.of(3, 0); warmUp++) {
            var _ = ours.call();
            var _ = baseline.call();
        }
        Runs<Double> runs = Runs.alternate(List.of(ours, baseline), Callable::call);
        Figures.row(what, runs.median(0, time -> time), runs.median(1, time -> time), runs.ratioTo(1, time -> time));
    }
}
