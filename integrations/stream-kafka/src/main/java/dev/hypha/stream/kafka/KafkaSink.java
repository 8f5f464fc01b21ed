package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/// A sink that writes a record for each result to an existing topic. Values are JSON, unless the results are `String`
/// or `byte[]`. Immutable.
///
/// With exactly once, consumers need `isolation.level=read_committed`. No transaction is open between publications.
public final class KafkaSink<T> implements TransactionalSink<T> {
    static final String MARKERS = "hypha-stream-markers";

    private final Topic topic;
    private final Topic markers;
    private final Optional<KeyField> key;

    private KafkaSink(Topic topic, Topic markers, Optional<KeyField> key) {
        if (topic.name().equals(markers.name())) {
            throw new IllegalArgumentException(
                    "results and markers need different topics, both were '" + topic.name() + "'");
        }
        this.topic = topic;
        this.markers = markers;
        this.key = key;
    }

    /// Writes records without keys.
    public static <T> KafkaSink<T> into(KafkaCluster cluster, String topic) {
        return new KafkaSink<>(new Topic(cluster, topic), new Topic(cluster, MARKERS), Optional.empty());
    }

    /// Takes the key of each record from a field of the result: a text as it is, and any other value as JSON.
    public KafkaSink<T> keyedBy(String field) {
        return new KafkaSink<>(topic, markers, Optional.of(new KeyField(field)));
    }

    /// Sets the compacted topic that records what is published; `hypha-stream-markers` by default. It is created if
    /// it is missing, and must stay the same when the job is resumed.
    public KafkaSink<T> markersIn(String markerTopic) {
        return new KafkaSink<>(topic, new Topic(topic.cluster(), markerTopic), key);
    }

    @Override
    public void check(DataType<T> type) {
        topic.cluster().check();
        key.ifPresent(field -> field.check(type));
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        return writer(context, Map.of());
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        return LaneTransactions.open(
                writer(
                        context,
                        Map.of("transactional.id", "hypha." + context.lane(), "transaction.timeout.ms", "30000")),
                new Marker(markers, context.lane()));
    }

    private TopicWriter<T> writer(Sink.Context<T> context, Map<String, String> properties) throws IOException {
        try (TopicAdmin admin = new TopicAdmin(topic)) {
            admin.describe(); // a producer would create a topic whose name is mistyped
            return new TopicWriter<>(
                    topic, topic.cluster().producer(properties), new RecordValues<>(context.type()), key);
        } catch (KafkaException e) {
            throw KafkaFailures.passing(topic, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the worker has stopped", e);
        }
    }
}
