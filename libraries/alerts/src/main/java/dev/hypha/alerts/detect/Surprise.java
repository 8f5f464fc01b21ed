package dev.hypha.alerts.detect;

/// Measures how far a feature is beyond its [Extremes].
///
/// A surprise begins as the logarithm of how many pasts like the series' own it takes to see such a value once. The
/// spacing of the highest peaks says how heavy the tail is (Hill's estimator), so twice the usual peak surprises in a
/// steady series, and not in a bursty one. A clear record adds to that, because people take one seriously even in a
/// wild series.
///
/// The constants were chosen on the series of `hypha bench alerts`, with other seeds than it reports.
final class Surprise {
    /// The surprise at which an incident begins.
    static final double ALERT = 5;

    /// The surprise of a value that is not in the tail.
    static final double NONE = -4;

    /// Differences below this share of a series' span hardly show in a plot, and count for nothing.
    static final double TOLERANCE = 0.04;

    /// The surprise of a value that is in the tail by less than the tolerance.
    private static final double SLIGHT = NONE + 0.01;

    /// No tail is taken to be lighter than this, so that a very regular series may still vary a little.
    private static final double TAIL_MIN = 0.07;

    /// No feature is taken to vary by less than this share of the span.
    private static final double SPREAD_MIN = 0.03;

    /// What stands for the span if a feature is a logarithm.
    private static final double SPAN_OF_RATIOS = 5;

    /// By which share a record is clear, and what it then gains.
    private static final double CLEAR = 0.1;

    private static final double RECORD_OF_VALUE = 4;
    private static final double RECORD_OF_OTHERS = 3;

    /// An event that stands out of all the rest by this factor is an incident again, a few times.
    private static final double STANDS_OUT = 1.4;

    private static final int REPEATS = 3;
    private static final int POINTS_PER_REPEAT = 150;

    private final Extremes extremes;

    /// How a side is measured at one point.
    ///
    /// @param origin from where heights count
    /// @param height of the value, less the tolerance
    private record Measure(Side side, double origin, double height, double unit) {}

    Surprise(Extremes extremes) {
        this.extremes = extremes;
    }

    /// Turns a surprise into a score from 0 to 1, which is 0.5 at [#ALERT].
    static double score(double surprise) {
        double ratio = Math.max(0, surprise - NONE) / (ALERT - NONE);
        return ratio * ratio / (ratio * ratio + 1);
    }

    /// @param span the distance between the usual extremes of the series' values; positive
    /// @param step the resolution of the values
    double of(Side side, double feature, double span, double step) {
        double value = side.sign() * feature;
        double edge = extremes.edge(side);
        if (!(value > edge)) {
            return NONE;
        }
        Feature.Kind kind = side.feature().kind;
        double unit = kind == Feature.Kind.RATIO ? SPAN_OF_RATIOS : span;
        // In a series of few different values, less than half a step from the expected one is no other value.
        double tolerance =
                Math.max(TOLERANCE * unit, kind == Feature.Kind.CHANGE || kind == Feature.Kind.DAILY ? 0.4 * step : 0);
        if (value - tolerance <= edge) {
            return SLIGHT;
        }
        double origin = Math.min(extremes.centre(side), edge)
                - Math.max(SPREAD_MIN * unit, side.feature().reach == Feature.Reach.POINT ? step : 0);
        Measure measure = new Measure(side, origin, value - tolerance - origin, unit);
        double first = beyond(measure, 0);
        return Math.max(SLIGHT, first >= ALERT ? first : Math.max(first, asRepeat(measure)));
    }

    /// The surprise if the highest peaks are taken for earlier incidents. It stays below that of a first one.
    private double asRepeat(Measure it) {
        double best = NONE;
        for (int earlier = 1; earlier <= REPEATS && it.side.feature().findsRepeats(); earlier++) {
            if (Math.min(it.height, peak(it, earlier - 1)) > STANDS_OUT * peak(it, earlier)
                    && extremes.points() >= earlier * POINTS_PER_REPEAT) {
                double surprise = beyond(it, earlier) + 1 - 2.5 * earlier;
                best = Math.max(
                        best, Math.min(surprise, ALERT + Math.min(1.5, (surprise - ALERT) / 5) / (earlier * earlier)));
            }
        }
        return best;
    }

    /// @param ignored how many of the highest peaks do not count
    private double beyond(Measure it, int ignored) {
        double edge = peak(it, Extremes.PEAKS - 1);
        double sum = 0;
        for (int rank = ignored; rank < Extremes.PEAKS - 1; rank++) {
            // A giant of the past counts only as one more event of this size.
            sum += Math.log(Math.min(it.height, peak(it, rank)) / edge);
        }
        double tail = sum / (Extremes.PEAKS - 1 - ignored) + TAIL_MIN;
        double rarity = Math.log(it.height / edge) / tail - Math.log(Extremes.PEAKS);
        double highest = peak(it, ignored);
        double record =
                Math.clamp((it.height + TOLERANCE * it.unit - highest) / (CLEAR * Math.max(it.unit, highest)), 0, 1);
        double margin = 1.5 * Math.clamp(Math.log(it.height / highest), 0, 2);
        // A short past has many records.
        double experience = 0.7 * Math.min(0.7, Math.log(extremes.points() / 1000.0));
        Feature feature = it.side.feature();
        return Math.max(rarity, rarity * (1 - record))
                + record * (feature == Feature.VALUE ? RECORD_OF_VALUE : RECORD_OF_OTHERS)
                + margin
                + experience
                + feature.kind.weight;
    }

    private double peak(Measure it, int rank) {
        return extremes.peak(it.side, rank) - it.origin;
    }
}
