package dev.hypha.alerts.internal.watch;

import dev.hypha.alerts.detect.Assessment;
import dev.hypha.alerts.detect.Detector;
import dev.hypha.console.spi.Finding;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One series of a cluster with its detector. It has a symptom if it is both surprising and far enough from the
/// expected value to matter, for several samples in a row.
final class WatchedSeries {
    /// A symptom that lasts so long is the new normal, unless it is about failures.
    private static final Duration ACCEPTED = Duration.ofMinutes(50);

    /// A leak is noticed long before it matters. For so long, the heap is compared with its level at that time.
    private static final Duration LEAK = Duration.ofHours(6);

    /// A duration of three times the expected one needs fewer samples than others.
    private static final double SEVERE = 2;

    private static final int SEVERE_SAMPLES = 3;
    private static final int GOOD_SAMPLES = 3;
    private static final int OFFSET_SAMPLES = 200;
    private static final double CHANCE_MIN = 1.2;

    private final SeriesKey key;
    private final Detector detector;
    private final RecentSamples recent = new RecentSamples();
    private final FalseStarts badStarts = new FalseStarts();
    private final FalseStarts severeStarts = new FalseStarts();

    /// The logarithm of the usual ratio to the other nodes: a slower machine is not slow for ever.
    private double offset;

    private Instant last = Instant.MIN;
    private double othersMedian = Double.NaN;
    private @Nullable Range beforeLeak;
    private Instant leakSince = Instant.MIN;
    private @Nullable Streak streak;

    /// Bad samples in a row.
    private static final class Streak {
        final Instant since;
        final Range range;
        double actual;
        int bad;
        int good;
        int severe;
        int severeInARow;
        int unlikePeers;
        boolean isSurprising;
        boolean isSymptom;

        Streak(Instant since, Range range) {
            this.since = since;
            this.range = range;
        }
    }

    /// What other nodes say of a sample.
    ///
    /// @param median their value
    /// @param chance the factor by which nodes differ by chance; NaN if it is not known
    record Others(double median, double chance) {
        static final Others NONE = new Others(Double.NaN, Double.NaN);
    }

    WatchedSeries(SeriesKey key) {
        this(key, new Detector());
    }

    private WatchedSeries(SeriesKey key, Detector detector) {
        this.key = key;
        this.detector = detector;
    }

    void add(Instant now, double value, Others others) {
        Metric metric = key.metric();
        Assessment assessment = detector.add(now, metric.scaled(value));
        badStarts.tick();
        severeStarts.tick();
        Range own = range(now, value, assessment);
        double usual = others.median * Math.exp(offset);
        boolean isAbovePeers = metric.badness(value, usual) >= 1;
        boolean onlyPeersKnow = assessment.phase() == Assessment.Phase.LEARNING && !Double.isNaN(usual);
        if (streak == null && !onlyPeersKnow && metric.badness(value, own.expected()) >= 1) {
            streak = new Streak(now, own);
        } else if (streak == null && isAbovePeers) {
            double chance = others.chance > CHANCE_MIN ? others.chance : CHANCE_MIN;
            streak = new Streak(now, new Range(usual, usual / chance, usual * chance));
        }
        recent.add(now, value, streak == null ? own : streak.range);
        if (streak != null) {
            streak.isSurprising |= beforeLeak != null
                    || (assessment.isIncident() && (value > own.high() || value < own.low() || streak.bad > 3));
            streak.unlikePeers = isAbovePeers && !(value < usual * others.chance) ? streak.unlikePeers + 1 : 0;
            follow(streak, now, value, others);
        } else if (!Double.isNaN(usual)) {
            offset += Math.clamp(Math.log(value / usual), -1, 1) / OFFSET_SAMPLES;
        }
        othersMedian = others.median;
        last = now;
    }

    private Range range(Instant now, double value, Assessment assessment) {
        Metric metric = key.metric();
        Range range = new Range(
                metric.unscaled(assessment.expected()),
                metric.unscaled(assessment.low()),
                metric.unscaled(assessment.high()));
        if (beforeLeak != null && (value <= beforeLeak.expected() || now.isAfter(leakSince.plus(LEAK)))) {
            beforeLeak = null;
        }
        if (metric == Metric.HEAP && beforeLeak == null && assessment.isIncident() && value > range.expected()) {
            beforeLeak = range;
            leakSince = now;
        }
        return beforeLeak == null ? range : beforeLeak;
    }

