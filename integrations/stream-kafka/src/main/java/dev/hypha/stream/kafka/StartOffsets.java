package dev.hypha.stream.kafka;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;

/// Where a job without a checkpoint begins.
@FunctionalInterface
interface StartOffsets {
    StartOffsets EARLIEST = (admin, partitions) -> find(admin, partitions, OffsetSpec.earliest());
    StartOffsets LATEST = (admin, partitions) -> find(admin, partitions, OffsetSpec.latest());

    /// The first offset to read in each partition of a topic.
    Map<Integer, Long> of(TopicAdmin admin, int partitions) throws IOException, InterruptedException;

    private static Map<Integer, Long> find(TopicAdmin admin, int partitions, OffsetSpec which)
            throws IOException, InterruptedException {
        return admin.offsets(IntStream.range(0, partitions), which, IsolationLevel.READ_COMMITTED);
    }

    static StartOffsets at(Instant time) {
        long millis = Math.max(0, time.toEpochMilli());
        return (admin, partitions) -> {
            Map<Integer, Long> offsets = LATEST.of(admin, partitions); // first, so that no record falls in between
            find(admin, partitions, OffsetSpec.forTimestamp(millis)).forEach((partition, offset) -> {
                if (offset >= 0) {
                    offsets.put(partition, offset);
                }
            });
            return offsets;
        };
    }

    static StartOffsets ofGroup(Topic topic, String group) {
        return (admin, partitions) -> {
            Map<Integer, Long> committed = admin.offsetsOf(group);
            if (committed.isEmpty()) {
                throw KafkaFailures.fatal("the consumer group '" + group + "' has no offsets in " + topic
                        + "; correct its name, or choose another start");
            }
            Map<Integer, Long> offsets = EARLIEST.of(admin, partitions);
            offsets.replaceAll(committed::getOrDefault);
            return offsets;
        };
    }
}
