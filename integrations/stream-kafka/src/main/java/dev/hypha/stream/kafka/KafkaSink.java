package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;

/// A sink that writes a record for each result to an existing topic. A result is the value of its record, or a whole
/// [KafkaRecord]. By default values are JSON, unless they are `String` or `byte[]`. Immutable.
///
/// With exactly once, consumers need `isolation.level=read_committed`. No transaction is open between publications.
public final class KafkaSink<T> implements TransactionalSink<T> {
    static final String MARKERS = "hypha-stream-markers";

    private final Topic topic;
    private final Topic markers;
    private final Optional<KeyField> key;
    private final Formats formats;

    private KafkaSink(Topic topic, Topic markers, Optional<KeyField> key, Formats formats) {
        if (topic.name().equals(markers.name())) {
            throw new IllegalArgumentException(
                    "results and markers need different topics, both were '" + topic.name() + "'");
        }
        this.topic = topic;
        this.markers = markers;
        this.key = key;
        this.formats = formats;
    }

    /// Writes records that have no keys, unless the results are [KafkaRecord]s.
    public static <T> KafkaSink<T> into(KafkaCluster cluster, String topic) {
        return new KafkaSink<>(new Topic(cluster, topic), new Topic(cluster, MARKERS), Optional.empty(), Formats.PLAIN);
    }

    /// Takes the key of each record from a field of the result: a text as it is, and any other value as JSON.
    public KafkaSink<T> keyedBy(String field) {
        return new KafkaSink<>(topic, markers, Optional.of(new KeyField(field)), formats);
    }

    /// Writes values in a format such as Avro.
    public KafkaSink<T> valueFormat(KafkaFormat format) {
        return new KafkaSink<>(topic, markers, key, new Formats(formats.keys(), format));
    }

    /// Writes the keys of [KafkaRecord]s in a format such as Avro.
    public KafkaSink<T> keyFormat(KafkaFormat format) {
        return new KafkaSink<>(topic, markers, key, new Formats(format, formats.values()));
    }

    /// Sets the compacted topic that records what is published; `hypha-stream-markers` by default. It is created if
    /// it is missing, and must stay the same when the job is resumed.
    public KafkaSink<T> markersIn(String markerTopic) {
        return new KafkaSink<>(topic, new Topic(topic.cluster(), markerTopic), key, formats);
    }

    @Override
    public void check(DataType<T> type) {
        topic.cluster().check();
        var _ = RecordEncoder.of(topic.name(), type, formats, key);
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        return writer(context, Map.of());
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        String id = "hypha." + context.lane();
        return LaneTransactions.open(
                writer(context, Map.of("transactional.id", id, "transaction.timeout.ms", "30000")),
                new Marker(markers, context.lane()),
                id);
    }

    private TopicWriter<T> writer(Sink.Context<T> context, Map<String, String> properties) throws IOException {
        RecordEncoder<T> encoder = RecordEncoder.of(topic.name(), context.type(), formats, key);
        try (TopicAdmin admin = new TopicAdmin(topic)) {
            admin.describe(); // a producer would create a topic whose name is mistyped
            return new TopicWriter<>(topic, topic.cluster().producer(properties), encoder, new ConcurrentHashMap<>());
        } catch (KafkaException e) {
            throw KafkaFailures.passing(topic, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the worker has stopped", e);
        }
    }
}
