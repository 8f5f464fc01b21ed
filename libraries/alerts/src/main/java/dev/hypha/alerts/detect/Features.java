package dev.hypha.alerts.detect;

/// Computes each [Feature] of the latest point.
final class Features {
    private static final int GAP_PERIODS = 10;

    private final Window values = new Window(64);
    private final Window medians = new Window(64);
    private final Window deviations = new Window(16);
    private final Window fromEarlierDays = new Window(64);

    private final double[] all = new double[Feature.ALL.size()];
    private double usualRoughness;
    private int roughPoints;
    private double periodMillis;
    private int sinceGap;

    /// Takes the next point.
    ///
    /// @param deviation the distance from the expected value
    /// @param daily the distance from earlier days; NaN if the series has no daily rhythm
    /// @return by [Feature#index], with NaN for what is not known; valid until the next call
    double[] of(long elapsedMillis, double value, double deviation, double daily) {
        // A series may have moved far while nobody looked.
        sinceGap = periodMillis > 0 && elapsedMillis > GAP_PERIODS * periodMillis ? 0 : Math.min(sinceGap + 1, 5);
        periodMillis += (elapsedMillis - periodMillis) / Math.min(values.size() + 1, 16);
        set(Feature.JUMP, sinceGap < 5 ? Double.NaN : value - values.median(5));
        values.add(value);
        set(Feature.VALUE, value);
        set(Feature.MEAN_4, values.mean(4));
        set(Feature.MEAN_16, values.mean(16));
        set(Feature.MEAN_64, values.mean(64));
        double median = values.median(31);
        set(Feature.MEDIAN_31, median);
        if (!Double.isNaN(median)) {
            medians.add(median);
        }
        set(Feature.MEAN_OF_MEDIANS, medians.mean(48));
        deviations.add(deviation);
        set(Feature.DEVIATION, deviation);
        set(Feature.DEVIATION_4, deviations.mean(4));
        set(Feature.DEVIATION_16, deviations.mean(16));
        if (Double.isNaN(daily)) {
            fromEarlierDays.clear();
        } else {
            fromEarlierDays.add(daily);
        }
        set(Feature.DAILY, daily);
        set(Feature.DAILY_4, fromEarlierDays.mean(4));
        set(Feature.DAILY_16, fromEarlierDays.mean(16));
        set(Feature.DAILY_64, fromEarlierDays.mean(64));
        set(Feature.ROUGHNESS_16, values.roughness(16));
        set(Feature.ROUGHNESS_64, values.roughness(63));
        set(Feature.CALM_32, calm(values.roughness(32)));

        return all;
    }

    private double calm(double roughness) {
        if (Double.isNaN(roughness)) {
            return Double.NaN;
        }
        roughPoints = Math.min(roughPoints + 1, 5_000);
        usualRoughness += (roughness - usualRoughness) / roughPoints;
        return usualRoughness > 0 ? -Math.log(roughness + 0.02 * usualRoughness) : Double.NaN;
    }

    private void set(Feature feature, double value) {
        all[feature.index()] = value;
    }

    /// The level of the latest points.
    double level() {
        return values.median(5);
    }

    /// Forgets the distances from a level that is no longer expected.
    void forgetDeviations() {
        deviations.clear();
    }
}
