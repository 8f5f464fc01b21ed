package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/// A sink that writes a record for each result to an existing topic. A result is the value of its record, or a whole
/// [KafkaRecord]. By default values are JSON, unless they are `String` or `byte[]`. A `BrokenRecord` is written as it
/// was read. Immutable.
///
/// With exactly once, consumers need `isolation.level=read_committed`. No transaction is open between publications.
public final class KafkaSink<T> implements TransactionalSink<T> {
    static final String MARKERS = "hypha-stream-markers";

    private static final String TIMEOUT = "transaction.timeout.ms";
    private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(30);

    private final Topic topic;
    private final Topic markers;
    private final Optional<KeyField> key;
    private final Formats formats;
    private final TransactionTimeouts timeouts;

    private KafkaSink(Topic topic, Topic markers, Optional<KeyField> key, Formats formats) {
        this(topic, markers, key, formats, USUAL_TIMEOUT);
    }

    private KafkaSink(Topic topic, Topic markers, Optional<KeyField> key, Formats formats, Duration timeout) {
        if (topic.name().equals(markers.name())) {
            throw new IllegalArgumentException(
                    "results and markers need different topics, both were '" + topic.name() + "'");
        }
        this.topic = topic;
        this.markers = markers;
        this.key = key;
        this.formats = formats;
        this.timeouts = new TransactionTimeouts(timeout);
    }

    /// Writes records that have no keys, unless the results are [KafkaRecord]s.
    public static <T> KafkaSink<T> into(KafkaCluster cluster, String topic) {
        return new KafkaSink<>(new Topic(cluster, topic), new Topic(cluster, MARKERS), Optional.empty(), Formats.PLAIN);
    }

    /// Takes the key of each record from a field of the result: a text as it is, and any other value as JSON. An
    /// empty `Optional` gives no key.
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

    /// For tests: another default of the timeout. The property would also keep it from growing.
    KafkaSink<T> usualTimeout(Duration timeout) {
        return new KafkaSink<>(topic, markers, key, formats, timeout);
    }

    @Override
    public void check(DataType<T> type) {
        topic.cluster().check();
        var _ = RecordEncoder.of(topic.name(), type, formats, key);
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        return opening(() -> writer(context, Map.of()));
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        Optional<Duration> longer = timeouts.longer(context.lane());
        if (longer.isPresent()) {
            try {
                return openTransactions(context, longer.get());
            } catch (StreamException e) {
                timeouts.reset(context.lane()); // the brokers may not allow so much; any other refusal comes again
            }
        }
        return openTransactions(context, timeouts.usual());
    }

    private TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context, Duration timeout)
            throws IOException {
        String id = "hypha." + context.lane();
        return opening(() -> LaneTransactions.open(
                writer(context, Map.of("transactional.id", id, TIMEOUT, millis(timeout))),
                new Marker(markers, context.lane()),
                id,
                timeouts));
    }

    private static String millis(Duration time) {
        return Long.toString(time.toMillis());
    }

    @Override
    public Optional<Duration> transactionTimeout() {
        return Optional.of(Duration.ofMillis(Long.parseLong(topic.cluster().plain(TIMEOUT, millis(timeouts.usual())))));
    }

    private TopicWriter<T> writer(Sink.Context<T> context, Map<String, String> properties)
            throws IOException, InterruptedException {
        return TopicWriter.open(topic, RecordEncoder.of(topic.name(), context.type(), formats, key), properties);
    }

    private interface Opening<W> {
        W open() throws IOException, InterruptedException;
    }

    /// All its clients are new, so their refusal ends the job.
    private <W> W opening(Opening<W> opening) throws IOException {
        IOException failure;
        try {
            return opening.open();
        } catch (IOException e) {
            failure = e;
        } catch (KafkaException e) {
            failure = KafkaFailures.passing(topic, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the worker has stopped", e);
        }
        if (failure instanceof RefusedClientException refused) {
            throw refused.fatal();
        }
        throw failure;
    }
}
