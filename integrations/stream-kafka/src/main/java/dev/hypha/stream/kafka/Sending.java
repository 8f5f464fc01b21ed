package dev.hypha.stream.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// Some records on their way to the brokers. One record can make others fail, so a failure only makes it a suspect.
/// The producer's thread reports here.
final class Sending {
    /// Each may cost a round trip to check. The next attempt finds the others.
    private static final int SUSPECTS_MAX = 1024;

    /// @param position that of its result in the call
    record Suspect(long position, ProducerRecord<byte[], byte[]> record, String reason) {}

    private final KafkaProducer<byte[], byte[]> producer;
    private final TopicLimits limits;
    private final Map<Integer, Long> offsets;
    private final List<Suspect> suspects = new ArrayList<>();
    private volatile @Nullable Exception failure;
    private volatile boolean isBroken;

    /// @param offsets gets the offset of the last record in each partition
    Sending(KafkaProducer<byte[], byte[]> producer, TopicLimits limits, Map<Integer, Long> offsets) {
        this.limits = limits;
        this.producer = producer;
        this.offsets = offsets;
    }

    void send(long position, ProducerRecord<byte[], byte[]> record) {
        boolean isAlone = limits.mayFillBatch(record);
        if (isAlone) {
            flush();
        }
        enqueue(position, record);
        if (isAlone) {
            flush();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback receives the failure
    private void enqueue(long position, ProducerRecord<byte[], byte[]> record) {
        try {
            producer.send(record, (written, failed) -> {
                if (failed == null) {
                    offsets.put(written.partition(), written.offset());
                } else {
                    fail(position, record, failed);
                }
            });
        } catch (KafkaException e) {
            breakBy(e);
        }
    }

    /// The other records of a batch with an invalid one get an exception of the base class.
    private synchronized void fail(long position, ProducerRecord<byte[], byte[]> record, Exception failed) {
        Optional<String> reason = KafkaFailures.ofRecord(failed);
        if (reason.isPresent() && suspects.size() < SUSPECTS_MAX) {
            suspects.add(new Suspect(position, record, reason.get()));
        }
        isBroken = isBroken || (reason.isEmpty() && failed.getClass() != KafkaException.class);
        failure = failure == null ? failed : failure;
    }

    private synchronized void breakBy(Exception failed) {
        isBroken = true;
        failure = failure == null ? failed : failure;
    }

    /// Waits for all answers.
    void flush() {
        try {
            producer.flush();
        } catch (KafkaException e) {
            breakBy(e);
        }
    }

    /// The first failure so far.
    Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    /// Whether further records would fail too, whatever they are.
    boolean isBroken() {
        return isBroken;
    }

    synchronized List<Suspect> suspects() {
        return List.copyOf(suspects);
    }
}
