package dev.hypha.stream.kafka;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// What a topic and its producer are certain to refuse. The brokers decide on records that are close to a limit.
///
/// @param bytesMax of a key and a value together
/// @param batchBytesMax of a batch as it is sent
/// @param beforeMillis how far a timestamp may lie in the past
record TopicLimits(long bytesMax, long batchBytesMax, boolean needsKeys, long beforeMillis, long afterMillis) {
    static final String FOR_SIZE = "raise the property max.request.size and the topic's max.message.bytes";
    static final String FOR_TIMESTAMP =
            "raise the topic's message.timestamp.before.max.ms or message.timestamp.after.max.ms";

    private static final long BROKERS_DEFAULT_BYTES = 1 << 20;

    /// More than a batch, a record or a header takes beside its contents.
    private static final long OVERHEAD_BYTES = 128;

    /// The brokers judge timestamps by their own clocks.
    private static final long CLOCK_MARGIN_MILLIS = Duration.ofMinutes(10).toMillis();

    /// @param settings those of the topic; empty if the job may not read them
    static TopicLimits of(KafkaCluster cluster, Map<String, String> settings) {
        long ofClient = Long.parseLong(cluster.plain("max.request.size", "1048576"));
        boolean isCompressed = !cluster.plain("compression.type", "none").equals("none");
        boolean keepsTimes = "CreateTime".equals(settings.get("message.timestamp.type"));
        long ofTopic = limit(settings, "max.message.bytes");
        return new TopicLimits(
                isCompressed ? ofClient : Math.min(ofClient, ofTopic),
                ofTopic == Long.MAX_VALUE ? BROKERS_DEFAULT_BYTES : ofTopic,
                settings.getOrDefault("cleanup.policy", "").contains("compact"),
                keepsTimes ? limit(settings, "message.timestamp.before.max.ms") : Long.MAX_VALUE,
                keepsTimes ? limit(settings, "message.timestamp.after.max.ms") : Long.MAX_VALUE);
    }

    private static long limit(Map<String, String> settings, String name) {
        String text = settings.getOrDefault(name, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : Long.MAX_VALUE;
    }

    /// The reason and the remedy, if the record cannot be written.
    Optional<String> refusalOf(ProducerRecord<byte[], byte[]> record, long nowMillis) {
        long bytes = length(record.key()) + length(record.value());
        if (bytes > bytesMax) {
            return Optional.of("it has " + bytes + " bytes, and may have " + bytesMax + "; " + FOR_SIZE);
        } else if (needsKeys && record.key() == null) {
            return Optional.of("it has no key, and the topic is compacted; give it a key");
        } else if (record.timestamp() == null) {
            return Optional.empty();
        }
        long ahead = record.timestamp() - nowMillis;
        return Math.abs(ahead) - CLOCK_MARGIN_MILLIS > (ahead > 0 ? afterMillis : beforeMillis)
                ? Optional.of("its timestamp " + Instant.ofEpochMilli(record.timestamp()) + " is too far in the "
                        + (ahead > 0 ? "future" : "past") + " for the topic; " + FOR_TIMESTAMP)
                : Optional.empty();
    }

    /// Whether a record must have a batch of its own. The client splits a batch that is too large, but may join the
    /// same records again until its time is over.
    boolean mayFillBatch(ProducerRecord<byte[], byte[]> record) {
        long bytes = OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (Header each : record.headers()) {
            bytes += OVERHEAD_BYTES + each.key().length() + length(each.value());
        }
        return bytes > batchBytesMax - OVERHEAD_BYTES;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
