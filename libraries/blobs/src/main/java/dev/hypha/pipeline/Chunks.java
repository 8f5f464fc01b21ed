package dev.hypha.pipeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Puts inputs into lists, each of which keeps a processor busy for about 25 ms. That follows from how many inputs all
/// workers finish in a second, so the time in queues and on the network does not count.
final class Chunks<T> implements Inputs<List<T>> {
    private static final Duration TARGET = Duration.ofMillis(25);
    private static final int FIRST_SIZE = 32;
    private static final int GROWTH_MAX = 8;
    private static final int SIZE_MAX = 16_384;

    /// A later run finds remembered results only if its chunks are the same.
    private static final int FIXED_SIZE = 1000;

    private final Iterator<? extends T> rest;
    private final int total;
    private final @Nullable IntSupplier processors;
    private final LongSupplier clock;
    private int size;
    private long sinceNanos;
    private long ended;

    private Chunks(Iterable<? extends T> inputs, int size, @Nullable IntSupplier processors, LongSupplier clock) {
        this.rest = inputs.iterator();
        this.total = Inputs.totalOf(inputs);
        this.size = size;
        this.processors = processors;
        this.clock = clock;
        this.sinceNanos = clock.getAsLong();
    }

    /// @param processors of all workers
    /// @param clock in nanoseconds
    static <T> Chunks<T> adaptive(Iterable<? extends T> inputs, IntSupplier processors, LongSupplier clock) {
        return new Chunks<>(inputs, FIRST_SIZE, processors, clock);
    }

    static <T> Chunks<T> fixed(Iterable<? extends T> inputs) {
        return new Chunks<>(inputs, FIXED_SIZE, null, () -> 0);
    }

    @Override
    public int total() {
        return total;
    }

    @Override
    public boolean hasNext() {
        return rest.hasNext();
    }

    @Override
    public List<T> next() {
        List<T> chunk = new ArrayList<>(size);
        do {
            chunk.add(rest.next());
        } while (chunk.size() < size && rest.hasNext());
        return chunk;
    }

    @Override
    public int sizeOf(@Nullable Object chunk) {
        return ((List<?>) Objects.requireNonNull(chunk)).size();
    }

    @Override
    public void ended(@Nullable Object chunk) {
        ended += sizeOf(chunk);
        long nanos = clock.getAsLong() - sinceNanos;
        if (processors != null && nanos >= TARGET.toNanos()) {
            long wanted = ended * TARGET.toNanos() / nanos / Math.max(1, processors.getAsInt());
            size = Math.clamp(wanted, Math.max(1, size / 2), Math.min(size * GROWTH_MAX, SIZE_MAX));
            sinceNanos += nanos;
            ended = 0;
        }
    }
}
