package dev.hypha.stream.internal.operator;

import dev.hypha.stream.ProcessFunction;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Copies;
import dev.hypha.stream.internal.data.Shape;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs a [ProcessFunction]. The state of a key is read and written once in a round, however many events it has.
public final class ProcessOperator extends KeyedOperator {
    /// A step that runs a function.
    public record Definition(
            KeySelector key,
            Codec events,
            Codec state,
            Class<?> results,
            boolean isTimed,
            ProcessFunction<Object, Object, Object, Object> function)
            implements KeyedOperator.Blueprint {
        @Override
        public Shape shape() {
            return new Shape().withKey(key.codec()).with("state", state);
        }

        @Override
        public KeyedOperator create(StepContext context) {
            return new ProcessOperator(context, this);
        }
    }

    private final Definition definition;
    private final Timers timers;

    private ProcessOperator(StepContext context, Definition definition) {
        super(context);
        this.definition = definition;
        this.timers = new Timers(context);
    }

    @Override
    public void accept(Batch batch) {
        Object[] keys = definition.key.of(batch);
        sample.take(batch.size(), row -> keys[row]);
        for (int row = 0; row < batch.size(); row++) {
            ByteWriter mail = definition
                    .key
                    .mail(keys[row], context)
                    .number(definition.isTimed ? batch.times()[row] : context.now());
            definition.events.write(batch.rows()[row], mail);
        }
    }

    @Override
    public void receive(List<ByteReader> mail) {
        Map<ByteBuffer, KeyContext> byKey = new HashMap<>();
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                byte[] key = in.block();
                KeyContext current =
                        byKey.computeIfAbsent(ByteBuffer.wrap(key), _ -> new KeyContext(key, Long.MAX_VALUE));
                current.time = in.number();
                definition.function.onEvent(definition.events.read(in), current);
            }
        }
        byKey.values().forEach(KeyContext::save);
    }

    @Override
    public boolean fire() {
        long lastTimer = eventTime() == Long.MAX_VALUE ? context.latestEvent() : Long.MAX_VALUE;
        return timers.fire(eventTime(), (time, key, _) -> {
            KeyContext current = new KeyContext(key, lastTimer);
            current.time = time;
            definition.function.onTimer(current);
            current.save();
        });
    }

    @Override
    public long nextDue() {
        return timers.nextDue();
    }

    /// Takes `Instant.MAX` as the last millisecond.
    private static long millis(Instant time) {
        return time.getEpochSecond() >= Long.MAX_VALUE / 1000 ? Long.MAX_VALUE : time.toEpochMilli();
    }

    private final class KeyContext implements ProcessFunction.Context<Object, Object, Object> {
        private final byte[] key;
        private final byte[] stored;
        private final long lastTimer;
        private Optional<Object> state;
        private boolean isChanged;
        private long time;

        KeyContext(byte[] key, long lastTimer) {
            this.key = key;
            this.stored = StoredKeys.ofValue(context, key);
            this.lastTimer = lastTimer;
            this.state = context.store().get(stored).map(context::reader).map(definition.state::read);
        }

        void save() {
            if (isChanged) {
                state.ifPresentOrElse(
                        value -> context.store().put(stored, definition.state.encode(value)),
                        () -> context.store().delete(stored));
            }
        }

        @Override
        public Object key() {
            return definition.key.codec().read(new ByteReader(key));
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
        public void setTimer(Instant at) {
            if (!definition.isTimed) {
                throw new IllegalStateException(
                        "timers need the times of events; call timedBy or timedByArrival on the input");
            } else if (millis(at) <= lastTimer) {
                timers.set(millis(at), key);
            }
        }

        @Override
        public void cancelTimer(Instant at) {
            timers.cancel(millis(at), key);
        }

        @Override
        public void emit(Object result) {
            // The result may be the state, which the next event changes. A window after this step needs a time that has
            // an end.
            context.emit(Copies.of(result, definition.results), Math.min(time, Timing.TIME_MAX));
        }
    }
}
