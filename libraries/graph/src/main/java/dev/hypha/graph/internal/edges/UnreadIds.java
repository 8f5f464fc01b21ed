package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.TextIdSource;
import dev.hypha.graph.VertexIds;
import dev.hypha.spi.StableHash;

/// Stands for text ids where the graph is not read, so that a program can be checked and asked for its kind. The number
/// of a text is its hash, so checkpoints tell programs with other texts apart.
public final class UnreadIds implements VertexIds {
    public static final VertexIds TEXTS = new UnreadIds();

    private UnreadIds() {}

    public static VertexIds of(GraphSource source) {
        return hasTextIds(source) ? TEXTS : NUMBERS;
    }

    public static boolean hasTextIds(GraphSource source) {
        return source instanceof TextIdSource || (source instanceof GraphCopy copy && copy.hasTextIds());
    }

    @Override
    public long numberOf(String id) {
        return StableHash.of(id);
    }

    @Override
    public Object idOf(long number) {
        return Long.toString(number);
    }
}
