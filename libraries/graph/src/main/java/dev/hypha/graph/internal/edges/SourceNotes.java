package dev.hypha.graph.internal.edges;

import java.util.List;

/// Takes what a source has to say about its one scan. The consumers of a [GraphCopy] are such.
interface SourceNotes {
    void note(String note);

    /// Passes notes to a consumer of edges, if it takes any.
    static void pass(List<String> notes, Object consumer) {
        if (consumer instanceof SourceNotes taker) {
            notes.forEach(taker::note);
        }
    }
}
