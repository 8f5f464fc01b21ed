package dev.hypha.bench.network;

/// Calls of [Sleeping#hold] that each take some milliseconds.
record Batch(int calls, int millis) {
    /// Its time on processors that never wait for a call.
    double seconds(int processors) {
        return Math.ceilDiv(calls, processors) * (millis / 1e3);
    }
}
