package dev.hypha.stream.internal.operator;

import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.Columns;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Aggregates the events of a worker by pane and key before they are sent. So a frequent key costs its owner no more
/// than a rare one. If keys hardly repeat, the search for them is left out for a while.
final class Partials {
    private static final int WEIGHT_MAX = Thresholds.of(1 << 18, 8);
    private static final int OBJECT_KEYS_MAX = Thresholds.of(1 << 16, 4);
    private static final int UNSEARCHED_FLUSHES = 15;

    private record Pane(long start, long end, Keys.Index index) {}

    private final StepContext context;
    private final Windowing.Grid grid;
    private final Keys keys;
    private final Cells cells;
    private final NavigableMap<Long, Pane> panes = new TreeMap<>();
    private final ByteWriter[] blocks = new ByteWriter[Partitions.COUNT];
    private final BitSet filled = new BitSet();
    private final int[] slots = new int[Columns.ROWS];
    private long events;
    private int unsearched;

    Partials(StepContext context, Aggregation aggregation, Windowing.Grid grid) {
        this.context = context;
        this.grid = grid;
        this.keys = aggregation.key().table();
        this.cells = aggregation.cells().get();
        Arrays.setAll(blocks, _ -> new ByteWriter());
    }

    void add(Batch batch, KeySample sample) {
        keys.load(batch);
        long[] times = batch.times();
        for (int from = 0, to; from < batch.size(); from = to) {
            Pane pane = pane(times[from]);
            to = batch.earliest() >= pane.start && batch.latest() < pane.end ? batch.size() : from + 1;
            while (to < batch.size() && times[to] >= pane.start && times[to] < pane.end) {
                to++;
            }
            if (unsearched > 0) {
                keys.append(pane.index, from, to, slots);
            } else {
                keys.find(pane.index, from, to, slots);
            }
        }
        cells.grow(keys.size);
        try {
            cells.add(batch, slots);
        } catch (LongCells.Overflow e) {
            int row = IntStream.range(0, batch.size())
                    .filter(each -> slots[each] == e.slot)
                    .findFirst()
                    .orElseThrow();
            throw Aggregation.overflow(keys.key(e.slot), times[row], context);
        }
        sample.take(batch.size(), row -> keys.key(slots[row]));
        events += batch.size();
        if (cells.weight() >= WEIGHT_MAX || (keys instanceof ObjectKeys && keys.size >= OBJECT_KEYS_MAX)) {
            flush();
        }
    }

    private Pane pane(long time) {
        Map.Entry<Long, Pane> before = panes.floorEntry(time);
        if (before != null && time < before.getValue().end) {
            return before.getValue();
        }
        return panes.computeIfAbsent(
                grid.paneStart(time), start -> new Pane(start, grid.paneEnd(start), new Keys.Index()));
    }

    long nextDue() {
        return panes.isEmpty() ? Long.MAX_VALUE : grid.endAfter(panes.firstKey());
    }

    /// Mails one block for each pane and partition.
    void flush() {
        for (Pane pane : panes.values()) {
            for (int each = 0; each < pane.index.size; each++) {
                int slot = pane.index.slots[each];
                int partition = keys.partition(slot);
                keys.write(slot, blocks[partition]);
                cells.write(slot, blocks[partition]);
                filled.set(partition);
            }
            for (int partition = filled.nextSetBit(0); partition >= 0; partition = filled.nextSetBit(partition + 1)) {
                context.mail(partition).octet(partition).number(pane.start).drain(blocks[partition]);
            }
            filled.clear();
        }
        boolean hardlyRepeat = keys.size >= WEIGHT_MAX / 8 && keys.size * 10L > events * 9;
        unsearched = unsearched > 0 ? unsearched - 1 : hardlyRepeat ? UNSEARCHED_FLUSHES : 0;
        panes.clear();
        keys.clear();
        cells.clear();
        events = 0;
    }
}
