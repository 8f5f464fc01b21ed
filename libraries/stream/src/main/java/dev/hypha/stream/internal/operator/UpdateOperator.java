package dev.hypha.stream.internal.operator;

import dev.hypha.stream.Update;
import dev.hypha.stream.Window;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Shape;
import java.util.List;
import java.util.Optional;

/// Aggregates windows whose results are updated. Workers send their partial results in every round, and the owner keeps
/// one value for each key and window, with timers for its next update, its end, and its deletion.
public final class UpdateOperator extends KeyedOperator {
    /// A step with such windows.
    ///
    /// @param period the milliseconds of the clock between a change and its update, or 0 if open windows give none
    /// @param lateness the milliseconds of event time for which a closed window is kept
    public record Definition(Aggregation aggregation, Windowing.Grid grid, long period, long lateness)
            implements KeyedOperator.Blueprint {
        @Override
        public Shape shape() {
            return aggregation.shape();
        }

        @Override
        public KeyedOperator create(StepContext context) {
            return new UpdateOperator(context, this);
        }
    }

    private final Definition definition;
    private final Aggregation aggregation;
    private final Windowing.Grid grid;
    private final Partials partials;
    private final Cells cells;
    private final Batch counted = new Batch();
    private final ByteWriter scratch = new ByteWriter();

    /// These fire by the clock, and the others by event time.
    private final Timers updates;

    private final Timers ends;
    private final Timers deletions;

    private UpdateOperator(StepContext context, Definition definition) {
        super(context);
        this.definition = definition;
        this.aggregation = definition.aggregation;
        this.grid = definition.grid;
        this.partials = new Partials(context, aggregation, grid);
        this.cells = aggregation.cells().get();
        this.updates = new Timers(context, 'u');
        this.ends = new Timers(context, 'e');
        this.deletions = new Timers(context, 'd');
    }

    private boolean isKept(long end) {
        return end + definition.lateness > eventTime();
    }

    @Override
    public void accept(Batch batch) {
        if (isKept(grid.endAfter(batch.earliest()))) {
            partials.add(batch, sample);
            return;
        }
        for (int row = 0; row < batch.size(); row++) {
            long time = batch.times()[row];
            long end = grid.endAfter(time);
            if (!isKept(end)) {
                aggregation.late(batch.rows()[row], time, Window.of(grid.start(end), end), eventTime(), context);
            }
            counted.add(batch.rows()[row], time); // it may count in later sliding windows
        }
        partials.add(counted, sample);
        counted.clear();
    }

    @Override
    public void flush(long time) {
        partials.flush();
    }

    @Override
    public void receive(List<ByteReader> mail) {
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                in.octet(); // the partition
                long pane = in.number();
                for (ByteReader block = context.reader(in.block()); block.hasMore(); ) {
                    Object key = aggregation.key().codec().read(block);
                    load(block);
                    cells.write(0, scratch);
                    add(key, pane, scratch.take());
                }
            }
        }
    }

    /// Makes an accumulator the only one of [#cells].
    private void load(ByteReader accumulator) {
        cells.clear();
        cells.grow(1);
        cells.merge(0, accumulator);
    }

    private void add(Object key, long pane, byte[] partial) {
        byte[] bytes = aggregation.key().codec().encode(key);
        for (long end = grid.endAfter(pane); grid.start(end) <= pane; end = grid.endAfter(end)) {
            if (isKept(end)) {
                try {
                    new Value(bytes, end).add(partial);
                } catch (LongCells.Overflow e) {
                    throw Aggregation.overflow(key, pane, context);
                }
            }
        }
    }

    @Override
    public boolean fire() {
        // Ends go first: they make a waiting update needless, and must come before their window's deletion.
        return ends.fire(eventTime(), (_, key, end) -> new Value(key, end).close())
                && deletions.fire(eventTime(), (_, key, end) -> new Value(key, end).delete())
                && updates.fire(context.now(), (_, key, end) -> new Value(key, end).update());
    }

    @Override
    public long nextDue() {
        return ends.nextDue();
    }

    /// The stored value of a key in a window. While it is in use, [#cells] has its accumulator.
    private final class Value {
        private final byte[] key;
        private final long end;
        private final byte[] stored;
        private final boolean exists;
        private long revision;
        private boolean isChanged;

        Value(byte[] key, byte[] end) {
            this(key, new ByteReader(end).sortable());
        }

        Value(byte[] key, long end) {
            this.key = key;
            this.end = end;
            this.stored = context.key('v')
                    .sortable(end)
                    .block(key)
                    .octet(Partitions.of(key))
                    .take();
            Optional<ByteReader> found = context.store().get(stored).map(context::reader);
            this.exists = found.isPresent();
            found.ifPresent(in -> {
                revision = in.number();
                isChanged = in.flag();
                load(in);
            });
        }

        void add(byte[] partial) {
            if (exists) {
                cells.merge(0, context.reader(partial));
            } else {
                load(context.reader(partial));
            }
            if (!isChanged) {
                set(ends, end - 1); // fires at once in a closed window
                if (definition.period > 0 && end > eventTime()) {
                    set(updates, context.now() + definition.period - 1);
                }
            }
            save(true);
        }

        void update() {
            if (isChanged && end > eventTime()) {
                emit();
            }
        }

        void close() {
            emit();
            set(deletions, end + definition.lateness - 1);
        }

        void delete() {
            if (isKept(end)) { // the job was resumed with more time for corrections
                set(deletions, end + definition.lateness - 1);
            } else {
                context.store().delete(stored);
            }
        }

        private void emit() {
            revision++;
            save(false);
            context.emit(
                    new Update<>(
                            aggregation.key().codec().read(new ByteReader(key)),
                            grid.label(end),
                            cells.result(0),
                            revision,
                            end <= eventTime()),
                    end - 1);
        }

        private void set(Timers timers, long time) {
            byte[] window = scratch.sortable(end).take();
            timers.set(time, window, key, window);
        }

        private void save(boolean changed) {
            cells.write(0, scratch.number(revision).flag(changed));
            context.store().put(stored, scratch.take());
        }
    }
}
