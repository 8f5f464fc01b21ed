package dev.hypha.alerts.replay;

import dev.hypha.alerts.detect.Assessment;
import dev.hypha.alerts.detect.Detector;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// What a [Detector] says of a whole series.
///
/// @param series the series
/// @param assessments one for each of its samples
public record Replay(Series series, List<Assessment> assessments) {
    private static final MathContext DIGITS = new MathContext(12);

    /// An incident of a replayed series.
    ///
    /// @param since the time of its first point
    /// @param until that of its last unusual point; empty if it lasts at the end of the series
    /// @param score its highest
    /// @param actual the value that was farthest from the expected one
    /// @param expected the expected value at that point
    /// @param low the lower end of the expected range at that point
    /// @param high its upper end
    public record Found(
            Instant since,
            Optional<Instant> until,
            double score,
            double actual,
            double expected,
            double low,
            double high) {}

    /// Runs a new detector over a series.
    ///
    /// @param series the series
    /// @return the assessments
    public static Replay of(Series series) {
        Detector detector = new Detector();
        List<Assessment> assessments = new ArrayList<>();
        series.samples().forEach(it -> assessments.add(detector.add(it.time(), it.value())));
        return new Replay(series, assessments);
    }

    /// The incidents.
    ///
    /// @return in the order of their times
    public List<Found> alerts() {
        return IntStream.range(0, assessments.size())
                .filter(i -> assessments.get(i).phase() == Assessment.Phase.BEGINS)
                .mapToObj(this::incidentFrom)
                .toList();
    }

    private Found incidentFrom(int first) {
        int last = first;
        int worst = first;
        double score = assessments.get(first).score();
        int next = first + 1;
        for (; next < assessments.size() && assessments.get(next).isIncident(); next++) {
            score = Math.max(score, assessments.get(next).score());
            if (assessments.get(next).phase() == Assessment.Phase.LASTS) {
                last = next;
                worst = distance(next) > distance(worst) ? next : worst;
            }
        }
        Assessment at = assessments.get(worst);
        return new Found(
                series.samples().get(first).time(),
                last == assessments.size() - 1
                        ? Optional.empty()
                        : Optional.of(series.samples().get(last).time()),
                score,
                series.samples().get(worst).value(),
                at.expected(),
                at.low(),
                at.high());
    }

    private double distance(int point) {
        return Math.abs(
                series.samples().get(point).value() - assessments.get(point).expected());
    }

    /// Writes a row for each point, with the columns `time,value,score,low,high`. Times are UTC.
    ///
    /// @param out receives the text
    /// @throws IOException if it cannot
    public void writeCsv(Appendable out) throws IOException {
        out.append("time,value,score,low,high\n");
        for (int i = 0; i < assessments.size(); i++) {
            Series.Sample sample = series.samples().get(i);
            Assessment it = assessments.get(i);
            // Cut off, so that no score is rounded up to that of an alert.
            double score = Math.floor(it.score() * 1e6) / 1e6;
            out.append(sample.time() + "," + plain(sample.value()) + "," + plain(score) + "," + plain(rounded(it.low()))
                    + "," + plain(rounded(it.high())) + "\n");
        }
    }

    /// A `BigDecimal` takes longer than the detector, so usual numbers do without one.
    private static double rounded(double number) {
        return number == 0 || (Math.abs(number) >= 1 && Math.abs(number) < 1e9)
                ? Math.rint(number * 1e6) / 1e6
                : BigDecimal.valueOf(number).round(DIGITS).doubleValue();
    }

    private static String plain(double number) {
        String text = Double.toString(number + 0.0); // the sum has no negative zero
        if (text.indexOf('E') < 0) {
            return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
        }
        BigDecimal shortest = new BigDecimal(text).stripTrailingZeros();
        return Math.abs(shortest.scale()) > 20 ? shortest.toString() : shortest.toPlainString();
    }

    /// Draws series below each other, each with its expected range and its alerts.
    ///
    /// @param replays the replays by their titles, in the order of the map
    /// @return an SVG file
    public static String plot(Map<String, Replay> replays) {
        return SvgPlot.of(replays);
    }
}
