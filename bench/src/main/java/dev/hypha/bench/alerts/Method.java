package dev.hypha.bench.alerts;

import com.amazon.randomcutforest.RandomCutForest;
import dev.hypha.alerts.detect.Detector;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/// The ways to score a series that are compared. None looks ahead.
enum Method {
    /// The product's.
    DETECTOR("Hypha's detector", 1) {
        @Override
        double[] scores(LabelledSeries series) {
            Detector detector = new Detector();
            return each(
                    series,
                    i -> detector.add(Instant.ofEpochMilli(series.millis()[i]), series.values()[i])
                            .score());
        }
    },

    /// The distance from the median of the latest 500 points, in deviations. With three earlier days, the distance from
    /// their median at this time counts instead, if it is smaller.
    BASELINE("median and deviations", Method.PAUSE) {
        @Override
        double[] scores(LabelledSeries series) {
            double[] values = series.values();
            int day = (int) (86_400_000 / Math.max(1, series.millis()[1] - series.millis()[0]));
            double[] daily = each(
                    series,
                    i -> i < 3 * day
                            ? 0
                            : values[i]
                                    - median(IntStream.rangeClosed(1, Math.min(7, i / day))
                                            .mapToDouble(back -> values[i - back * day])
                                            .toArray()));
            double[] plain = deviations(values);
            double[] ofDay = deviations(daily);
            return each(series, i -> i < 3 * day + WINDOW ? plain[i] : Math.min(plain[i], ofDay[i]));
        }
    },

    /// 50 trees of 256 stretches of four points.
    FOREST("Random Cut Forest", Method.PAUSE) {
        @Override
        double[] scores(LabelledSeries series) {
            RandomCutForest forest = RandomCutForest.builder()
                    .dimensions(4)
                    .shingleSize(4)
                    .internalShinglingEnabled(true)
                    .numberOfTrees(50)
                    .sampleSize(256)
                    .randomSeed(1)
                    .build();
            return each(series, i -> {
                float[] point = {(float) series.values()[i]};
                double score = forest.getAnomalyScore(point);
                forest.update(point);
                return score;
            });
        }
    },

    /// The distance of the latest 12 points from the nearest stretch of the 3,000 before, as a multiple of the
    /// distances that were rare before.
    SHAPES("nearest shapes", Method.PAUSE) {
        @Override
        double[] scores(LabelledSeries series) {
            double[] distances = each(series, i -> nearest(series.values(), i));
            double[] rare = {0};
            return each(series, i -> {
                if (i % REFRESH == 0 && i > 100) {
                    double[] earlier =
                            Arrays.stream(distances, 50, i - STRETCH).sorted().toArray();
                    rare[0] = earlier[earlier.length * 99 / 100];
                }
                return rare[0] > 0 ? distances[i] / rare[0] : 0;
            });
        }
    };

    /// These methods score all points of an incident, so their scores count as one alert within so many points.
    private static final int PAUSE = 50;

    private static final int WINDOW = 500;
    private static final int REFRESH = 25;
    private static final int STRETCH = 12;

    final String title;
    final int pause;

    Method(String title, int pause) {
        this.title = title;
        this.pause = pause;
    }

    abstract double[] scores(LabelledSeries series);

    private static double[] each(LabelledSeries series, IntToDoubleFunction score) {
        return IntStream.range(0, series.values().length).mapToDouble(score).toArray();
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }

    /// The scale is a high quantile of the deviations, because their median is zero for many series.
    private static double[] deviations(double[] values) {
        double[] scores = new double[values.length];
        for (int from = 4 * REFRESH; from < values.length; from += REFRESH) {
            double[] past = Arrays.copyOfRange(values, Math.max(0, from - WINDOW), from);
            double median = median(past);
            double[] deviations = Arrays.stream(past)
                    .map(it -> Math.abs(it - median))
                    .sorted()
                    .toArray();
            double scale = Math.max(deviations[deviations.length * 99 / 100], 1e-9);
            for (int i = from; i < Math.min(values.length, from + REFRESH); i++) {
                scores[i] = Math.abs(values[i] - median) / scale;
            }
        }
        return scores;
    }

    private static double nearest(double[] values, int end) {
        double best = Double.POSITIVE_INFINITY;
        for (int other = end - STRETCH; other >= Math.max(STRETCH, end - 3000); other--) {
            double sum = 0;
            for (int i = 0; i < STRETCH && sum < best; i++) {
                sum += (values[end - i] - values[other - i]) * (values[end - i] - values[other - i]);
            }
            best = Math.min(best, sum);
        }
        return Double.isInfinite(best) ? 0 : Math.sqrt(best);
    }
}
