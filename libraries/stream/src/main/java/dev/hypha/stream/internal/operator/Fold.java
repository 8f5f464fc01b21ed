package dev.hypha.stream.internal.operator;

import java.util.Locale;

/// A built-in aggregate of numbers.
public enum Fold {
    COUNT,
    SUM,
    MIN,
    MAX,
    AVERAGE;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
