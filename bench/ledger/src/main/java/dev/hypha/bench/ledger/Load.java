package dev.hypha.bench.ledger;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/// The measurements inside a member's process, the same for both systems. It reads orders from standard input, and
/// begins its answers with `= `.
final class Load {
    private static final String VALUE = "x".repeat(100);
    private static final int KEYS = 10_000;

    private Load() {}

    /// Writes a register, and waits until more than two thirds have signed a state that has it.
    interface Writer {
        void write(String key, String value) throws Exception;
    }

    static void serve(Writer writer) throws Exception {
        // A write can wait for ever, and then nothing would notice the end of the input.
        ProcessHandle.current().parent().ifPresent(parent -> {
            var _ = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ", -1);
            int count = Integer.parseInt(words[1]);
            IO.println("= "
                    + (words[0].equals("latency")
                            ? latency(writer, count)
                            : throughput(writer, count, Duration.ofSeconds(Long.parseLong(words[2])))));
        }
        Runtime.getRuntime().halt(0);
    }

    private static void write(Writer writer) throws Exception {
        writer.write("k" + ThreadLocalRandom.current().nextInt(KEYS), VALUE);
    }

    /// The median milliseconds of writes that follow each other.
    private static double latency(Writer writer, int writes) throws Exception {
        long[] nanos = new long[writes];
        for (int i = 0; i < writes; i++) {
            long begun = System.nanoTime();
            write(writer);
            nanos[i] = System.nanoTime() - begun;
        }
        Arrays.sort(nanos);
        return nanos[writes / 2] / 1e6;
    }

    /// The writes a second.
    private static double throughput(Writer writer, int open, Duration time) throws Exception {
        long begun = System.nanoTime();
        Callable<Long> client = () -> {
            long done = 0;
            for (; System.nanoTime() - begun < time.toNanos(); done++) {
                write(writer);
            }
            return done;
        };
        long done = 0;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Long> each : threads.invokeAll(Collections.nCopies(open, client))) {
                done += each.get();
            }
        }
        return done * 1e9 / (System.nanoTime() - begun);
    }
}
