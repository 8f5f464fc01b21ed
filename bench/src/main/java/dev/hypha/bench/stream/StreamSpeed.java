package dev.hypha.bench.stream;

import dev.hypha.bench.StreamsPlugin;
import dev.hypha.bench.support.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/// Measures what exactly once, a frequent key and RocksDB cost, as ratios to a plain run of the same count. The
/// variants take turns, so that changes in the machine's speed affect all of them.
public final class StreamSpeed {
    private static final long EVENTS = Long.getLong("hypha.bench.events", Size.of(1_000_000_000, 100_000));
    private static final int TURNS = Integer.getInteger("hypha.bench.turns", Size.of(7, 1));
    private static final int KEYS = 10_000;

    private record Variant(String name, String checkpoint, int hotPercent, List<Double> speeds) {
        Variant(String name, String checkpoint, int hotPercent) {
            this(name, checkpoint, hotPercent, new ArrayList<>());
        }

        /// Without a branch, which the frequent key would make the processor mispredict.
        int key(long number) {
            long mixed = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
            mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
            return (int) ((mixed >>> 33) % KEYS & ~((((mixed >>> 8) & 0xFFFFFF) % 100 - hotPercent) >> 63));
        }

        double run(long events) throws IOException, InterruptedException {
            LongAdder counted = new LongAdder();
            long begun = System.nanoTime();
            new StreamsPlugin()
                    .run(
                            events,
                            1000,
                            number -> number / 1000,
                            this::key,
                            () -> {},
                            result -> counted.add(result[2]),
                            2,
                            checkpoint);
            if (counted.sum() != events) {
                throw new IllegalStateException(name + " has counted " + counted + " of " + events + " events");
            }
            return 1e3 * (double) events / (double) (System.nanoTime() - begun);
        }
    }

    private StreamSpeed() {}

    /// Prints a line for each variant.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Variant> variants = List.of(
                new Variant("no checkpoints", "none", 0),
                new Variant("exactly once", "heap", 0),
                new Variant("90 % have one key", "none", 90),
                new Variant("exactly once on RocksDB", "rocksdb", 0));
        for (Variant variant : variants) {
            variant.run(EVENTS / 4);
        }
        for (int turn = 1; turn <= TURNS; turn++) {
            System.out.println("turn " + turn + " of " + TURNS);
            for (Variant variant : variants) {
                variant.speeds.add(variant.run(EVENTS));
            }
        }
        for (Variant variant : variants) {
            double[] ratios = IntStream.range(0, TURNS)
                    .mapToDouble(turn -> variant.speeds.get(turn)
                            / variants.getFirst().speeds.get(turn))
                    .sorted()
                    .toArray();
            System.out.printf(
                    Locale.ROOT,
                    "%-26s %6.1f M events/s   ratio %.3f (%.2f to %.2f)%n",
                    variant.name,
                    variant.speeds.stream().sorted().toList().get(TURNS / 2),
                    ratios[TURNS / 2],
                    ratios[0],
                    ratios[TURNS - 1]);
        }
    }
}
