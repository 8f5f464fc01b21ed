package com.example;

import dev.hypha.annotations.DistributedFunction;
import org.apache.commons.text.similarity.LevenshteinDistance;

/// A function that needs a library which nodes do not have.
public final class Spelling {
    private Spelling() {}

    /// The number of edits that turn one word into the other.
    @DistributedFunction(idempotent = true)
    public static int distance(String from, String to) {
        return LevenshteinDistance.getDefaultInstance().apply(from, to);
    }
}
