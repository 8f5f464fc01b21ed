package dev.hypha.alerts.internal.watch;

/// What is expected of a sample.
public record Range(double expected, double low, double high) {}
