package dev.hypha.alerts.internal.watch;

import dev.hypha.console.spi.Finding;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/// What is measured of a cluster, and how far it must be from the expected value to be worth an alert.
public enum Metric {
    /// The mean run time of a function's successes on a node.
    DURATION("seconds", 6, Finding.Severity.SLOW),
    /// The share of a function's attempts that fail, on all nodes.
    FAILURES("share", 6, Finding.Severity.FAILING),
    /// How many attempts of a function end, on all nodes.
    CALLS("calls/s", 30, Finding.Severity.UNUSUAL),
    /// The calls that wait for a slot of a node.
    QUEUE("tasks", 12, Finding.Severity.SLOW),
    /// The calls of a node, as a multiple of the mean of the other nodes.
    LOAD("ratio", 12, Finding.Severity.UNUSUAL),
    /// The heap of a node after collection, as a share of its largest.
    HEAP("share", 12, Finding.Severity.UNUSUAL),
    /// The share of a node's processors that its process uses.
    PROCESSOR("share", 30, Finding.Severity.UNUSUAL);

    final String unit;
    final Finding.Severity severity;

    /// The fewest bad samples in a row that make a symptom.
    final int samples;

    Metric(String unit, int samples, Finding.Severity severity) {
        this.unit = unit;
        this.samples = samples;
        this.severity = severity;
    }

    /// The name in files and alerts.
    public String rule() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether its series belong to functions.
    public boolean hasFunction() {
        return this == DURATION || this == FAILURES || this == CALLS;
    }

    /// Whether its series belong to nodes.
    public boolean hasNode() {
        return this != FAILURES && this != CALLS;
    }

    /// How bad a value is: 1 is just worth an alert, and 0 is as expected.
    double badness(double actual, double expected) {
        return switch (this) {
            case DURATION -> actual / expected - 1;
            case FAILURES -> (actual - expected) / Math.max(0.01, 2 * expected);
            case CALLS ->
                actual > expected
                        ? (actual - expected) / Math.max(5, 3 * expected)
                        : (expected - actual) / Math.max(0.5, 0.6 * expected);
            case QUEUE -> (actual - expected) / Math.max(20, 2 * expected);
            case LOAD -> (actual - expected) / Math.max(1, expected);
            case HEAP -> (actual - expected) / 0.15;
            case PROCESSOR -> (actual - expected) / 0.5;
        };
    }

    /// The value as the detector gets it. Durations vary by factors; in picoseconds, their logarithms are positive.
    double scaled(double value) {
        return this == DURATION ? Math.log(value * 1e12) : value;
    }

    double unscaled(double scaled) {
        return this == DURATION ? Math.exp(scaled) / 1e12 : scaled;
    }

    String text(double value) {
        return switch (this) {
            case DURATION -> value < 1 ? number(value * 1000) + " ms" : number(value) + " s";
            case FAILURES, HEAP, PROCESSOR -> number(value * 100) + " %";
            case CALLS -> number(value) + " calls a second";
            case QUEUE -> Finding.text(Math.round(value), "task");
            case LOAD -> number(value) + " times the others' calls";
        };
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }

    /// The beginning of the sentence that ends with a value.
    String measure() {
        return switch (this) {
            case DURATION -> "Its calls take ";
            case FAILURES -> "The share of failed attempts is ";
            case CALLS -> "It has ";
            case QUEUE -> "The queue has ";
            case LOAD -> "It runs ";
            case HEAP -> "The share of the heap that stays after collection is ";
            case PROCESSOR -> "The share of the processors in use is ";
        };
    }

    /// @param function without its package
    /// @param where a node, or `several nodes`
    String title(String function, String where, boolean isAbove) {
        return switch (this) {
            case DURATION -> function + " is slow on " + where;
            case FAILURES -> function + " fails more often";
            case CALLS -> function + (isAbove ? " is called far more" : " is called far less");
            case QUEUE -> "Calls pile up on " + where;
            case LOAD -> "The load is skewed to " + where;
            case HEAP -> "Memory grows on " + where;
            case PROCESSOR -> "The processors are busy on " + where;
        };
    }
}
