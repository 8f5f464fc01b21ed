package dev.hypha.stream.internal.operator;

import dev.hypha.DistributedRuntime;
import dev.hypha.stream.BackgroundFunction;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.Copies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Calls a [BackgroundFunction] on other threads. The worker's thread adds events and takes outcomes; the other threads
/// never touch its state.
final class BackgroundCalls {
    /// What one call has done.
    ///
    /// @param isLast whether no further event of those that were added together follows
    @SuppressWarnings("ArrayRecordComponent") // nobody changes or compares them
    record Outcome(byte[] key, boolean isChanged, Optional<byte[]> state, List<Object> results, boolean isLast) {}

    private final StepContext context;
    private final BackgroundOperator.Definition definition;
    private final int threadsMax;
    private final Queue<KeyCalls> unstarted = new ConcurrentLinkedQueue<>();
    private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger threads = new AtomicInteger();
    private volatile @Nullable Throwable failure;

    BackgroundCalls(StepContext context, BackgroundOperator.Definition definition, int threadsMax) {
        this.context = context;
        this.definition = definition;
        this.threadsMax = threadsMax;
    }

    /// Adds the events of a key that has no calls, each with its time.
    void add(byte[] key, Optional<byte[]> state, List<Map.Entry<Long, byte[]>> events) {
        unstarted.add(new KeyCalls(key, state, events));
    }

    /// Starts the threads that the keys need, and throws what a call has thrown.
    void proceed() {
        switch (failure) {
            case null -> {}
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case IOException e -> throw new UncheckedIOException(e);
            case Throwable e -> throw new UncheckedIOException(new IOException("its thread was interrupted", e));
        }
        for (long more = unstarted.stream().limit(threadsMax - threads.get()).count(); more > 0; more--) {
            threads.incrementAndGet();
            context.background().execute(this::run);
        }
    }

    private void run() {
        try {
            for (KeyCalls next = unstarted.poll(); next != null; next = unstarted.poll()) {
                next.run();
            }
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            failure = e;
        } finally {
            threads.decrementAndGet();
        }
    }

    boolean hasOutcome() {
        return !outcomes.isEmpty();
    }

    /// The next outcome. Those of a key are in the order of its events.
    Outcome takeOutcome() {
        return outcomes.remove();
    }

    private final class KeyCalls implements BackgroundFunction.Context<Object, Object, Object> {
        private final byte[] key;
        private final List<Map.Entry<Long, byte[]>> events;
        private final List<Object> results = new ArrayList<>();
        private Optional<byte[]> stored;
        private Optional<Object> state = Optional.empty();
        private boolean isChanged;
        private long time;

        KeyCalls(byte[] key, Optional<byte[]> stored, List<Map.Entry<Long, byte[]>> events) {
            this.key = key;
            this.stored = stored;
            this.events = events;
        }

        void run() throws IOException, InterruptedException {
            for (int each = 0; each < events.size(); each++) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                time = events.get(each).getKey();
                state = stored.map(context::reader).map(definition.state()::read);
                isChanged = false;
                definition
                        .function()
                        .onEvent(
                                definition
                                        .events()
                                        .read(context.reader(events.get(each).getValue())),
                                this);
                stored = isChanged ? state.map(definition.state()::encode) : stored;
                outcomes.add(new Outcome(key, isChanged, stored, List.copyOf(results), each == events.size() - 1));
                results.clear();
            }
        }

        @Override
        public Object key() {
            return definition.key().codec().read(new ByteReader(key));
        }

        @Override
        public Instant time() {
            return Instant.ofEpochMilli(time);
        }

        @Override
        public Optional<Object> state() {
            return state;
        }

        @Override
        public void update(Object value) {
            state = Optional.of(value);
            isChanged = true;
        }

        @Override
        public void clear() {
            state = Optional.empty();
            isChanged = true;
        }

        @Override
        public void emit(Object result) {
            results.add(Copies.of(Objects.requireNonNull(result, "the function emitted null"), definition.results()));
        }

        @Override
        public Optional<DistributedRuntime> runtime() {
            return context.runtime();
        }
    }
}
