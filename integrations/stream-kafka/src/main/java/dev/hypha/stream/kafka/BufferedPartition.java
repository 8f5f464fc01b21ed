package dev.hypha.stream.kafka;

import dev.hypha.stream.Broken;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// The records of one partition on their way from the [Fetcher] to the worker's thread.
final class BufferedPartition<T> implements Source.Partition<T> {
    private static final long BYTES_MAX = 4 << 20;
    private static final long BYTES_OF_A_RECORD = 160;
    private static final long YIELD_NANOS = 20_000;

    /// Fetched records. `next` also lies behind the aborted records and the ends of transactions that follow them.
    private record Batch(List<ConsumerRecord<byte[], byte[]>> records, long next, long bytes) {}

    final TopicPartition key;
    private final RecordValues<T> values;
    private final Supplier<Optional<String>> obstacle;
    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    /// The end of all records, with those of open transactions.
    private volatile long end = Long.MAX_VALUE;

    /// The end of the records that can be fetched.
    private volatile OptionalLong stableEnd = OptionalLong.empty();

    /// Belongs to the fetcher.
    private long fetched;

    // These belong to the worker.
    private long next;
    private Optional<String> reason = Optional.empty();

    BufferedPartition(TopicPartition key, long offset, RecordValues<T> values, Supplier<Optional<String>> obstacle) {
        this.key = key;
        this.fetched = offset;
        this.next = offset;
        this.values = values;
        this.obstacle = obstacle;
    }

    void add(List<ConsumerRecord<byte[], byte[]>> records, long after) {
        long size = BYTES_OF_A_RECORD;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            size += BYTES_OF_A_RECORD + record.serializedKeySize() + record.serializedValueSize();
        }
        bytes.addAndGet(size);
        batches.add(new Batch(records, after, size));
        fetched = after;
    }

    void lags(OptionalLong lag) {
        stableEnd = lag.isPresent() ? OptionalLong.of(fetched + lag.getAsLong()) : lag;
    }

    void endsAt(long offset) {
        end = offset;
    }

    boolean isFull() {
        return bytes.get() >= BYTES_MAX;
    }

    long fetched() {
        return fetched;
    }

    long next() {
        return next;
    }

    @Override
    public String id() {
        return key.toString();
    }

    @Override
    public String name() {
        return key + reason.map(text -> " (" + text + ")").orElse("");
    }

    @Override
    public Supply read(Emitter<T> out) {
        Batch batch = batches.poll();
        if (batch != null) {
            batch.records.forEach(record -> emit(record, out));
            next = batch.next;
            bytes.addAndGet(-batch.bytes);
        }
        Supply supply = supply();
        if (batch == null && supply == Supply.MORE) {
            LockSupport.parkNanos(YIELD_NANOS); // the worker asks again at once, and would slow the fetcher down
        }
        return supply;
    }

    private Supply supply() {
        if (!batches.isEmpty()) {
            reason = Optional.empty();
            return Supply.MORE;
        }
        reason = obstacle.get();
        OptionalLong stable = stableEnd;
        if (reason.isPresent()) {
            return Supply.UNAVAILABLE;
        } else if (stable.isPresent() && next < stable.getAsLong()) {
            return Supply.MORE;
        } else if (stable.isPresent() && next >= end) {
            return Supply.CAUGHT_UP;
        }
        reason = Optional.of(
                stable.isEmpty()
                        ? "its lag is not known yet"
                        : "its next records are on their way, or behind an open transaction");
        return Supply.UNAVAILABLE;
    }

    private void emit(ConsumerRecord<byte[], byte[]> record, Emitter<T> out) {
        T event;
        try {
            event = values.read(record.value());
        } catch (IllegalArgumentException e) {
            out.broken(Broken.of(
                    key + ", offset " + record.offset(),
                    String.valueOf(e.getMessage()),
                    Objects.requireNonNullElse(record.value(), new byte[0])));
            return;
        }
        out.emit(event);
    }
}
