package dev.hypha.alerts.detect;

/// The value that a series should have: its recent level, and its daily rhythm if it has one.
final class Expectation {
    private static final int LEVEL_POINTS = 32;
    private static final int RETURN_POINTS = 1_000;
    private static final int RHYTHM_POINTS_MAX = 30_000;

    /// A daily rhythm counts if it leaves at most this share of the error that a constant leaves.
    private static final double RHYTHM_GAIN = 0.9;

    private DailyHistory.Outlook outlook = DailyHistory.Outlook.NONE;
    private double level;
    private double aboveRhythm;

    /// How far an accepted level is from the one before, and that one. The distance is 0 once the series is back.
    private double shift;

    private double formerLevel;
    private double formerAboveRhythm;
    private double mean;
    private double errorOfMean;
    private double errorOfRhythm;
    private int sinceShift;
    private int points;
    private int pointsWithOutlook;

    void moveTo(DailyHistory.Outlook now) {
        outlook = now;
    }

    boolean hasRhythm() {
        return outlook.isKnown() && pointsWithOutlook >= 12 && errorOfRhythm < RHYTHM_GAIN * errorOfMean;
    }

    double value() {
        return hasRhythm() ? outlook.usual() + aboveRhythm : level;
    }

    double low() {
        return hasRhythm() ? outlook.low() + aboveRhythm : level;
    }

    double high() {
        return hasRhythm() ? outlook.high() + aboveRhythm : level;
    }

    /// How far a value is above or below what is expected.
    double deviation(double value) {
        return hasRhythm() ? outlook.distance(value - aboveRhythm) : value - level;
    }

    /// @param limit how far a single value can count as being from the level
    void learn(double value, double limit) {
        points = Math.min(points + 1, RHYTHM_POINTS_MAX);
        mean += (value - mean) / points;
        level += Math.clamp(value - level, -limit, limit) / Math.min(points, LEVEL_POINTS);
        if (outlook.isKnown()) {
            pointsWithOutlook = Math.min(pointsWithOutlook + 1, RHYTHM_POINTS_MAX);
            errorOfMean += (Math.abs(value - mean) - errorOfMean) / pointsWithOutlook;
            errorOfRhythm += (Math.abs(value - outlook.usual()) - errorOfRhythm) / pointsWithOutlook;
            aboveRhythm += Math.clamp(outlook.distance(value) - aboveRhythm, -limit, limit) / LEVEL_POINTS;
        }
        if (++sinceShift > RETURN_POINTS || currentShift() * shift < shift * shift / 2) {
            shift = 0;
        }
    }

    private double currentShift() {
        return hasRhythm() ? aboveRhythm - formerAboveRhythm : level - formerLevel;
    }

    /// Whether a value is back at the level from before an accepted shift. That ends an incident, and begins none.
    boolean isReturn(double value) {
        return shift != 0 && Math.abs(deviation(value + currentShift())) < Math.abs(deviation(value)) / 2;
    }

    /// Expects the level of a lasting incident from now on.
    void accept(double value) {
        if (shift == 0) {
            formerLevel = level;
            formerAboveRhythm = aboveRhythm;
        }
        startAt(value);
        shift = currentShift();
        sinceShift = 0;
    }

    /// Expects a value from now on.
    void startAt(double value) {
        shift = 0;
        level = value;
        if (outlook.isKnown()) {
            aboveRhythm = outlook.distance(value);
        }
    }
}
