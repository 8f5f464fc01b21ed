package dev.hypha.stream.kafka;

import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/// Sends results, and waits until all replicas that are in sync have them. Used by one thread at a time.
final class TopicWriter<T> implements Sink.Writer<T> {
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(2);

    /// Kafka's default.
    private static final long BATCH_BYTES = 16_384;

    private final Topic topic;
    private final SinkTopic known;
    private final KafkaProducer<byte[], byte[]> producer;
    private final RecordEncoder<T> encoder;
    private final boolean isTransactional;
    private final Map<Integer, Long> offsets = new ConcurrentHashMap<>();
    private long openedNanos = System.nanoTime();
    private boolean wasUsed;

    /// A use of the producer.
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    private TopicWriter(Topic topic, SinkTopic known, RecordEncoder<T> encoder, Map<String, String> properties) {
        this.topic = topic;
        this.known = known;
        this.encoder = encoder;
        this.isTransactional = properties.containsKey("transactional.id");
        Map<String, String> all = new HashMap<>(properties);
        all.put(
                "batch.size",
                String.valueOf(Math.min(BATCH_BYTES, known.limits().batchBytesMax())));
        this.producer = topic.cluster().producer(all);
    }

    /// @param properties those of the producer
    static <T> TopicWriter<T> open(Topic topic, RecordEncoder<T> encoder, Map<String, String> properties)
            throws IOException, InterruptedException {
        SinkTopic known = SinkTopic.open(topic);
        try {
            return new TopicWriter<>(topic, known, encoder, properties);
        } catch (RuntimeException e) {
            known.close();
            throw e;
        }
    }

    Topic topic() {
        return topic;
    }

    KafkaProducer<byte[], byte[]> producer() {
        return producer;
    }

    /// The offset of the last result in each partition.
    Map<Integer, Long> offsets() {
        return offsets;
    }

    /// Notes that preparations have ended, which may have taken long.
    void opened() {
        openedNanos = System.nanoTime();
    }

    /// Ends the job if the brokers refuse the first work of a new writer. Otherwise the next writer gets its chance.
    void use(Work work) throws IOException, InterruptedException {
        boolean isNew = !wasUsed && RefusedClientException.isNew(openedNanos);
        wasUsed = true;
        try {
            known.checkExists();
            work.run();
        } catch (RefusedClientException e) {
            if (isNew) {
                throw e.fatal();
            }
            throw e;
        }
    }

    @Override
    public void write(Iterable<T> results) throws IOException, InterruptedException {
        use(() -> send(results));
    }

    void send(Iterable<T> results) throws IOException, InterruptedException {
        Sending sending = new Sending(producer, known.limits(), offsets);
        Map<Long, String> refused = new HashMap<>();
        long now = System.currentTimeMillis();
        long position = 0;
        for (Iterator<T> rest = results.iterator(); rest.hasNext() && !sending.isBroken(); position++) {
            Optional<ProducerRecord<byte[], byte[]>> record = checked(rest.next(), position, now, refused);
            // A transaction is repeated after a refusal, so its rest is only checked.
            if (record.isPresent()
                    && !(isTransactional
                            && (!refused.isEmpty() || sending.failure().isPresent()))) {
                sending.send(position, record.get());
            }
        }
        sending.flush();
        Optional<Exception> failure = sending.failure();
        if (failure.isPresent()) {
            Map<Long, String> found = findRefused(sending.suspects());
            if (found.isEmpty()) {
                throw KafkaFailures.passing(topic, failure.get());
            }
            refused.putAll(found);
        }
        if (!refused.isEmpty()) {
            throw isTransactional || failure.isPresent()
                    ? new RefusedResultsException(refused)
                    : RefusedResultsException.afterWritingOthers(this, refused);
        }
    }

    private Optional<ProducerRecord<byte[], byte[]>> checked(
            T result, long position, long nowMillis, Map<Long, String> refused)
            throws IOException, InterruptedException {
        ProducerRecord<byte[], byte[]> record;
        try {
            record = encoder.encode(result);
        } catch (IllegalArgumentException e) {
            refused.put(position, e.getMessage() + "; correct the sink's format");
            return Optional.empty();
        }
        Optional<String> refusal = known.refusalOf(record, nowMillis);
        if (refusal.isPresent()) {
            refused.put(position, refusal.get());
            return Optional.empty();
        }
        return Optional.of(record);
    }

    /// Sends suspects again, and halves them until each that fails is alone. What is written meanwhile does no harm:
    /// the call is repeated in its order, and a transaction is aborted.
    private Map<Long, String> findRefused(List<Sending.Suspect> suspects) throws IOException {
        if (suspects.isEmpty()) {
            return Map.of();
        }
        Sending again = sendAgain(suspects);
        if (again.suspects().isEmpty() && again.failure().isPresent()) {
            throw KafkaFailures.passing(topic, again.failure().get());
        } else if (again.suspects().isEmpty()) {
            return Map.of();
        } else if (suspects.size() == 1) {
            return Map.of(
                    suspects.getFirst().position(), again.suspects().getFirst().reason());
        }
        Map<Long, String> found = new HashMap<>(findRefused(suspects.subList(0, suspects.size() / 2)));
        found.putAll(findRefused(suspects.subList(suspects.size() / 2, suspects.size())));
        return Collections.unmodifiableMap(found);
    }

    private Sending sendAgain(List<Sending.Suspect> suspects) throws IOException {
        try {
            if (isTransactional) {
                producer.abortTransaction();
                producer.beginTransaction();
            }
        } catch (KafkaException e) {
            throw KafkaFailures.passing(topic, e);
        }
        Sending again = new Sending(producer, known.limits(), new ConcurrentHashMap<>());
        suspects.forEach(each -> again.send(each.position(), each.record()));
        again.flush();
        return again;
    }

    /// Also aborts an open transaction, for which the producer needs a thread that is not interrupted.
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try (known) {
            producer.close(CLOSE_PATIENCE);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
