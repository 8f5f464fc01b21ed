package dev.hypha.stream;

/// The number of events of one key in one window.
public record Count<K, W>(K key, W window, long count) {}
