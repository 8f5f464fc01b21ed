package dev.hypha.stream.internal.operator;

import dev.hypha.stream.BackgroundFunction;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Shape;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Runs a [BackgroundFunction]. An event waits in the state until one round removes it, stores the key's new state and
/// emits the results. So every checkpoint has either the event or all its effects.
public final class BackgroundOperator extends KeyedOperator {
    private static final char SECTION = 'q';
    private static final int THREADS_MAX = 16;

    /// The job stops reading while more waits on one worker.
    private static final int EVENTS_MAX = 1 << 16;

    private static final long BYTES_MAX = 64 << 20;

    /// A step that runs a function in the background.
    public record Definition(
            KeySelector key,
            Codec events,
            Codec state,
            Class<?> results,
            boolean isTimed,
            BackgroundFunction<Object, Object, Object, Object> function)
            implements KeyedOperator.Blueprint {
        @Override
        public Shape shape() {
            return new Shape().withKey(key.codec()).with("state", state).with("event in the background", events);
        }

        @Override
        public KeyedOperator create(StepContext context) {
            return new BackgroundOperator(context, this);
        }
    }

    /// @param stored the event's key in the state
    @SuppressWarnings("ArrayRecordComponent") // nobody changes or compares them
    private record Waiting(byte[] stored, long time, int bytes) {}

    private final Definition definition;
    private final ByteWriter scratch = new ByteWriter();
    private final BackgroundCalls calls;

    /// The events of each key, oldest first, with those that are being handled.
    private final Map<ByteBuffer, Deque<Waiting>> byKey = new HashMap<>();

    /// The keys that have events, and no calls.
    private final Set<ByteBuffer> idle = new LinkedHashSet<>();

    /// How many events wait with each time.
    private final NavigableMap<Long, Integer> times = new TreeMap<>();

    private int events;
    private long bytes;

    private BackgroundOperator(StepContext context, Definition definition) {
        super(context);
        this.definition = definition;
        this.calls = new BackgroundCalls(context, definition, THREADS_MAX);
        byte[] end = context.key((char) (SECTION + 1)).take();
        var entry = context.store().first(context.key(SECTION).take(), end);
        while (entry.isPresent()) {
            byte[] stored = entry.get().getKey();
            note(stored, entry.get().getValue().length);
            entry = context.store().first(Arrays.copyOf(stored, stored.length + 1), end);
        }
    }

    @Override
    public void accept(Batch batch) {
        Object[] keys = definition.key.of(batch);
        sample.take(batch.size(), row -> keys[row]);
        for (int row = 0; row < batch.size(); row++) {
            definition.events.write(batch.rows()[row], scratch);
            definition
                    .key
                    .mail(keys[row], context)
                    .number(definition.isTimed ? batch.times()[row] : context.now())
                    .drain(scratch);
        }
    }

    @Override
    public void receive(List<ByteReader> mail) {
        int arrival = 0;
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                byte[] key = in.block();
                byte[] stored = context.key(SECTION)
                        .sortable(context.round())
                        .fixed(arrival++)
                        .number(in.number())
                        .block(key)
                        .octet(Partitions.of(key))
                        .take();
                byte[] event = in.block();
                context.store().put(stored, event);
                note(stored, event.length);
            }
        }
    }

    private void note(byte[] stored, int length) {
        ByteReader in = StoredKeys.afterSection(stored);
        in.sortable(); // the round
        in.fixed(); // the arrival in it
        long time = in.number();
        ByteBuffer key = ByteBuffer.wrap(in.block());
        if (!byKey.containsKey(key)) {
            idle.add(key);
        }
        byKey.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(new Waiting(stored, time, length));
        times.merge(time, 1, Integer::sum);
        events++;
        bytes += length;
    }

    @Override
    public boolean fire() {
        while (calls.hasOutcome()) {
            if (!context.hasRoom()) {
                return false;
            }
            apply(calls.takeOutcome());
        }
        idle.forEach(this::call);
        idle.clear();
        calls.proceed();
        return events <= EVENTS_MAX && bytes <= BYTES_MAX;
    }

    @SuppressWarnings("ByteBufferBackingArray") // each key wraps a whole array
    private void call(ByteBuffer key) {
        calls.add(
                key.array(),
                context.store().get(StoredKeys.ofValue(context, key.array())),
                waiting(key).stream()
                        .map(event -> Map.entry(
                                event.time, context.store().get(event.stored).orElseThrow()))
                        .toList());
    }

    private Deque<Waiting> waiting(ByteBuffer key) {
        return Objects.requireNonNull(byKey.get(key));
    }

    private void apply(BackgroundCalls.Outcome outcome) {
        ByteBuffer key = ByteBuffer.wrap(outcome.key());
        Waiting event = waiting(key).remove();
        context.store().delete(event.stored);
        times.computeIfPresent(event.time, (_, count) -> count == 1 ? null : count - 1);
        events--;
        bytes -= event.bytes;
        if (outcome.isChanged()) {
            byte[] stored = StoredKeys.ofValue(context, outcome.key());
            outcome.state()
                    .ifPresentOrElse(
                            state -> context.store().put(stored, state),
                            () -> context.store().delete(stored));
        }
        outcome.results().forEach(result -> context.emit(result, event.time));
        if (waiting(key).isEmpty()) {
            byKey.remove(key);
        } else if (outcome.isLast()) {
            idle.add(key);
        }
    }

    /// The earliest time of the events that wait. Their results have their times, so later steps must not pass it.
    @Override
    public long nextDue() {
        return times.isEmpty() ? Long.MAX_VALUE : times.firstKey();
    }
}
