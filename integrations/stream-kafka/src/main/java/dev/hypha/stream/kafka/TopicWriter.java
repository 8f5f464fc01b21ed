package dev.hypha.stream.kafka;

import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/// Sends results, and waits until all replicas that are in sync have them.
///
/// @param offsets the offset of the last result in each partition
record TopicWriter<T>(
        Topic topic, KafkaProducer<byte[], byte[]> producer, RecordEncoder<T> encoder, Map<Integer, Long> offsets)
        implements Sink.Writer<T> {
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(2);

    /// The first record that has failed. In a transaction, the following ones fail with the same exception.
    private record Rejection(long place, Exception failure) {}

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback receives the failure
    public void write(Iterable<T> results) throws IOException {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        Map<Long, String> refused = new HashMap<>();
        AtomicReference<@Nullable Rejection> rejection = new AtomicReference<>();
        try {
            long position = 0;
            for (Iterator<T> rest = results.iterator(); rest.hasNext() && failure.get() == null; position++) {
                T result = rest.next();
                ProducerRecord<byte[], byte[]> record;
                try {
                    record = encoder.encode(result);
                } catch (IllegalArgumentException e) {
                    refused.put(position, e.getMessage() + "; correct the sink's format");
                    continue;
                }
                // The call is repeated after a refusal, so the rest is only checked.
                if (refused.isEmpty()) {
                    long place = position;
                    producer.send(record, (written, failed) -> {
                        if (failed == null) {
                            offsets.put(written.partition(), written.offset());
                        } else {
                            rejection.compareAndSet(null, new Rejection(place, failed));
                        }
                        failure.compareAndSet(null, failed);
                    });
                }
            }
        } catch (KafkaException e) {
            failure.compareAndSet(null, e);
        }
        try {
            producer.flush();
        } catch (KafkaException e) {
            failure.compareAndSet(null, e);
        }
        Exception failed = failure.get();
        if (rejection.get() instanceof Rejection(long place, RecordTooLargeException tooLarge)) {
            refused.put(
                    place,
                    tooLarge.getMessage() + " Raise the property max.request.size and the topic's max.message.bytes");
            throw new RefusedResultsException(refused);
        } else if (failed != null) {
            throw KafkaFailures.passing(topic, failed);
        } else if (!refused.isEmpty()) {
            throw new RefusedResultsException(refused);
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
