package dev.hypha.bench.graphs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// A directed graph in arrays, without loops and repeated edges. Vertices are numbered from 0 in the order of their
/// ids.
final class ArrayGraph {
    /// For each vertex, its neighbours in ascending order.
    static final class Rows {
        final int[] offsets;
        final int[] targets;

        private Rows(int[] offsets, int[] targets) {
            this.offsets = offsets;
            this.targets = targets;
        }

        int degree(int vertex) {
            return offsets[vertex + 1] - offsets[vertex];
        }

        /// The same edges in the other direction. This also sorts each row, and brings repeated edges together.
        Rows reversed() {
            int[] starts = new int[offsets.length];
            for (int edge = 0; edge < offsets[offsets.length - 1]; edge++) {
                starts[targets[edge] + 1]++;
            }
            addUp(starts);
            int[] next = starts.clone();
            int[] sources = new int[starts[starts.length - 1]];
            for (int vertex = 0; vertex + 1 < offsets.length; vertex++) {
                for (int edge = offsets[vertex]; edge < offsets[vertex + 1]; edge++) {
                    sources[next[targets[edge]]++] = vertex;
                }
            }
            return new Rows(starts, sources);
        }

        private Rows withoutRepeats() {
            int kept = 0;
            for (int vertex = 0, edge = 0; vertex + 1 < offsets.length; vertex++) {
                for (int last = -1; edge < offsets[vertex + 1]; last = targets[edge++]) {
                    if (targets[edge] != last && targets[edge] != vertex) {
                        targets[kept++] = targets[edge];
                    }
                }
                offsets[vertex + 1] = kept;
            }
            return this;
        }
    }

    final int vertices;
    final long[] ids;
    final Rows in;
    private @Nullable Rows out;

    /// @param ends the ids of the two ends of each edge
    private ArrayGraph(int[] ends, int count) {
        int[] numbers = new int[Arrays.stream(ends, 0, count).max().orElse(0) + 1];
        for (int end = 0; end < count; end++) {
            numbers[ends[end]] = 1;
        }
        ids = IntStream.range(0, numbers.length)
                .filter(id -> numbers[id] == 1)
                .asLongStream()
                .toArray();
        vertices = ids.length;
        for (int vertex = 0; vertex < vertices; vertex++) {
            numbers[(int) ids[vertex]] = vertex;
        }
        int[] offsets = new int[vertices + 1];
        for (int end = 0; end < count; end += 2) {
            offsets[numbers[ends[end]] + 1]++;
        }
        addUp(offsets);
        int[] next = offsets.clone();
        int[] targets = new int[count / 2];
        for (int end = 0; end < count; end += 2) {
            targets[next[numbers[ends[end]]]++] = numbers[ends[end + 1]];
        }
        in = new Rows(offsets, targets).reversed().withoutRepeats();
    }

    /// Reads a file that has two small ids in each line and nothing else, packed with gzip or not. It checks nothing.
    static ArrayGraph read(Path file) throws IOException {
        int[] ends = new int[1 << 16];
        int count = 0;
        try (InputStream plain = Files.newInputStream(file);
                InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(plain) : plain) {
            byte[] bytes = new byte[1 << 16];
            int id = -1;
            for (int length = in.read(bytes); length > 0; length = in.read(bytes)) {
                ends = count + length > ends.length ? Arrays.copyOf(ends, 2 * ends.length) : ends;
                for (int at = 0; at < length; at++) {
                    if (bytes[at] >= '0') {
                        id = 10 * Math.max(id, 0) + bytes[at] - '0';
                    } else if (id >= 0) {
                        ends[count++] = id;
                        id = -1;
                    }
                }
            }
        }
        return new ArrayGraph(ends, count);
    }

    private static void addUp(int[] counts) {
        for (int at = 1; at < counts.length; at++) {
            counts[at] += counts[at - 1];
        }
    }

    Rows out() {
        if (out == null) {
            out = in.reversed();
        }
        return out;
    }

    int edges() {
        return in.offsets[vertices];
    }

    /// A weight from 1 to 100 for each edge of [#out].
    double[] weights() {
        return new Random(1).ints(edges(), 1, 101).asDoubleStream().toArray();
    }
}
