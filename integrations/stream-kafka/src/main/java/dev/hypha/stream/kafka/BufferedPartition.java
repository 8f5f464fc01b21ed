package dev.hypha.stream.kafka;

import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The records of one partition on their way from the [Fetcher] to the worker's thread. The fetcher decodes them,
/// because a format may have to wait for a schema.
final class BufferedPartition<T> implements Source.Partition<T> {
    private static final Logger LOG = LoggerFactory.getLogger(BufferedPartition.class);
    private static final long BYTES_MAX = 4 << 20;
    private static final long BYTES_OF_A_RECORD = 160;
    private static final long YIELD_NANOS = 20_000;
    private static final long RETRY_NANOS = 1_000_000_000;

    /// Decoded records. `next` also lies behind the aborted records and the ends of transactions that follow them.
    private record Batch(List<Object> records, long next, long bytes) {}

    final TopicPartition key;
    private final RecordDecoder<T> decoder;
    private final BufferBudget budget;
    private final Supplier<Optional<String>> obstacle;
    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    /// The end of all records, with those of open transactions.
    private volatile long end = Long.MAX_VALUE;

    /// The end of the records that can be fetched.
    private volatile OptionalLong stableEnd = OptionalLong.empty();

    /// Why the next record cannot be decoded now.
    private volatile Optional<String> undecodable = Optional.empty();

    /// Whether the worker has asked twice for its records, and has taken those of no other partition in between. It
    /// may need them before it can go on with the others, to keep their event times together.
    private volatile boolean isAwaited;

    // These belong to the fetcher.
    private long fetched;
    private long retryAt;

    // These belong to the worker.
    private long next;
    private long takenAtLastRead = -1;
    private Optional<String> reason = Optional.empty();

    BufferedPartition(
            TopicPartition key,
            long offset,
            RecordDecoder<T> decoder,
            BufferBudget budget,
            Supplier<Optional<String>> obstacle) {
        this.budget = budget;
        this.key = key;
        this.fetched = offset;
        this.next = offset;
        this.decoder = decoder;
        this.obstacle = obstacle;
    }

    /// Adds records, up to the first that cannot be decoded now or has no room. [#fetched] then is the offset of that
    /// one.
    void add(List<ConsumerRecord<byte[], byte[]>> records, long after) {
        List<Object> decoded = new ArrayList<>(records.size());
        Optional<String> failure = Optional.empty();
        long size = BYTES_OF_A_RECORD;
        long reached = after;
        long room = budget.isSpent() ? Math.max(budget.share(), BYTES_OF_A_RECORD) : Long.MAX_VALUE;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (size > room) {
                reached = record.offset();
                break;
            }
            try {
                decoder.decode(record, decoded);
            } catch (IOException e) {
                failure = Optional.of(String.valueOf(e.getMessage()));
                if (!failure.equals(undecodable)) {
                    LOG.warn("{} waits, because {}", key, failure.get());
                }
                retryAt = System.nanoTime() + RETRY_NANOS;
                reached = record.offset();
                break;
            }
            size += BYTES_OF_A_RECORD + record.serializedKeySize() + record.serializedValueSize();
        }
        bytes.addAndGet(size);
        budget.add(size);
        batches.add(new Batch(decoded, reached, size));
        fetched = reached;
        undecodable = failure;
    }

    void lags(OptionalLong lag) {
        stableEnd = lag.isPresent() ? OptionalLong.of(fetched + lag.getAsLong()) : lag;
    }

    void endsAt(long offset) {
        end = offset;
    }

    boolean needsPause() {
        return bytes.get() >= BYTES_MAX
                || (budget.isSpent() && !(isAwaited && batches.isEmpty()))
                || (undecodable.isPresent() && System.nanoTime() - retryAt < 0);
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
            RecordDecoder.emit(batch.records, out);
            next = batch.next;
            bytes.addAndGet(-batch.bytes);
            budget.take(batch.bytes);
        }
        isAwaited = batch == null && takenAtLastRead == budget.batchesTaken();
        takenAtLastRead = batch == null ? budget.batchesTaken() : -1;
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
        reason = undecodable.or(obstacle);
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
}
