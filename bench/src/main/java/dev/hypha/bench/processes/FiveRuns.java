package dev.hypha.bench.processes;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// Prints the medians of five alternating runs, which follow three that warm up.
public final class FiveRuns {
    private FiveRuns() {}

    public static void header() {
        Figures.header("what; its baseline", "ours", "baseline", "ratio");
    }

    public static void compare(String what, Callable<Double> ours, Callable<Double> baseline) throws Exception {
        List<Double> own = new ArrayList<>();
        List<Double> other = new ArrayList<>();
        int warmUps = Size.of(3, 0);
        int runs = warmUps + Size.of(5, 1);
        while (own.size() < runs) {
            own.add(ours.call());
            other.add(baseline.call());
        }
        double first = Figures.median(own.subList(warmUps, runs));
        double second = Figures.median(other.subList(warmUps, runs));
        Figures.row(what, first, second, first / second);
    }
}
