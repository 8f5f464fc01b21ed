package dev.hypha.stream.kafka;

import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/// Publishes the results of a lane, whose name is in the producer's transactional id.
///
/// Opening fences all earlier producers of the lane, and completes or aborts their transaction. Only then is the marker
/// read. So the number stays true until a later producer fences this one, and after that no commit succeeds. After a
/// failure the outcome may be unknown: the worker then opens the lane again.
final class LaneTransactions<T> implements TransactionalSink.Transactions<T> {
    private final TopicWriter<T> writer;
    private final Marker marker;
    private final TransactionTimeouts timeouts;
    private long published;

    private LaneTransactions(TopicWriter<T> writer, Marker marker, TransactionTimeouts timeouts, long published) {
        this.timeouts = timeouts;
        this.writer = writer;
        this.marker = marker;
        this.published = published;
    }

    /// Takes over a writer, and closes it if opening fails.
    static <T> LaneTransactions<T> open(
            TopicWriter<T> writer, Marker marker, String transactionalId, TransactionTimeouts timeouts)
            throws IOException {
        LaneTransactions<T> opened = null;
        try (TopicAdmin admin = new TopicAdmin(writer.topic())) {
            writer.producer().initTransactions();
            HangingTransactions hanging = HangingTransactions.find(admin, writer.topic(), transactionalId);
            Marker.Content last = marker.read();
            writer.offsets().putAll(hanging.settle(admin, last));
            writer.opened();
            opened = new LaneTransactions<>(writer, marker, timeouts, last.number());
            return opened;
        } catch (KafkaException e) {
            throw KafkaFailures.passing(writer.topic(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the worker has stopped", e);
        } finally {
            if (opened == null) {
                writer.close();
            }
        }
    }

    @Override
    public long published() {
        return published;
    }

    @Override
    public void publish(long number, Iterable<T> results) throws IOException, InterruptedException {
        if (number <= published) {
            return;
        }
        long begun = System.nanoTime();
        try {
            writer.use(() -> commit(number, results));
            timeouts.reset(marker.lane());
        } catch (IOException e) {
            if (KafkaFailures.isAbort(e)) {
                timeouts.aborted(marker.lane(), Duration.ofNanos(System.nanoTime() - begun));
            }
            throw e;
        }
    }

    private void commit(long number, Iterable<T> results) throws IOException, InterruptedException {
        try {
            writer.producer().beginTransaction();
            writer.send(results);
            // The marker goes last, because an open transaction on its topic delays other lanes that are opening.
            writer.producer().send(marker.record(number, writer.offsets())).get();
            writer.producer().commitTransaction();
            published = number;
        } catch (KafkaException | ExecutionException e) {
            throw KafkaFailures.passing(writer.topic(), e);
        }
    }

    @Override
    public void close() {
        writer.close();
    }
}
