package dev.hypha.stream.internal.operator;

import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.Window;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Aggregates tumbling, sliding and calendar windows. It fires them in the order of their ends, partition by partition.
final class WindowOperator extends KeyedOperator {
    private static final Logger LOG = LoggerFactory.getLogger(WindowOperator.class);

    private final Aggregation aggregation;
    private final Windowing.Grid grid;
    private final Partials partials;
    private final PaneBlocks blocks;
    private final Batch counted = new Batch();

    /// For each partition, the end of the last window that has fired, and of the next one.
    private final long[] fired = new long[Partitions.COUNT];

    private final long[] due = new long[Partitions.COUNT];

    private boolean hasWarned;

    WindowOperator(StepContext context, Aggregation aggregation, Windowing.Grid grid) {
        super(context);
        this.aggregation = aggregation;
        this.grid = grid;
        this.partials = new Partials(context, aggregation, grid);
        this.blocks = new PaneBlocks(context, aggregation);
        for (int partition = 0; partition < Partitions.COUNT; partition++) {
            fired[partition] = context.store()
                    .get(firedKey(partition))
                    .map(bytes -> new ByteReader(bytes).number())
                    .orElse(Long.MIN_VALUE);
            schedule(partition);
        }
    }

    private byte[] firedKey(int partition) {
        return context.key('f').octet(partition).take();
    }

    private void schedule(int partition) {
        due[partition] = blocks.isEmpty(partition)
                ? Long.MAX_VALUE
                : grid.endAfter(Math.max(fired[partition], blocks.firstPane(partition)));
    }

    private boolean isLate(long time) {
        return time < eventTime() && grid.endAfter(time) <= eventTime();
    }

    /// Whether a sliding window that contains a time has not closed yet.
    private boolean hasOpenWindow(long time) {
        return eventTime() != Long.MAX_VALUE && grid.start(grid.endAfter(eventTime())) <= time;
    }

    @Override
    public void restore(long time) {
        super.restore(time);
        // Only a reset of event time goes back behind windows that have fired.
        for (int partition = 0; partition < Partitions.COUNT; partition++) {
            if (fired[partition] > time) {
                setFired(partition, time);
                schedule(partition);
            }
        }
    }

    private void setFired(int partition, long time) {
        fired[partition] = time;
        context.store().put(firedKey(partition), new ByteWriter().number(time).take());
    }

    @Override
    public void accept(Batch batch) {
        if (!isLate(batch.earliest())) {
            partials.add(batch, sample);
            return;
        }
        for (int row = 0; row < batch.size(); row++) {
            long time = batch.times()[row];
            if (!isLate(time) || setAside(batch.rows()[row], time)) {
                counted.add(batch.rows()[row], time);
            }
        }
        partials.add(counted, sample);
        counted.clear();
    }

    /// Handles a late event, and returns whether it still counts.
    private boolean setAside(Object event, long time) {
        long end = grid.endAfter(time);
        boolean isKept = aggregation.late(event, time, Window.of(grid.start(end), end), eventTime(), context);
        boolean counts = hasOpenWindow(time) && context.defaults() == StreamDefaults.CURRENT;
        if (isKept && counts && !hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "a late event of {} goes to lateTo, and also counts in the open windows of the {}; add it only to the closed ones, or give the job 'defaults: second-release'",
                    Instant.ofEpochMilli(time),
                    context.label());
        }
        return counts;
    }

    @Override
    public void flush(long time) {
        if (partials.nextDue() <= time) {
            partials.flush();
        }
    }

    @Override
    public void receive(List<ByteReader> mail) {
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                int partition = in.octet();
                long pane = in.number();
                if (isLate(pane)) { // its closed windows must not fire, though they were empty in this partition
                    setFired(partition, Math.max(fired[partition], Math.min(due[partition] - 1, eventTime())));
                }
                blocks.add(partition, pane, in.block());
                schedule(partition);
            }
        }
    }

    @Override
    public boolean fire() {
        for (long end = firstDue(); end <= eventTime() && end != Long.MAX_VALUE; end = firstDue()) {
            if (!fire(end)) {
                return false;
            }
        }
        return true;
    }

    private boolean fire(long end) {
        Object window = grid.label(end);
        long stillNeeded = grid.start(grid.endAfter(end));
        for (int partition = 0; partition < Partitions.COUNT; partition++) {
            if (due[partition] == end) {
                if (!context.hasRoom()) {
                    return false;
                }
                // A result has the window's last millisecond, because the end itself belongs to the next window.
                blocks.aggregate(
                        partition,
                        end,
                        (key, value) -> context.emit(aggregation.results().create(key, window, value), end - 1));
                blocks.deleteBefore(partition, stillNeeded);
                if (stillNeeded < end) { // the remaining panes do not show that this window has fired
                    setFired(partition, end);
                }
                schedule(partition);
            }
        }
        return true;
    }

    private long firstDue() {
        long first = Long.MAX_VALUE;
        for (long end : due) {
            first = Math.min(first, end);
        }
        return first;
    }

    @Override
    public long heapBytes() {
        return blocks.heapBytes();
    }

    @Override
    public long nextDue() {
        return Math.min(firstDue(), partials.nextDue());
    }
}
