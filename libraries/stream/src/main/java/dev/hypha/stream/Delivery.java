package dev.hypha.stream;

import java.util.Locale;

/// How often a sink receives each result if workers are lost.
public enum Delivery {
    /// Results appear at once. Those since the last checkpoint appear again after a loss.
    AT_LEAST_ONCE,
    /// Results appear when their checkpoint is committed, and never again.
    EXACTLY_ONCE;

    /// The word in job files, such as `exactly-once`.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