    private void follow(Streak current, Instant now, double value, Others others) {
        Metric metric = key.metric();
        double badness = metric.badness(value, current.range.expected());
        if (badness < (current.isSymptom ? 0.5 : 1)) {
            if (++current.good >= (current.isSymptom ? GOOD_SAMPLES : 1)) {
                badStarts.add(current.isSymptom ? 0 : current.bad);
                severeStarts.add(current.isSymptom ? 0 : current.severe);
                streak = null;
            }
            return;
        }
        current.actual = value;
        current.good = 0;
        current.bad++;
        boolean isSevere = metric == Metric.DURATION && badness >= SEVERE;
        current.severe += isSevere ? 1 : 0;
        current.severeInARow = isSevere ? current.severeInARow + 1 : 0;
        int neededSevere = severeStarts.needed(SEVERE_SAMPLES);
        int needed = current.severeInARow >= neededSevere ? neededSevere : badStarts.needed(metric.samples);
        current.isSymptom |= (current.isSurprising && current.bad >= needed)
                || (current.unlikePeers >= needed && !Double.isNaN(others.chance));
        if (now.isAfter(current.since.plus(ACCEPTED)) && !(metric == Metric.FAILURES && current.isSymptom)) {
            offset = Double.isNaN(others.median) ? offset : Math.log(value / others.median);
            beforeLeak = null;
            streak = null;
        }
    }

    /// Whether its latest samples were bad, even if they are too few for a symptom.
    boolean isBad() {
        return streak != null && (streak.bad > 1 || streak.isSymptom);
    }

    /// Whether it is hardly worse than the same series of other nodes.
    boolean isLikeOthers() {
        return recent.value(0) < 1.5 * othersMedian * Math.exp(offset);
    }

    /// @param isShared whether other nodes have the same trouble
    Optional<Symptom> symptom(boolean isShared) {
        if (streak == null || !streak.isSymptom) {
            return Optional.empty();
        }
        Metric metric = key.metric();
        Optional<String> node = key.node().filter(_ -> !isShared);
        String title = metric.title(
                key.function().map(Names::withoutPackage).orElse(""),
                node.orElse("several nodes"),
                streak.actual > streak.range.expected());
        String reason = metric.measure() + metric.text(streak.actual)
                + (isShared ? " on " + key.node().orElseThrow() : "")
                + "; expected: " + metric.text(streak.range.expected()) + "."
                + (isShared || Double.isNaN(othersMedian) ? "" : " On other nodes: " + metric.text(othersMedian) + ".");
        return Optional.of(new Symptom(
                key.text(),
                metric.rule(),
                new Finding(metric.severity, title, reason, key.link()),
                node,
                key.function(),
                streak.since,
                Optional.of(new Symptom.Measured(key, streak.actual, streak.range))));
    }

    /// Goes on with a symptom that was open before a restart.
    void resume(Instant since, Symptom.Measured measured, Instant now) {
        streak = new Streak(since, measured.range());
        streak.actual = measured.actual();
        streak.isSymptom = true;
        last = now;
    }

    SeriesKey key() {
        return key;
    }

    RecentSamples recent() {
        return recent;
    }

    /// When it last had a sample.
    Instant last() {
        return last;
    }

    /// Ends its streak, because it has had no sample for a while.
    void fallSilent() {
        streak = null;
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(key.metric().name());
        out.writeUTF(key.node().orElse(""));
        out.writeUTF(key.function().orElse(""));
        out.writeDouble(offset);
        byte[] days = detector.earlierDays();
        out.writeInt(days.length);
        out.write(days);
        out.writeInt(recent.size());
        for (AlertPoint point : recent.latest(recent.size())) {
            out.writeLong(point.at().toEpochMilli());
            out.writeFloat((float) point.value());
        }
    }

    static WatchedSeries read(DataInputStream in) throws IOException {
        Metric metric = Metric.valueOf(in.readUTF());
        Optional<String> node = Optional.of(in.readUTF()).filter(it -> !it.isEmpty());
        Optional<String> function = Optional.of(in.readUTF()).filter(it -> !it.isEmpty());
        double offset = in.readDouble();
        WatchedSeries series =
                new WatchedSeries(new SeriesKey(metric, node, function), new Detector(in.readNBytes(in.readInt())));
        for (int left = in.readInt(); left > 0; left--) {
            series.add(Instant.ofEpochMilli(in.readLong()), in.readFloat(), Others.NONE);
        }
        series.offset = offset;
        series.streak = null; // the stored alerts say which symptoms were open
        return series;
    }
}
