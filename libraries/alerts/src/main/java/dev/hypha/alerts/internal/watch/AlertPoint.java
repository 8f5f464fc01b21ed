package dev.hypha.alerts.internal.watch;

import java.time.Instant;

/// A sample with the range that was expected, for the plot of an alert.
public record AlertPoint(Instant at, double value, double low, double high) {}
