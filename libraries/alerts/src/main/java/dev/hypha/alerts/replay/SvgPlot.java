package dev.hypha.alerts.replay;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/// Draws one replay as a panel of an SVG file.
final class SvgPlot {
    private static final int WIDTH = 1200;
    private static final int HEIGHT = 260;
    private static final int LEFT = 80;
    private static final int RIGHT = WIDTH - 20;
    private static final int TOP = 34;
    private static final int BOTTOM = HEIGHT - 28;
    private static final int TIME_LABELS = 4;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Replay replay;
    private final List<Series.Sample> samples;
    private final StringBuilder out;
    private final long firstMillis;
    private final long millis;
    private final double least;
    private final double most;

    private SvgPlot(Replay replay, StringBuilder out) {
        this.replay = replay;
        this.samples = replay.series().samples();
        this.out = out;
        firstMillis = samples.getFirst().time().toEpochMilli();
        millis = Math.max(1, samples.getLast().time().toEpochMilli() - firstMillis);
        DoubleSummaryStatistics values =
                samples.stream().mapToDouble(Series.Sample::value).summaryStatistics();
        double margin = values.getMax() > values.getMin()
                ? values.getMax() / 12 - values.getMin() / 12
                : Math.max(1, Math.abs(values.getMax()) / 10);
        least = values.getMin() - margin;
        most = values.getMax() + margin;
    }

    static String of(Map<String, Replay> replays) {
        StringBuilder out = new StringBuilder(format(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' viewBox='0 0 %1$d %2$d' font-family='sans-serif' font-size='12'>%n"
                        + "<rect width='100%%' height='100%%' fill='white'/>%n",
                WIDTH, HEIGHT * replays.size()));
        int top = 0;
        for (Map.Entry<String, Replay> each : replays.entrySet()) {
            out.append(format("<g transform='translate(0 %d)'>%n", top));
            new SvgPlot(each.getValue(), out).draw(each.getKey());
            out.append("</g>\n");
            top += HEIGHT;
        }
        return out.append("</svg>\n").toString();
    }

    private void draw(String title) {
        String text = title.replaceAll("[\\p{Cc}\\p{Cn}\\p{Cs}]", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        out.append(format("<text x='%d' y='16' font-weight='bold'>%s</text>%n", LEFT, text));
        out.append(format(
                "<text x='%d' y='16' text-anchor='end' fill='#555'>green: the expected range; red: alerts and their scores; times are UTC</text>%n",
                RIGHT));
        axes();
        List<String> range =
                new ArrayList<>(line(i -> replay.assessments().get(i).high()));
        range.addAll(line(i -> replay.assessments().get(i).low()).reversed());
        out.append(format(
                "<polygon class='expected' fill='#2e9e5b' fill-opacity='0.2' points='%s'/>%n",
                String.join(" ", range)));
        for (Replay.Found each : replay.alerts()) {
            double from = x(each.since());
            double width = Math.max(3, each.until().map(this::x).orElse((double) RIGHT) - from);
            out.append(format(
                    "<rect class='alert' x='%.1f' y='%d' width='%.1f' height='%d' fill='#d92d20' fill-opacity='0.35'><title>%s</title></rect>%n",
                    from - 1, TOP, width, BOTTOM - TOP, each.since()));
            out.append(format(
                    "<text x='%.1f' y='%d' text-anchor='middle' font-size='10' fill='#d92d20'>%.2f</text>%n",
                    from, TOP - 3, each.score()));
        }
        out.append(format(
                "<polyline class='series' fill='none' stroke='#1d4f91' stroke-linejoin='round' points='%s'/>%n",
                String.join(" ", line(i -> samples.get(i).value()))));
    }

    private void axes() {
        double rough = (most - least) / 4;
        BigDecimal power = BigDecimal.ONE.scaleByPowerOfTen((int) Math.floor(Math.log10(rough)));
        double times = rough / power.doubleValue();
        BigDecimal step = power.multiply(BigDecimal.valueOf(times < 1.5 ? 1 : times < 3.5 ? 2 : 5));
        for (int line = 0; line < 10; line++) {
            BigDecimal value = step.multiply(BigDecimal.valueOf(Math.ceil(least / step.doubleValue()) + line))
                    .stripTrailingZeros();
            if (value.doubleValue() <= most) {
                out.append(format(
                        "<path d='M%d %.1fH%d' stroke='#ddd'/><text x='%d' y='%2$.1f' dy='4' text-anchor='end' fill='#555'>%s</text>%n",
                        LEFT,
                        y(value.doubleValue()),
                        RIGHT,
                        LEFT - 6,
                        value.toPlainString().length() > 10 ? value.toString() : value.toPlainString()));
            }
        }
        for (int label = 0; label <= TIME_LABELS; label++) {
            Instant time = Instant.ofEpochMilli(firstMillis + millis / TIME_LABELS * label);
            out.append(format(
                    "<path d='M%.1f %dv5' stroke='#555'/><text x='%1$.1f' y='%d' text-anchor='%s' fill='#555'>%s</text>%n",
                    x(time), BOTTOM, BOTTOM + 18, label == TIME_LABELS ? "end" : "middle", TIME.format(time)));
        }
    }

    /// The lowest and the highest point of each column of pixels, so that a long series stays small and keeps its
    /// spikes.
    private List<String> line(IntToDoubleFunction value) {
        List<String> points = new ArrayList<>();
        int next = 0;
        while (next < samples.size()) {
            int lowest = next;
            int highest = next;
            int column = (int) x(samples.get(next).time());
            for (; next < samples.size() && (int) x(samples.get(next).time()) == column; next++) {
                lowest = value.applyAsDouble(next) < value.applyAsDouble(lowest) ? next : lowest;
                highest = value.applyAsDouble(next) > value.applyAsDouble(highest) ? next : highest;
            }
            IntStream.of(lowest, highest)
                    .sorted()
                    .distinct()
                    .forEach(i ->
                            points.add(format("%.1f,%.1f", x(samples.get(i).time()), y(value.applyAsDouble(i)))));
        }
        return points;
    }

    private double x(Instant time) {
        return LEFT + (double) (time.toEpochMilli() - firstMillis) / (double) millis * (RIGHT - LEFT);
    }

    private double y(double value) {
        return BOTTOM - Math.clamp((value - least) / (most - least), 0, 1) * (BOTTOM - TOP);
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not on the class path
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
