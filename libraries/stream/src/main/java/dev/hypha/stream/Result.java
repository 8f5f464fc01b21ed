package dev.hypha.stream;

/// The aggregate of the events of one key in one window.
public record Result<K, W, V>(K key, W window, V value) {}
