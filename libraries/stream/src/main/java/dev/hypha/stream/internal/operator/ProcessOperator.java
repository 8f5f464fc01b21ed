package dev.hypha.stream.internal.operator;

import dev.hypha.stream.ProcessFunction;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Copies;
import dev.hypha.stream.internal.data.KeyBytes;
import dev.hypha.stream.internal.data.Shape;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Runs a [ProcessFunction]. The state of a key is read and written once in a round, however many events it has, unless
/// they are put in order.
public final class ProcessOperator extends KeyedOperator {
    /// A step that runs a function.
    ///
    /// @param isInOrder whether each event waits until event time has passed it
    /// @param lifetime for how many milliseconds a state outlasts its last update, or 0 for ever
    public record Definition(
            KeySelector key,
            Codec events,
            Codec state,
            Class<?> results,
            boolean isTimed,
            boolean isInOrder,
            long lifetime,
            ProcessFunction<Object, Object, Object, Object> function)
            implements KeyedOperator.Blueprint {
        @Override
        public Shape shape() {
            Shape shape = new Shape().withKey(key.codec()).with("state", state);
            // Only a step with the same options handles what these leave in the state.
            if (isInOrder) {
                shape.with("waiting event", events);
            }
            return lifetime == 0 ? shape : shape.with("expiry", "on");
        }

        @Override
        public KeyedOperator create(StepContext context) {
            return new ProcessOperator(context, this);
        }
    }

    private final Definition definition;
    private final Timers timers;
    private final Timers waiting;
    private final Optional<Expiry> expiry;
    private final ByteWriter scratch = new ByteWriter();

    private ProcessOperator(StepContext context, Definition definition) {
        super(context);
        this.definition = definition;
        this.timers = new Timers(context);
        this.waiting = new Timers(context, 'w');
        this.expiry = Optional.of(definition.lifetime)
                .filter(lifetime -> lifetime > 0)
                .map(lifetime -> new Expiry(context, lifetime));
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
            definition.events.write(batch.rows()[row], definition.isInOrder ? scratch : mail);
            if (definition.isInOrder) {
                mail.drain(scratch);
            }
        }
    }

    @Override
    public void receive(List<ByteReader> mail) {
        if (definition.isInOrder) {
            keep(mail);
            return;
        }
        Map<KeyBytes, KeyContext> byKey = new HashMap<>();
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                byte[] key = in.block();
                KeyContext current = byKey.computeIfAbsent(new KeyBytes(key), _ -> new KeyContext(key, Long.MAX_VALUE));
                current.moveTo(in.number());
                definition.function.onEvent(definition.events.read(in), current);
            }
        }
        byKey.values().forEach(KeyContext::save);
    }

    private void keep(List<ByteReader> mail) {
        int arrival = 0;
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                byte[] key = in.block();
                waiting.set(
                        in.number(),
                        scratch.sortable(context.round()).fixed(arrival++).take(),
                        key,
                        in.block());
            }
        }
    }

    @Override
    public boolean fire() {
        // Events go before the timers of their millisecond, and each may set or cancel any timer.
        for (OptionalLong event = waiting.firstDue(eventTime());
                event.isPresent();
                event = waiting.firstDue(eventTime())) {
            if (!timers.fire(event.getAsLong(), this::onTimer) || !waiting.fireFirst(eventTime(), this::onEvent)) {
                return false;
            }
        }
        return timers.fire(eventTime(), this::onTimer)
                && expiry.map(states -> states.fire(eventTime())).orElse(true);
    }

    private void onEvent(long time, byte[] key, byte[] event) {
        KeyContext current = new KeyContext(key, Long.MAX_VALUE);
        current.moveTo(time);
        definition.function.onEvent(definition.events.read(context.reader(event)), current);
        current.save();
    }

    private void onTimer(long time, byte[] key, byte[] unusedContent) {
        KeyContext current =
                new KeyContext(key, eventTime() == Long.MAX_VALUE ? context.latestEvent() : Long.MAX_VALUE);
        current.moveTo(time);
        definition.function.onTimer(current);
        current.save();
    }

    @Override
    public long nextDue() {
        return definition.isInOrder ? Math.min(waiting.nextDue(), timers.nextDue()) : timers.nextDue();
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
        private long end;

        KeyContext(byte[] key, long lastTimer) {
            this.key = key;
            this.stored = StoredKeys.ofValue(context, key);
            this.lastTimer = lastTimer;
            this.state = context.store().get(stored).map(context::reader).map(definition.state::read);
            this.end = expiry.map(states -> states.endOf(key)).orElse(Long.MAX_VALUE);
        }

        /// A state ends by the times of events too, so that a backlog gives the results of a job that keeps up.
        void moveTo(long next) {
            time = next;
            if (time > end && state.isPresent()) {
                clear();
            }
        }

        void save() {
            if (isChanged) {
                state.ifPresentOrElse(
                        value -> context.store().put(stored, definition.state.encode(value)),
                        () -> context.store().delete(stored));
                expiry.filter(_ -> state.isPresent()).ifPresent(states -> states.store(key, end));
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
            expiry.ifPresent(states -> end = states.extended(end, time));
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
