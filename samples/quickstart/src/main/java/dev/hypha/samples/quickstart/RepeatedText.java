package dev.hypha.samples.quickstart;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.samples.quickstart.ShardCounter.ShardCount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A batch of a chosen duration. A fast machine counts all of the JDK's sources before another JVM has started, so
/// this batch counts its text several times.
///
/// @param shards the text of each call
/// @param times how often a call counts its text
record RepeatedText(List<TextShard> shards, int times) {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /// Far more than three workers can compute at once, so that most calls wait.
    private static final int SHARDS = Math.max(200, 24 * PROCESSORS);

    /// The text of all calls is in memory at once.
    private static final int BYTES_MAX = 4_000_000;

    private static final int SHARD_BYTES_MIN = 100;
    private static final int PROBES = 4;
    private static final double PROBE_SECONDS_MIN = 0.1;

    /// The beginning of a text, to be counted once.
    static RepeatedText beginningOf(Corpus corpus) {

        int shardBytes = Math.max(SHARD_BYTES_MIN, (int) Math.min(corpus.bytes(), BYTES_MAX) / SHARDS);

        return new RepeatedText(corpus.firstShards(shardBytes, SHARDS), 1);
    }

    /// Measures the present workers on a few shards, and repeats the text so that it keeps them busy for some time.
    /// The fastest probe counts, because a new JVM is slow at first.
    RepeatedText lasting(double seconds, DistributedRuntime runtime) throws InterruptedException {
        List<TextShard> few = shards.subList(0, Math.min(shards.size(), 2 * PROCESSORS));
        double shardsPerSecond = 0;
        int repeats = 1;
        int probes = 0;
        while (probes < PROBES) {
            long begun = System.nanoTime();
            for (JoinHandle<ShardCount> each : new RepeatedText(few, repeats).spawn(runtime)) {
                var _ = each.join();
            }
            double took = Quickstart.secondsSince(begun);
            double speed = few.size() * (repeats / took);
            // While the speed still leaps, the time went into something else than counting.
            if (took < PROBE_SECONDS_MIN || speed > 1.5 * shardsPerSecond) {
                repeats *= 2;
            } else {
                probes++;
            }
            shardsPerSecond = Math.max(shardsPerSecond, speed);
        }
        return new RepeatedText(shards, (int) Math.ceil(seconds * shardsPerSecond / shards.size()));
    }

    /// Spawns all calls at once.
    List<JoinHandle<ShardCount>> spawn(DistributedRuntime runtime) {
        List<JoinHandle<ShardCount>> calls = new ArrayList<>();
        for (int number = 0; number < shards.size(); number++) {
            calls.add(spawn(number, runtime));
        }
        return calls;
    }

    /// Spawns one call. After the last shard, the text begins again.
    JoinHandle<ShardCount> spawn(int number, DistributedRuntime runtime) {
        return runtime.spawn(
                ShardCounterCalls.countRepeatedly(number, shard(number).text(), times));
    }

    /// The text that so many calls count.
    RepeatedText extendedTo(int calls) {
        return new RepeatedText(IntStream.range(0, calls).mapToObj(this::shard).toList(), times);
    }

    private TextShard shard(int number) {
        return shards.get(number % shards.size());
    }

    /// The right result: this thread counts once, and multiplies.
    Map<String, Long> countAlone() {
        Map<String, Long> words = new HashMap<>();
        for (TextShard shard : shards) {
            ShardCounter.words(shard.text()).forEach((word, count) -> words.merge(word, count * times, Long::sum));
        }
        return words;
    }

    long bytes() {
        return shards.stream().mapToLong(TextShard::bytes).sum();
    }
}
