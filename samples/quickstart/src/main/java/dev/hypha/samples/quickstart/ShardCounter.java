package dev.hypha.samples.quickstart;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.HashMap;
import java.util.Map;

/// Counts words. The function runs on the workers; the driver uses [#words] itself, to check their counts.
final class ShardCounter {
    private ShardCounter() {}

    /// The result of a shard.
    ///
    /// @param shard the shard's number
    /// @param node the worker that counted it
    /// @param attempt the number of the attempt; more than 1 if a worker was lost
    /// @param words the number of occurrences of each word
    public record ShardCount(int shard, String node, int attempt, Map<String, Long> words) {}

    /// Counts a shard. Idempotent: if a worker is lost, its shards are counted again on other workers.
    @DistributedFunction(idempotent = true)
    static ShardCount count(TextShard shard) {
        TaskContext task = TaskContext.current();
        return new ShardCount(shard.number(), task.node().name(), task.attempt(), words(shard));
    }

    /// Counts a shard as if its text were there several times, which makes a long job of a short text.
    @DistributedFunction(idempotent = true)
    static ShardCount countRepeatedly(int shard, String text, int times) {
        Map<String, Long> sum = new HashMap<>();
        for (int i = 0; i < times; i++) {
            words(text).forEach((word, count) -> sum.merge(word, count, Long::sum));
        }
        TaskContext task = TaskContext.current();
        return new ShardCount(shard, task.node().name(), task.attempt(), sum);
    }

    /// Counts the occurrences of each word in a text. A word is a sequence of at least two letters.
    static Map<String, Long> words(String text) {
        Map<String, Long> counts = new HashMap<>();
        addWords(text, counts);
        return counts;
    }

    /// Counts all files of a shard into one table, so that the driver has few to add up.
    static Map<String, Long> words(TextShard shard) {
        Map<String, Long> counts = new HashMap<>();
        shard.read(text -> addWords(text, counts));
        return counts;
    }

    private static void addWords(String text, Map<String, Long> counts) {
        int length = text.length();
        int at = 0;
        while (at < length) {
            while (at < length && !Character.isLetter(text.charAt(at))) {
                at++;
            }
            int start = at;
            while (at < length && Character.isLetter(text.charAt(at))) {
                at++;
            }
            if (at - start > 1) {
                counts.merge(text.substring(start, at), 1L, Long::sum);
            }
        }
    }
}
