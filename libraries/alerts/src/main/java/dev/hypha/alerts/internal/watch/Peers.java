package dev.hypha.alerts.internal.watch;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/// What the durations of a function on all nodes let one expect on one of them. This works from the first samples.
final class Peers {
    /// The bound is so many standard deviations above the other nodes.
    private static final double DEVIATIONS = 3;

    private static final int STEPS_OF_NODE = 12;
    private static final int STEPS_MIN = 4;

    /// The median distance of two normal numbers is 0.95 standard deviations.
    private static final double STEP = 0.95;

    /// The logarithms of the nodes' latest durations, in ascending order.
    private final double[] levels;

    private final double noise;

    /// @param all the current series of one function, before their new samples
    Peers(List<WatchedSeries> all) {
        levels = all.stream().mapToDouble(Peers::level).sorted().toArray();
        double[] steps = all.stream()
                .limit(STEPS_OF_NODE)
                .map(WatchedSeries::recent)
                .flatMapToDouble(recent -> IntStream.range(1, Math.min(recent.size(), STEPS_OF_NODE + 1))
                        .mapToDouble(age -> Math.abs(Math.log(recent.value(age) / recent.value(age - 1)))))
                .sorted()
                .toArray();
        // An estimate from few steps may be far too small.
        noise = steps.length < STEPS_MIN ? Double.NaN : steps[steps.length / 2] / STEP * (1 + 8.0 / steps.length);
    }

    private static double level(WatchedSeries series) {
        return Math.log(series.recent().value(0));
    }

    /// The median of the other nodes; empty if there are none.
    ///
    /// @param own one of the series, before its new sample
    OptionalDouble medianWithout(WatchedSeries own) {
        int others = levels.length - 1;
        if (others < 1) {
            return OptionalDouble.empty();
        }
        int place = Arrays.binarySearch(levels, level(own));
        int below = (others - 1) / 2;
        int above = others / 2;
        return OptionalDouble.of(
                Math.exp((levels[below < place ? below : below + 1] + levels[above < place ? above : above + 1]) / 2));
    }

    /// By which factor a node may differ by chance; NaN while that is not known.
    double chance() {
        return Math.exp(DEVIATIONS * noise);
    }
}
