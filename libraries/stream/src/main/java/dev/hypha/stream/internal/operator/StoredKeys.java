package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.ByteReader;

/// The keys of a worker's state: the step's id, a section, the section's own bytes, and the partition.
final class StoredKeys {
    private StoredKeys() {}

    /// Where the value of an event's key is stored.
    static byte[] ofValue(StepContext context, byte[] key) {
        return context.key('v').block(key).octet(Partitions.of(key)).take();
    }

    static ByteReader afterSection(byte[] stored) {
        ByteReader in = new ByteReader(stored);
        in.fixed();
        in.octet();
        return in;
    }
}
