package dev.hypha.bench.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Measures two actions in alternating rounds, and prints the medians and their ratio.
public final class InTurns {
    private static final int WARM_UP_ROUNDS = Size.of(5, 0);
    private static final int ROUNDS = Size.of(7, 1);
    private static final long ROUND_NANOS = Duration.ofMillis(Size.of(700, 1)).toNanos();

    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    private InTurns() {}

    public static void compare(String what, int threads, Action ours, Action theirs)
            throws InterruptedException, ExecutionException {
        List<Double> own = new ArrayList<>();
        List<Double> other = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            double first = micros(threads, ours);
            double second = micros(threads, theirs);
            if (round >= 0) {
                own.add(first);
                other.add(second);
                ratios.add(first / second);
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%-48s %9.2f us %9.2f us   ratio %.2f (%.2f to %.2f)%n",
                what,
                Figures.median(own),
                Figures.median(other),
                Figures.median(ratios),
                Collections.min(ratios),
                Collections.max(ratios));
    }

    public static void measure(String what, Action action) throws InterruptedException, ExecutionException {
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            times.add(micros(1, action));
        }
        System.out.printf(Locale.ROOT, "%-48s %9.2f us%n", what, Figures.median(times));
    }

    /// The time of a round, divided by the actions of all threads.
    private static double micros(int threads, Action action) throws InterruptedException, ExecutionException {
        long begun = System.nanoTime();
        Callable<Long> loop = () -> {
            long count = 0;
            do {
                action.run();
                count++;
            } while (System.nanoTime() - begun < ROUND_NANOS);
            return count;
        };
        long total = 0;
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Long> each : pool.invokeAll(Collections.nCopies(threads, loop))) {
                total += each.get();
            }
        }
        return (System.nanoTime() - begun) / 1e3 / total;
    }
}
