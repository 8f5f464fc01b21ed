package dev.hypha.stream.kafka;

import dev.hypha.stream.spi.Source;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// What a checkpoint keeps of a topic. Both maps have offsets by partition.
///
/// @param topicId tells a topic from an earlier one with the same name
/// @param starts where the job began, in *all* partitions of that time. So a partition whose owner had not reached the
///     brokers yet is not taken for a new one
/// @param next the first record that was not emitted, in the partitions of the worker
record Position(Uuid topicId, Map<Integer, Long> starts, Map<Integer, Long> next) {
    /// The position before the brokers have first answered.
    static final Position UNKNOWN = new Position(Uuid.ZERO_UUID, Map.of(), Map.of());

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 1 + 2 * Long.BYTES + 2 * Integer.BYTES;
    private static final int ENTRY_BYTES = Integer.BYTES + Long.BYTES;

    /// Takes a worker's share from the stored positions of all workers.
    static Position restore(Source.Context<?> context) {
        Position known = UNKNOWN;
        Map<Integer, Long> next = new TreeMap<>();
        for (byte[] bytes : context.positions()) {
            Position each = read(bytes);
            known = known.isKnown() ? known : each;
            next.putAll(each.next);
        }
        next.keySet().removeIf(partition -> !context.owns(partition));
        return new Position(known.topicId, known.starts, next);
    }

    boolean isKnown() {
        return !starts.isEmpty();
    }

    long offset(int partition) {
        return next.getOrDefault(partition, starts.getOrDefault(partition, 0L));
    }

    byte[] bytes() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + ENTRY_BYTES * (starts.size() + next.size()))
                .put(VERSION)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits());
        for (Map<Integer, Long> offsets : List.of(starts, next)) {
            out.putInt(offsets.size());
            offsets.forEach((partition, offset) -> out.putInt(partition).putLong(offset));
        }
        return out.array();
    }

    static Position read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        require(bytes.length >= HEAD_BYTES && in.get() == VERSION);
        Position position = new Position(new Uuid(in.getLong(), in.getLong()), offsets(in), offsets(in));
        require(!in.hasRemaining());
        return position;
    }

    private static Map<Integer, Long> offsets(ByteBuffer in) {
        require(in.remaining() >= Integer.BYTES);
        int count = in.getInt();
        require(count >= 0 && count <= in.remaining() / ENTRY_BYTES);
        Map<Integer, Long> offsets = new TreeMap<>();
        for (int entry = 0; entry < count; entry++) {
            int partition = in.getInt();
            long offset = in.getLong();
            require(partition >= 0 && offset >= 0 && offsets.put(partition, offset) == null);
        }
        return offsets;
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw KafkaFailures.fatal(
                    "the checkpoint has Kafka offsets in an unknown format; use the release that wrote it");
        }
    }
}
