package dev.hypha.stream.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a writer knows of its topic. Used by one thread at a time.
final class SinkTopic implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SinkTopic.class);
    private static final long EXISTS_FOR_NANOS = Duration.ofMillis(250).toNanos();
    private static final long LIMITS_FOR_NANOS = Duration.ofSeconds(5).toNanos();

    private final Topic topic;
    private final TopicAdmin admin;
    private Uuid id;
    private long seenNanos;
    private TopicLimits limits;
    private long limitsNanos;

    private SinkTopic(Topic topic, TopicAdmin admin) throws IOException, InterruptedException {
        this.topic = topic;
        this.admin = admin;
        id = admin.describe().topicId();
        seenNanos = System.nanoTime();
        limits = TopicLimits.of(topic.cluster(), admin.settingsIfKnown());
        limitsNanos = System.nanoTime();
    }

    /// @throws IOException also if the topic is missing
    static SinkTopic open(Topic topic) throws IOException, InterruptedException {
        TopicAdmin admin = new TopicAdmin(topic);
        try {
            return new SinkTopic(topic, admin);
        } catch (IOException | InterruptedException | RuntimeException e) {
            admin.close();
            throw e;
        }
    }

    /// Precedes each write, because a producer asks the brokers to create a topic that is missing.
    void checkExists() throws IOException, InterruptedException {
        if (System.nanoTime() - seenNanos < EXISTS_FOR_NANOS) {
            return;
        }
        Uuid now = admin.describe().topicId();
        if (!now.equals(id)) {
            LOG.warn(
                    "{} was deleted and created again, perhaps by the sink's producer with the brokers' defaults; check its settings",
                    topic);
        }
        id = now;
        seenNanos = System.nanoTime();
    }

    TopicLimits limits() {
        return limits;
    }

    /// The reason and the remedy, if the topic cannot take a record.
    Optional<String> refusalOf(ProducerRecord<byte[], byte[]> record, long nowMillis) throws InterruptedException {
        Optional<String> refusal = limits.refusalOf(record, nowMillis);
        if (refusal.isEmpty() || System.nanoTime() - limitsNanos < LIMITS_FOR_NANOS) {
            return refusal;
        }
        limits = TopicLimits.of(topic.cluster(), admin.settingsIfKnown()); // an operator may have raised them
        limitsNanos = System.nanoTime();
        return limits.refusalOf(record, System.currentTimeMillis());
    }

    @Override
    public void close() {
        admin.close();
    }
}
