package dev.hypha.alerts.internal.watch;

/// Counts the bad samples of a series that led to nothing. The more there are, as with rare calls or heavy tails, the
/// more it takes in a row to make a symptom.
final class FalseStarts {
    /// How likely a symptom may be by chance, at each sample. 300 series have 2.6 million samples a day.
    private static final double CHANCE = 1e-9;

    private static final double KEPT = 1 - 1 / 5_000.0;

    /// The rate is not trusted while it comes from few samples.
    private static final double PRIOR_SAMPLES = 50;

    private double samples;
    private double bad;

    /// Counts any sample.
    void tick() {
        samples = samples * KEPT + 1;
        bad *= KEPT;
    }

    void add(int badSamples) {
        bad += badSamples;
    }

    /// How many bad samples in a row are no chance.
    int needed(int least) {
        double rate = (bad - 1) / (samples + PRIOR_SAMPLES);
        return rate <= 0 ? least : (int) Math.max(least, Math.ceil(Math.log(CHANCE) / Math.log(Math.min(rate, 0.5))));
    }
}
