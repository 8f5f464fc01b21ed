package dev.hypha.stream.internal.operator;

import dev.hypha.stream.Either;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Shape;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// Joins events with the row of a table that was valid at their time. Events and rows wait as timers, so that they are
/// handled in the order of their times, and rows first.
public final class TableJoinOperator extends KeyedOperator {
    /// A step that joins a table. Its events are [Either] an event or a row.
    public record Definition(
            KeySelector key,
            Codec events,
            Codec rows,
            boolean rowsAreTimed,
            Predicate<Object> deletes,
            BiFunction<Object, Optional<Object>, Object> join)
            implements KeyedOperator.Blueprint {
        @Override
        public Shape shape() {
            return new Shape()
                    .withKey(key.codec())
                    .with("event", events)
                    .with("row", rows)
                    .with("table", rowsAreTimed ? "timed" : "not timed");
        }

        @Override
        public KeyedOperator create(StepContext context) {
            return new TableJoinOperator(context, this);
        }
    }

    private final Definition definition;
    private final Timers waiting;
    private final ByteWriter scratch = new ByteWriter();

    private TableJoinOperator(StepContext context, Definition definition) {
        super(context);
        this.definition = definition;
        this.waiting = new Timers(context);
    }

    @Override
    public void accept(Batch batch) {
        Object[] keys = definition.key.of(batch);
        sample.take(batch.size(), row -> keys[row]);
        for (int row = 0; row < batch.size(); row++) {
            Either<?, ?> either = (Either<?, ?>) batch.rows()[row];
            boolean isEvent = either.left().isPresent();
            scratch.flag(isEvent).number(isEvent || definition.rowsAreTimed ? batch.times()[row] : Long.MIN_VALUE);
            either.left().ifPresent(event -> definition.events.write(event, scratch));
            either.right().ifPresent(value -> definition.rows.write(value, scratch));
            definition.key.mail(keys[row], context).drain(scratch);
        }
    }

    @Override
    public void receive(List<ByteReader> mail) {
        int arrival = 0;
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                byte[] key = in.block();
                byte[] content = in.block();
                ByteReader head = new ByteReader(content);
                byte[] order = scratch.flag(head.flag())
                        .sortable(context.round())
                        .fixed(arrival++)
                        .take();
                long time = head.number();
                if (time == Long.MIN_VALUE) {
                    handle(time, key, content);
                } else {
                    waiting.set(time, order, key, content);
                }
            }
        }
    }

    private void handle(long time, byte[] key, byte[] content) {
        byte[] stored = StoredKeys.ofValue(context, key);
        Optional<ByteReader> row = context.store().get(stored).map(context::reader);
        row.ifPresent(ByteReader::flag);
        long validSince = row.map(ByteReader::number).orElse(Long.MIN_VALUE);
        ByteReader in = context.reader(content);
        boolean isEvent = in.flag();
        in.number(); // the time
        if (isEvent) {
            Optional<Object> valid = row.map(definition.rows::read).filter(each -> !definition.deletes.test(each));
            context.emit(definition.join.apply(definition.events.read(in), valid), time);
        } else if (!definition.rowsAreTimed && definition.deletes.test(definition.rows.read(in))) {
            context.store().delete(stored);
        } else if (time >= validSince) {
            context.store().put(stored, content);
        }
    }

    @Override
    public boolean fire() {
        return waiting.fire(eventTime(), this::handle);
    }

    @Override
    public long nextDue() {
        return waiting.nextDue();
    }
}
