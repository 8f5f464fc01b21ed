package dev.hypha.bench.alerts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Generates series like those that servers and sensors report: noisy, bursty, wandering and periodic.
final class Metrics {
    private static final int[] PERIODS_SECONDS = {10, 60, 300, 300, 300, 300, 600, 1800, 3600};
    private static final long DAY_SECONDS = 86_400;
    private static final int KINDS = 12;
    private static final List<Fault> FAULTS = List.of(Fault.values());

    private final RandomGenerator random;
    private final int period;
    private final int length;
    private boolean isDaily;

    private Metrics(long seed) {
        random = new SplittableRandom(seed);
        period = PERIODS_SECONDS[random.nextInt(PERIODS_SECONDS.length)];
        length = period == 3600 ? random.nextInt(1500, 3000) : random.nextInt(2500, 6000);
    }

    private record Kind(String name, IntToDoubleFunction value) {}

    /// A series with up to three incidents. One in five has none.
    static LabelledSeries generate(long seed) {
        Metrics metrics = new Metrics(seed);
        Kind kind = metrics.kind(Math.floorMod(seed, KINDS));
        double[] values = IntStream.range(0, metrics.length)
                .mapToDouble(kind.value)
                .map(it -> Math.max(0, it))
                .toArray();
        long[] millis = IntStream.range(0, values.length)
                .mapToLong(i -> 1_767_571_200_000L + 1000L * metrics.period * i)
                .toArray();
        int day = metrics.isDaily ? (int) (DAY_SECONDS / metrics.period) : 0;
        return withFaults(new LabelledSeries(kind.name, millis, values, List.of()), day, metrics.random);
    }

