package dev.hypha.bench.endurance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The samples of one resource during a run.
///
/// It keeps growing if, after the first quarter of the run, its least value rises from each quarter to the next. Least
/// values leave out what a log or a cache gathers and drops again; and a single step, such as from a class that is
/// loaded late, is no growth.
final class Growth {
    private static final int QUARTERS = 4;

    private final String name;
    private final double slack;
    private final List<Double> samples = new ArrayList<>();

    /// @param slack a rise from one quarter to the next that does not count
    Growth(String name, double slack) {
        this.name = name;
        this.slack = slack;
    }

    void add(double sample) {
        samples.add(sample);
    }

    private double least(int quarter) {
        return samples.subList(quarter * samples.size() / QUARTERS, (quarter + 1) * samples.size() / QUARTERS).stream()
                .min(Comparator.naturalOrder())
                .orElse(Double.NaN);
    }

    boolean keepsGrowing() {
        return least(2) > least(1) + slack && least(3) > least(2) + slack;
    }

    String latest() {
        return String.format(Locale.ROOT, "%.1f %s", samples.getLast(), name);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s, least of each quarter: %.1f, %.1f, %.1f, %.1f%s",
                name,
                least(0),
                least(1),
                least(2),
                least(3),
                keepsGrowing() ? ": IT KEEPS GROWING" : "");
    }
}
