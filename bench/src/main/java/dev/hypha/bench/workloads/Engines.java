package dev.hypha.bench.workloads;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Functions whose work is done behind a lock, on other threads, in a program, or with state for each thread.
final class Engines {
    private static final Object ENGINE = new Object();
    private static final ExecutorService OWN_THREADS =
            Executors.newFixedThreadPool(2, Thread.ofPlatform().daemon().factory());
    private static final int WORDS = Size.of(300_000, 3_000);
    private static final ThreadLocal<Map<String, Integer>> TAGGER = ThreadLocal.withInitial(
            () -> IntStream.range(0, WORDS).boxed().collect(Collectors.toMap(n -> "word" + n, n -> n % 17)));

    private Engines() {}

    /// The library that does the second half is not thread-safe.
    @DistributedFunction
    static long oneEngine(int input) throws Exception {
        return Concurrency.count("one-engine", () -> {
            double[] samples = samples(input);
            synchronized (ENGINE) {
                return sort(samples, samples.length * 2 / 5);
            }
        });
    }

    @DistributedFunction
    static long parallelStream(int input) throws Exception {
        return Concurrency.count(
                "parallel-stream",
                () -> Arrays.stream(samples(input))
                        .parallel()
                        .filter(each -> Math.cbrt(Math.atan(each) + Math.tanh(each)) > 1)
                        .count());
    }

    /// The library computes on threads of its own, as engines for inference do.
    @DistributedFunction
    static long ownThreads(int input) throws Exception {
        return Concurrency.count("own-threads", () -> {
            double[] samples = samples(input);
            return OWN_THREADS
                    .submit(() -> sort(samples, samples.length * 3 / 5))
                    .get();
        });
    }

    /// `xz` stands for ffmpeg or LibreOffice.
    @DistributedFunction
    static long program(int input) throws Exception {
        return Concurrency.count("program", () -> {
            Process xz = new ProcessBuilder(
                            "xz", "-1", "-T1", "-c", Inputs.file(Inputs.PHOTO).toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Figures.check("the exit code of xz", 0, xz.waitFor());
            return 1L;
        });
    }

    /// The only function of these batches that declares something.
    @DistributedFunction(threads = Threads.POOLED)
    static long threadLocal(int input) throws Exception {
        return Concurrency.count("thread-local", () -> {
            Map<String, Integer> tagger = TAGGER.get();
            return IntStream.range(input, input + WORDS / 3)
                    .mapToLong(n -> tagger.getOrDefault("word" + n, 0))
                    .sum();
        });
    }

    private static double[] samples(int seed) {
        return new Random(seed).doubles(Size.of(1_500_000, 100_000)).toArray();
    }

    private static long sort(double[] samples, int length) {
        Arrays.sort(samples, 0, length);
        return Math.round(1e9 * samples[9]);
    }
}
