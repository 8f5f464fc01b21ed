package dev.hypha.stream.kafka;

import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// Sends results, and waits until all replicas that are in sync have them.
record TopicWriter<T>(
        Topic topic, KafkaProducer<byte[], byte[]> producer, RecordValues<T> values, Optional<KeyField> key)
        implements Sink.Writer<T> {
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(2);

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback receives the failure
    public void write(Iterable<T> results) throws IOException {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        try {
            for (Iterator<T> rest = results.iterator(); rest.hasNext() && failure.get() == null; ) {
                byte[] value = values.write(rest.next());
                producer.send(
                        new ProducerRecord<>(
                                topic.name(), key.map(field -> field.of(value)).orElse(null), value),
                        (_, failed) -> failure.compareAndSet(null, failed));
            }
            producer.flush();
        } catch (KafkaException e) {
            failure.compareAndSet(null, e);
        }
        Exception failed = failure.get();
        if (failed != null) {
            throw KafkaFailures.passing(topic, failed);
        }
    }

    /// Also aborts an open transaction, for which the producer needs a thread that is not interrupted.
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            producer.close(CLOSE_PATIENCE);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
