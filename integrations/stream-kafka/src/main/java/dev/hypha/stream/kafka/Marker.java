package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/// The number that a lane has published last, as a record in partition 0 of a compacted topic. The offset of a consumer
/// group could be part of a transaction too, but it expires.
record Marker(Topic topic, String lane) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int IDLE_POLLS_MAX = 150;

    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");

    /// Small segments are compacted soon, so there is little to read.
    private static final Map<String, String> SMALL_SEGMENTS = Map.of("segment.bytes", String.valueOf(4 << 20));

    /// A header such as `0=15,3=7`. Its name ends with the version of that form.
    private static final String OFFSETS = "hypha.offsets.1";

    private static final Pattern OFFSET = Pattern.compile("(\\d{1,9})=(\\d{1,18})");

    /// What a marker says.
    ///
    /// @param offsets the last committed result in each partition where its transaction may hang; empty if
    ///     the marker is that of an earlier release
    record Content(long number, Optional<Map<Integer, Long>> offsets) {}

    ProducerRecord<byte[], byte[]> record(long number, Map<Integer, Long> offsets) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic.name(), 0, lane.getBytes(UTF_8), Long.toString(number).getBytes(UTF_8));
        record.headers()
                .add(
                        OFFSETS,
                        new TreeMap<>(offsets)
                                .entrySet().stream()
                                        .map(each -> each.getKey() + "=" + each.getValue())
                                        .collect(Collectors.joining(","))
                                        .getBytes(UTF_8));
        return record;
    }

    /// The committed marker; its number is 0 if there is none.
    Content read() throws IOException, InterruptedException {
        try (TopicAdmin admin = new TopicAdmin(topic)) {
            admin.createIfMissing(COMPACT, SMALL_SEGMENTS);
            String policy = admin.settings().getOrDefault("cleanup.policy", "");
            if (policy.contains("delete")) {
                throw KafkaFailures.fatal(
                        topic + " has cleanup.policy=" + policy + ", so its markers would expire; set it to compact");
            }
            // The end that a consumer knows lies before the first open transaction, and the marker may lie behind it.
            return readUpTo(Objects.requireNonNull(
                    admin.offsets(IntStream.of(0), OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED)
                            .get(0)));
        }
    }

    private Content readUpTo(long end) throws IOException {
        TopicPartition partition = topic.partition(0);
        byte[] key = lane.getBytes(UTF_8);
        ConsumerRecord<byte[], byte[]> last = null;
        // The interceptors of a sink are those of producers.
        try (KafkaConsumer<byte[], byte[]> consumer =
                topic.cluster().property("interceptor.classes", "").consumer()) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            int idle = 0;
            while (consumer.position(partition) < end) {
                long before = consumer.position(partition);
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    last = Arrays.equals(key, record.key()) ? record : last;
                }
                idle = consumer.position(partition) == before ? idle + 1 : 0;
                if (idle == IDLE_POLLS_MAX) {
                    throw new IOException(topic + " does not answer, or has an open transaction;"
                            + " if that lasts, look for it with kafka-transactions.sh find-hanging");
                }
            }
        }
        return last == null || last.value() == null ? new Content(0, Optional.of(Map.of())) : content(last);
    }

    Content content(ConsumerRecord<byte[], byte[]> record) {
        return new Content(
                number(new String(record.value(), UTF_8)),
                Optional.ofNullable(record.headers().lastHeader(OFFSETS))
                        .map(Header::value)
                        .map(bytes -> OFFSET.matcher(new String(bytes, UTF_8))
                                .results()
                                .collect(Collectors.toMap(
                                        each -> Integer.valueOf(each.group(1)),
                                        each -> Long.valueOf(each.group(2)),
                                        Math::max))));
    }

    private long number(String text) {
        if (!text.matches("\\d{1,18}")) {
            throw KafkaFailures.fatal(
                    "the marker '" + lane + "' in " + topic + " is not a number; write its last valid value again");
        }
        return Long.parseLong(text);
    }
}
