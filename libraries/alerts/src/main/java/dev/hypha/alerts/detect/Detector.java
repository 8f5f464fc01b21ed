package dev.hypha.alerts.detect;

import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/// Learns one series of numbers, and scores each point by how surely an incident begins there: a spike, a shift of
/// level, a drift, a missing daily peak, a change of variance or a broken rhythm.
///
/// ```java
/// Detector detector = new Detector();
/// Assessment now = detector.add(Instant.parse("2026-03-01T12:00:00Z"), 41.5);
/// if (now.phase() == Assessment.Phase.BEGINS) {
///     System.out.println("expected " + now.low() + " to " + now.high());
/// }
/// ```
///
/// It needs no settings for the unit, the noise or the sampling period, never looks ahead, and reads no clock: the same
/// points give the same scores. It judges from about the 30th point, and better with some hundreds. What keeps
/// happening becomes normal, and so does a new level after 45 minutes and 24 points. Its memory is fixed. Not
/// thread-safe.
public final class Detector {
    private static final long ACCEPTED_MILLIS = Duration.ofMinutes(45).toMillis();
    private static final int ACCEPTED_POINTS = 24;
    private static final int FADING_POINTS = 5;
    private static final int WEEK = 7;

    /// The share of its score that a point keeps if it is no news.
    private static final double ECHO = 0.25;

    /// Sums of larger values would not fit into a `float`.
    private static final double VALUE_MAX = 1e30;

    private static final Side HIGH_VALUES = Side.of(Feature.VALUE, 1);
    private static final Side LOW_VALUES = Side.of(Feature.VALUE, -1);
    private static final Side JUMPS_UP = Side.of(Feature.JUMP, 1);
    private static final Side JUMPS_DOWN = Side.of(Feature.JUMP, -1);
    private static final Side ABOVE = Side.of(Feature.DEVIATION, 1);
    private static final Side BELOW = Side.of(Feature.DEVIATION, -1);

    private final DailyHistory history = new DailyHistory();
    private final Expectation expectation = new Expectation();
    private final Features features = new Features();
    private final Extremes extremes = new Extremes();
    private final Surprise surprise = new Surprise(extremes);
    private final Onsets onsets = new Onsets();

    /// Values are kept as distances from the first one, so that a `float` has room for their digits.
    private double origin = Double.NaN;

    private long points;
    private long firstMillis;
    private int forgottenDays;
    private long lastMillis;
    private double lastValue;
    private double lowest;
    private double highest;
    private double smallestStep = Double.POSITIVE_INFINITY;
    private long steps;
    private @Nullable Incident incident;

    /// Whether the open block has the rest of an incident that was accepted.
    private boolean goesOn;

    private static final class Incident {
        final long beganMillis;
        final long firstPoint;
        long lastPoint;

        /// The quickest features that have shown it, and so the first to show its end.
        Feature.Reach reach = Feature.Reach.LONG;

        Incident(long beganMillis, long firstPoint) {
            this.beganMillis = beganMillis;
            this.firstPoint = firstPoint;
        }
    }

    /// The greatest surprises of a point.
    ///
    /// @param news of what was not known before
    /// @param any of all sides
    /// @param event of what the following points should not report again
    /// @param lasts whether an earlier event goes on
    private record Evidence(double news, double any, double event, boolean lasts) {}

    /// What may explain a surprise.
    ///
    /// @param returns whether the series is back from an accepted level
    /// @param dailyEvent see [#dailyEvent]
    /// @param swing see [#dailySwing]
    /// @param trust see [#trust]
    private record Context(long millis, boolean returns, int dailyEvent, double swing, double trust) {}

    /// Creates a detector that knows nothing.
    public Detector() {}

    /// Creates a detector that knows earlier days. The latest samples may be added again, to teach it the noise.
    ///
    /// @param earlierDays what [#earlierDays] returned
    /// @throws IllegalArgumentException if these are other bytes
    public Detector(byte[] earlierDays) {
        if (earlierDays.length != 1 + Double.BYTES + DailyHistory.BYTES || earlierDays[0] != 1) {
            throw new IllegalArgumentException("HYP-ALERT-004 these " + earlierDays.length
                    + " bytes are not the earlier days of a detector of this version; start with a new one");
        }
        ByteBuffer in = ByteBuffer.wrap(earlierDays).position(1);
        origin = in.getDouble();
        history.read(in);
    }

    /// The thinned samples of the last eight days, to be kept over a restart.
    ///
    /// @return about 7 KB, which later versions can read
    public byte[] earlierDays() {
        ByteBuffer out = ByteBuffer.allocate(1 + Double.BYTES + DailyHistory.BYTES);
        history.write(out.put((byte) 1).putDouble(origin));
        return out.array();
    }

