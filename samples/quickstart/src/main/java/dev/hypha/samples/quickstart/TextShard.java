package dev.hypha.samples.quickstart;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;

/// Names the text of one call. Whoever counts it reads it, so that reading is shared out too.
///
/// @param number from 0
/// @param ranges its parts
public record TextShard(int number, List<FileRange> ranges) {
    long bytes() {
        return ranges.stream().mapToLong(each -> each.to() - each.from()).sum();
    }

    /// Reads the text in blocks of whole words.
    void read(Consumer<String> blocks) {
        ranges.forEach(each -> each.read(blocks));
    }

    String text() {
        StringJoiner all = new StringJoiner("\n");
        read(all::add);
        return all.toString();
    }
}