    /// Plants faults in a copy of a series, after its first fifth.
    static LabelledSeries withFaults(LabelledSeries clean, int day, RandomGenerator random) {
        double[] values = clean.values().clone();
        int count = random.nextInt(5) == 0 ? 0 : random.nextInt(1, 4);
        List<LabelledSeries.Label> labels = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int room = values.length * 4 / 5 / count;
            int at = values.length / 5 + i * room + random.nextInt(room / 2);
            Optional<LabelledSeries.Label> planted = Optional.empty();
            while (planted.isEmpty()) {
                planted = FAULTS.get(random.nextInt(FAULTS.size())).plant(values, at, day, random);
            }
            labels.add(planted.orElseThrow());
        }
        return new LabelledSeries(clean.kind(), clean.millis(), values, labels);
    }

    private Kind kind(int number) {
        IntToDoubleFunction wander = wandering(random.nextDouble(0.97, 0.998));
        IntToDoubleFunction quick = restless(wandering(random.nextDouble(0, 0.8)));
        double size = random.nextDouble(0.5, 2);
        return switch (number) {
            case 0 -> new Kind("steady", i -> 40 + 2 * size * quick.applyAsDouble(i) + 0.5 * wander.applyAsDouble(i));
            case 1 -> {
                IntToDoubleFunction bursts = bursts(0.01 * size, 3, 0.5);
                yield new Kind(
                        "processor with bursts",
                        i -> Math.min(100, 8 + quick.applyAsDouble(i) + 15 * bursts.applyAsDouble(i)));
            }
            case 2 ->
                new Kind(
                        "latency",
                        i -> 30 + 10 * Math.exp(0.45 * size * quick.applyAsDouble(i) + 0.1 * wander.applyAsDouble(i)));
            case 3 -> {
                IntToDoubleFunction day = daily(1);
                yield new Kind(
                        "requests",
                        i -> count(60 * size * day.applyAsDouble(i) * Math.exp(0.15 * quick.applyAsDouble(i))));
            }
            case 4 -> {
                IntToDoubleFunction day = daily(random.nextDouble(0.4, 0.8));
                yield new Kind(
                        "traffic with weekends",
                        i -> 1e4
                                * day.applyAsDouble(i)
                                * Math.exp(0.04 * size * quick.applyAsDouble(i) + 0.05 * wander.applyAsDouble(i)));
            }
            case 5 -> {
                IntToDoubleFunction day = daily(1);
                isDaily = false; // the weather hides a missing peak
                yield new Kind(
                        "temperature",
                        i -> 70
                                + 3 * wander.applyAsDouble(i)
                                + 2 * size * day.applyAsDouble(i)
                                + 0.3 * quick.applyAsDouble(i));
            }
            case 6 -> {
                IntToDoubleFunction bursts = bursts(0.02 * size, 2, 0.9);
                yield new Kind("mostly zero", i -> Math.rint(5 * bursts.applyAsDouble(i)));
            }
            case 7 -> {
                int every = random.nextInt(6, 60);
                yield new Kind(
                        "periodic job",
                        i -> 10
                                + 0.5 * quick.applyAsDouble(i)
                                + (i % every < 2 ? 20 * size * (1 + 0.1 * random.nextGaussian()) : 0));
            }
            case 8 -> {
                int every = random.nextInt(20, 150);
                yield new Kind("sawtooth", i -> 200 + 300.0 * (i % every) / every + 8 * size * quick.applyAsDouble(i));
            }
            case 9 -> {
                IntToDoubleFunction day = daily(1);
                IntToDoubleFunction bursts = bursts(0.004, 6, 0.7);
                isDaily = false;
                yield new Kind(
                        "mentions",
                        i -> count(10
                                * size
                                * (day.applyAsDouble(i) + 1.5 * bursts.applyAsDouble(i))
                                * Math.exp(0.35 * quick.applyAsDouble(i))));
            }
            case 10 -> {
                isDaily = true;
                yield new Kind(
                        "office hours",
                        i -> (hour(i) >= 9 && hour(i) < 18 ? 70 : 20) * (1 + 0.04 * size * quick.applyAsDouble(i)));
            }
            default -> {
                IntToDoubleFunction bursts = bursts(0.004, 1, 0.3);
                yield new Kind(
                        "idle, in steps",
                        i -> 0.066 * Math.rint(2 + 0.4 * size * quick.applyAsDouble(i) + 8 * bursts.applyAsDouble(i)));
            }
        };
    }

    private double hour(int point) {
        return (long) point * period % DAY_SECONDS / 3600.0;
    }

    /// Noise with a deviation of 1 that keeps a share of its last value.
    private IntToDoubleFunction wandering(double kept) {
        double[] last = {random.nextGaussian()};
        return _ -> {
            last[0] = kept * last[0] + Math.sqrt(1 - kept * kept) * random.nextGaussian();
            return last[0];
        };
    }

    /// Noise whose size changes over days, and whose level makes small harmless steps.
    private IntToDoubleFunction restless(IntToDoubleFunction noise) {
        IntToDoubleFunction size = wandering(0.998);
        double[] level = {0};
        return i -> {
            level[0] = random.nextInt(700) == 0 ? 0.35 * random.nextGaussian() : level[0];
            return level[0] + noise.applyAsDouble(i) * Math.exp(0.15 * size.applyAsDouble(i));
        };
    }

    /// Zero, with harmless bursts that come in clusters, and whose heights are log-normal.
    private IntToDoubleFunction bursts(double chance, double meanLength, double spread) {
        double[] height = {0};
        IntToDoubleFunction activity = wandering(0.99);
        return i -> {
            if (random.nextDouble() < chance * Math.exp(0.6 * activity.applyAsDouble(i))) {
                height[0] = Math.exp(spread * random.nextGaussian());
            } else if (random.nextDouble() < 1 / meanLength) {
                height[0] = 0;
            }
            return height[0] * random.nextDouble(0.7, 1.3);
        };
    }

    /// A day with two humps, about 1 on average.
    private IntToDoubleFunction daily(double weekend) {
        isDaily = true;
        double phase = random.nextDouble(2 * Math.PI);
        double second = random.nextDouble(0.3);
        return i -> {
            double angle = 2 * Math.PI * hour(i) / 24;
            boolean isWeekend = (long) i * period / DAY_SECONDS % 7 >= 5;
            return 0.3
                    + (0.7 - 0.6 * Math.cos(angle) + second * Math.sin(2 * angle + phase)) * (isWeekend ? weekend : 1);
        };
    }

    private double count(double mean) {
        return Math.rint(mean + Math.sqrt(Math.max(0, mean)) * random.nextGaussian());
    }
}
