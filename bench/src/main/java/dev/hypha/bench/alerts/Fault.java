package dev.hypha.bench.alerts;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The kinds of generated incidents. Their sizes are relative to what a plot of the series shows.
enum Fault {
    SPIKE,
    BURST,
    SHIFT,
    OUTAGE,
    DRIFT,
    NOISE,
    STUCK,
    /// The series runs at twice its speed.
    RHYTHM,
    MISSING_PEAK;

    /// Changes a series from about a point on.
    ///
    /// @param day the points of a day, if the series has a daily rhythm; otherwise 0
    /// @return empty if this fault would not show in the series
    Optional<LabelledSeries.Label> plant(double[] values, int at, int day, RandomGenerator random) {
        double[] sorted = Arrays.copyOfRange(values, Math.max(0, at - 1500), at);
        Arrays.sort(sorted);
        double low = sorted[sorted.length / 20];
        double median = sorted[sorted.length / 2];
        double body = sorted[sorted.length * 19 / 20] - low;
        double top = sorted[sorted.length - 1];
        double range = top - sorted[0];
        if (this == MISSING_PEAK) {
            return day == 0 || at < 3 * day
                    ? Optional.empty()
                    : cutPeak(values, at, day, Math.max(median - body / 4, low + body / 8));
        }
        if (this != SPIKE
                && this != BURST
                && (body < range / 15 || body == 0 || (this == OUTAGE && values[at] < body / 2))) {
            return Optional.empty();
        }
        if (this == RHYTHM && !swings(values, at)) {
            return Optional.empty();
        }
        int length = switch (this) {
            case SPIKE -> random.nextInt(1, 4);
            case BURST, OUTAGE -> random.nextInt(8, 50);
            case SHIFT -> random.nextInt(40, 200);
            default -> random.nextInt(80, 250);
        };
        double size = random.nextDouble(0.6, 1.6) * (low > 2 * body && random.nextInt(3) == 0 ? -1 : 1);
        int end = this == SHIFT && random.nextBoolean() ? values.length : Math.min(values.length, at + length);
        for (int i = at; i < end; i++) {
            values[i] = Math.max(
                    0,
                    switch (this) {
                        case SPIKE ->
                            top + Math.max(range, 1e-3) * (Math.abs(size) - 0.45) * random.nextDouble(0.8, 1.2);
                        case BURST ->
                            random.nextInt(4) > 0
                                    ? top + Math.max(range, 1e-3) * random.nextDouble(-0.25, 0.1)
                                    : values[i];
                        case SHIFT -> values[i] + size * body;
                        case OUTAGE -> values[i] * 0.03;
                        case DRIFT -> values[i] + 1.5 * size * body * (i - at) / length;
                        case NOISE -> values[i] + 0.6 * size * body * random.nextGaussian();
                        case RHYTHM -> values[at - 2 * length + 2 * (i - at)];
                        case STUCK, MISSING_PEAK -> values[at];
                    });
        }
        return Optional.of(new LabelledSeries.Label(this, at, Math.min(end, at + length)));
    }

    /// Whether the series repeats itself closely within 150 points, and not only because it moves slowly.
    private static boolean swings(double[] values, int at) {
        IntToDoubleFunction change = lag -> IntStream.range(at - 150, at)
                .mapToDouble(i -> Math.abs(values[i] - values[i - lag]))
                .average()
                .orElseThrow();
        return at > 500
                && IntStream.range(6, 150)
                        .anyMatch(lag -> change.applyAsDouble(lag) < change.applyAsDouble(lag / 2) / 3);
    }

    private Optional<LabelledSeries.Label> cutPeak(double[] values, int at, int day, double level) {
        if (at + 2 * day > values.length) {
            return Optional.empty();
        }
        int from = IntStream.range(at, at + day)
                .boxed()
                .min(Comparator.comparingDouble(i -> values[i]))
                .orElseThrow();
        for (int i = from; i < from + day; i++) {
            values[i] = values[i] > level ? level + (values[i] - level) / 6 : values[i];
        }
        return Optional.of(new LabelledSeries.Label(this, from, from + day));
    }
}
