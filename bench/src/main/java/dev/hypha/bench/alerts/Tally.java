package dev.hypha.bench.alerts;

import dev.hypha.bench.support.Figures;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Counts what a method has found at one threshold.
final class Tally {
    /// An alert may come so many points after the end of its incident.
    private static final int GRACE = 10;

    final Map<Fault, int[]> foundAndAll = new EnumMap<>(Fault.class);
    private final List<Double> delays = new ArrayList<>();
    private int incidents;
    private int falseAlerts;
    private long points;

    /// Scores at or above the threshold are one alert while they are less than `pause` points apart. Those in the first
    /// 15 % of a series do not count.
    void add(LabelledSeries series, double[] scores, double threshold, int pause) {
        Set<LabelledSeries.Label> found = new HashSet<>();
        int last = -pause;
        for (int i = scores.length * 15 / 100; i < scores.length; i++) {
            points++;
            if (scores[i] < threshold) {
                continue;
            }
            int at = i;
            Optional<LabelledSeries.Label> hit = series.labels().stream()
                    .filter(it -> at >= it.from() && at < it.to() + GRACE)
                    .findFirst();
            if (hit.isEmpty() && i - last >= pause) {
                falseAlerts++;
            } else if (hit.isPresent() && found.add(hit.get())) {
                delays.add((double) i - hit.get().from());
            }
            last = i;
        }
        incidents += series.labels().size();
        for (LabelledSeries.Label label : series.labels()) {
            int[] counts = foundAndAll.computeIfAbsent(label.fault(), _ -> new int[2]);
            counts[0] += found.contains(label) ? 1 : 0;
            counts[1]++;
        }
    }

    int incidents() {
        return incidents;
    }

    double percentFound() {
        return 100.0 * delays.size() / incidents;
    }

    double falsePerTenThousand() {
        return 1e4 * falseAlerts / points;
    }

    double medianDelay() {
        return delays.isEmpty() ? Double.NaN : Figures.median(delays);
    }

    /// The harmonic mean of the shares of incidents that were found and of alerts that were right.
    double f1() {
        return 2.0 * delays.size() / (incidents + delays.size() + falseAlerts);
    }
}
