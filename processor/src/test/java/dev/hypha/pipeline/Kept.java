package dev.hypha.pipeline;

/// Stands for the record of the module `blobs`, which is built with this processor.
@SuppressWarnings("UnusedTypeParameter") // the processor checks its argument
public record Kept<T>(String key) {}
