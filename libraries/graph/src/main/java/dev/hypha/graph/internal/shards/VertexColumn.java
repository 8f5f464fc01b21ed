package dev.hypha.graph.internal.shards;

import dev.hypha.graph.internal.edges.Rows;
import org.jspecify.annotations.Nullable;

/// Assigns each vertex its place in the column of sent values. Rows refer to these places (see [Rows#places]).
final class VertexColumn {
    private final int @Nullable [] places;
    private final int[][] exports;
    private final int[][] mirrors;

    VertexColumn(Rows rows, int workers) {
        places = rows.places();
        exports = new int[workers][0];
        mirrors = new int[workers][0];
    }

    /// The place of each vertex, or null if it is the vertex's number.
    int @Nullable [] places() {
        return places;
    }

    /// Sets the vertices that are exchanged with a worker: this worker's vertices with mirrors there, and the
    /// mirrors of that worker's vertices.
    void setExchanged(int worker, int[] exported, int[] mirrored) {
        exports[worker] = placesOf(exported);
        mirrors[worker] = placesOf(mirrored);
    }

    private int[] placesOf(int[] vertices) {
        if (places == null) {
            return vertices;
        }
        int[] found = new int[vertices.length];
        for (int i = 0; i < found.length; i++) {
            found[i] = places[vertices[i]];
        }
        return found;
    }

    /// The places of vertices that have mirrors at a worker.
    int[] exports(int worker) {
        return exports[worker];
    }

    /// The places of mirrors of a worker's vertices.
    int[] mirrors(int worker) {
        return mirrors[worker];
    }
}