    /// Judges the next point, and learns from it.
    ///
    /// @param time when it was measured; gaps and repeats are allowed, and an earlier time counts as the latest one
    /// @param value a finite number
    /// @return the score, and the range that the earlier points let one expect
    /// @throws IllegalArgumentException if the value is not finite
    public Assessment add(Instant time, double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException(
                    "HYP-ALERT-001 a value must be finite, was " + value + "; leave the point out");
        }
        origin = Double.isNaN(origin) ? value : origin;
        double x = (float) Math.clamp(value - origin, -VALUE_MAX, VALUE_MAX);
        long millis = points == 0 ? time.toEpochMilli() : Math.max(lastMillis, time.toEpochMilli());
        if (points++ == 0) {
            firstMillis = millis;
            lastMillis = millis;
            lowest = x;
            highest = x;
            expectation.startAt(x);
        }
        DailyHistory.Outlook outlook = history.add(millis, x);
        expectation.moveTo(outlook);
        double daily = expectation.hasRhythm() ? outlook.distance(x) : Double.NaN;
        double[] now = features.of(millis - lastMillis, x, expectation.deviation(x), daily);
        Assessment assessment = Double.isNaN(extremes.edge(ABOVE))
                ? new Assessment(
                        0, origin + expectation.value(), origin + lowest, origin + highest, Assessment.Phase.LEARNING)
                : assess(millis, x, now, outlook);
        learn(millis, x, now, assessment);
        return assessment;
    }

    private Assessment assess(long millis, double x, double[] now, DailyHistory.Outlook outlook) {
        double span = span();
        double expected = expectation.value();
        double low = expectation.low() - Math.max(0, extremes.edge(BELOW)) - Surprise.TOLERANCE * span;
        double high = expectation.high() + Math.max(0, extremes.edge(ABOVE)) + Surprise.TOLERANCE * span;
        boolean returns = expectation.isReturn(x) && Math.abs(expectation.deviation(x)) > (high - low) / 4;
        Evidence evidence = weigh(
                now, span, new Context(millis, returns, dailyEvent(x, outlook), dailySwing(outlook), trust(millis)));
        onsets.endPoint(evidence.event, evidence.lasts);
        if (returns && expectation.isReturn(features.level())) {
            expectation.startAt(features.level());
            features.forgetDeviations();
        }
        Assessment.Phase phase = follow(millis, evidence.news >= Surprise.ALERT);
        double score = Math.max(Surprise.score(evidence.news), ECHO * Surprise.score(evidence.any));
        // A series that was never negative is not expected to be.
        double least = origin + lowest >= 0 ? 0 : Double.NEGATIVE_INFINITY;
        return new Assessment(
                score,
                Math.max(least, origin + expected),
                Math.max(least, origin + low),
                Math.max(least, origin + high),
                phase);
    }

    /// The distance between the usual extremes. That of a constant series is as small as its digits allow.
    private double span() {
        double usual = extremes.edge(HIGH_VALUES) + extremes.edge(LOW_VALUES);
        double ever = extremes.peak(HIGH_VALUES, 0) + extremes.peak(LOW_VALUES, 0);
        return Math.max(
                Math.max(usual, Math.min(ever / 100, 10 * usual)),
                Math.max(1e-4 * ever, 1e-12 * Math.abs(origin) + 1e-30));
    }

    /// Whether earlier days had an outstanding peak (1) or trough (-1) at this time, which covers a value.
    private int dailyEvent(double x, DailyHistory.Outlook outlook) {
        return covers(HIGH_VALUES, outlook.peak(), x) ? 1 : covers(LOW_VALUES, -outlook.trough(), -x) ? -1 : 0;
    }

    /// How far earlier days moved at this time, if that is outstanding; otherwise 0.
    private double dailySwing(DailyHistory.Outlook outlook) {
        return outlook.swing() > 3 * Math.max(extremes.edge(JUMPS_UP), extremes.edge(JUMPS_DOWN)) ? outlook.swing() : 0;
    }

    /// How much it counts to differ from earlier days. Weekends often do, and the first has none to be compared with.
    private double trust(long millis) {
        boolean isFirstWeekend = millis - firstMillis < Duration.ofDays(WEEK).toMillis()
                && Instant.ofEpochMilli(millis)
                                .atOffset(ZoneOffset.UTC)
                                .getDayOfWeek()
                                .compareTo(DayOfWeek.SATURDAY)
                        >= 0;
        return isFirstWeekend && expectation.hasRhythm() ? 0.5 : 1;
    }

    private boolean covers(Side side, double peak, double value) {
        double centre = extremes.centre(side);
        return peak - centre > 1.3 * (extremes.edge(side) - centre) && value - centre <= 1.3 * (peak - centre);
    }

    private Evidence weigh(double[] now, double span, Context context) {
        double step = steps >= 8 ? smallestStep : 0;
        double news = Surprise.NONE;
        double any = Surprise.NONE;
        double event = Surprise.NONE;
        boolean isStillWild = false;
        for (Side side : Side.ALL) {
            Feature feature = side.feature();
            double own = surprise.of(side, now[feature.index()], span, step);
            own = feature.needsEarlierDays() && own > 0 ? own * context.trust : own;
            boolean isNews = onsets.isNews(side, own);
            boolean isMissing = feature.kind == Feature.Kind.DAILY && side.sign() != context.dailyEvent;
            isStillWild |= feature == Feature.ROUGHNESS_16 && own > 1 && onsets.isStale(side);
            if (own == Surprise.NONE || (onsets.isStale(side) && !isNews)) {
                continue;
            }
            any = Math.max(any, own);
            if (context.returns || (context.dailyEvent != 0 && !isMissing)) {
                event = Math.max(event, own);
                continue;
            }
            if ((feature.kind == Feature.Kind.CHANGE || feature.kind == Feature.Kind.TEXTURE)
                    && Math.abs(now[feature.index()]) < 1.5 * context.swing) {
                onsets.excuse(side, own);
                continue;
            }
            if (isNews) {
                news = Math.max(news, own);
                event = Math.max(event, own);
            }
            if (isNews && own >= Surprise.ALERT && incident == null) {
                incident = new Incident(context.millis, points);
            }
            if (incident != null && own > 0 && feature.reach.compareTo(incident.reach) <= 0) {
                incident.reach = own >= Surprise.ALERT ? feature.reach : incident.reach;
                incident.lastPoint = points;
            }
        }
        return new Evidence(news, any, event, isStillWild || (incident != null && incident.lastPoint == points));
    }

    /// Ends the incident if it has faded, or has lasted long enough to be normal.
    private Assessment.Phase follow(long millis, boolean isNews) {
        Incident open = incident;
        if (open == null) {
            return Assessment.Phase.USUAL;
        }
        if (points == open.firstPoint) {
            return Assessment.Phase.BEGINS;
        }
        boolean isAccepted =
                !isNews && millis - open.beganMillis >= ACCEPTED_MILLIS && points - open.firstPoint >= ACCEPTED_POINTS;
        if (!isAccepted && points - open.lastPoint <= FADING_POINTS) {
            return points == open.lastPoint ? Assessment.Phase.LASTS : Assessment.Phase.FADES;
        }
        if (isAccepted) {
            onsets.accept();
            expectation.accept(features.level());
            features.forgetDeviations();
        }
        incident = null;
        extremes.close(millis, false);
        goesOn = isAccepted;
        return Assessment.Phase.USUAL;
    }

    /// The first day, and then the first weekend, were unexpected only because nothing was known of them.
    private void forgetFirstDays(long millis) {
        long until =
                firstMillis + Duration.ofDays(forgottenDays == 0 ? 1 : WEEK).toMillis();
        if (forgottenDays < WEEK
                && millis > until
                && expectation.hasRhythm()
                && extremes.forget(Feature::needsEarlierDays, until)) {
            forgottenDays = forgottenDays == 0 ? 1 : WEEK;
        }
    }

    /// How far one point can pull the expected level. The quieter side decides, so that bursts do not lift it.
    private double pull() {
        return 1.5 * Math.max(0, Math.min(extremes.edge(ABOVE), extremes.edge(BELOW))) + Surprise.TOLERANCE * span();
    }

    private void learn(long millis, double x, double[] now, Assessment assessment) {
        // A missing day is one event, however many blocks it fills. Levels must be learned, because they may stay.
        extremes.add(now, side -> onsets.isStale(side) && side.feature().kind == Feature.Kind.DAILY);
        if (incident == null) {
            boolean isLearning = assessment.phase() == Assessment.Phase.LEARNING;
            expectation.learn(x, isLearning ? VALUE_MAX : pull());
            if (isLearning && !Double.isNaN(features.level())) {
                expectation.startAt(features.level()); // the first values of a process are often wild
            }
            // An event that is still rising must not become the measure of its own rest.
            if (extremes.fill() >= (assessment.score() > 0.03 ? 2 : 1)) {
                forgetFirstDays(millis);
                extremes.close(millis, goesOn);
                goesOn = false;
            }
        }
        if (x != lastValue) {
            smallestStep = Math.min(smallestStep, Math.abs(x - lastValue));
            steps++;
        }
        lowest = Math.min(lowest, x);
        highest = Math.max(highest, x);
        lastValue = x;
        lastMillis = millis;
    }
}
