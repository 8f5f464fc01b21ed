package dev.hypha.stream.internal.operator;

import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.Columns;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.Window;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Aggregates the events of a round into parts of sessions before they are sent, as [Partials] does for other windows.
/// Parts may overlap each other, because the owner of their key merges them anyway.
final class SessionParts {
    private static final int WEIGHT_MAX = Thresholds.of(1 << 17, 4);
    private static final int NONE = -1;

    /// How many parts of its key an event is compared with.
    private static final int SEARCHED_MAX = 4;

    /// An event behind event time. Only the owner of its key knows whether it lies in an open session.
    ///
    /// @param event empty unless the program keeps late events
    private record Behind(int key, int part, ByteBuffer event) {}

    private final List<Behind> behind = new ArrayList<>();
    private final Aggregation aggregation;
    private final StepContext context;
    private final KeySelector selector;
    private final long gap;
    private final boolean isStrict;
    private final Keys keys;
    private final Keys.Index index = new Keys.Index();
    private final Cells cells;
    private final ByteWriter scratch = new ByteWriter();
    private final int[] keyOfRow = new int[Columns.ROWS];
    private final int[] partOfRow = new int[Columns.ROWS];

    /// For each key, its newest part.
    private int[] newest = {};

    // For each part. That of a late event has no key.
    private int[] keyOfPart = {};
    private int[] older = {};
    private long[] starts = {};
    private long[] ends = {};
    private int parts;

    SessionParts(StepContext context, Aggregation aggregation, Windowing.Sessions sessions) {
        this.context = context;
        this.selector = aggregation.key();
        this.gap = sessions.gap();
        this.isStrict = sessions.isStrict();
        this.aggregation = aggregation;
        this.keys = selector.table();
        this.cells = aggregation.cells().get();
    }

    /// Adds a batch.
    void add(Batch batch, long eventTime, KeySample sample) {
        int known = keys.size;
        keys.load(batch);
        keys.find(index, 0, batch.size(), keyOfRow);
        makeRoom(batch.size());
        Arrays.fill(newest, known, keys.size, NONE);
        long[] times = batch.times();
        for (int row = 0; row < batch.size(); row++) {
            partOfRow[row] = times[row] < eventTime
                    ? addBehind(keyOfRow[row], batch.rows()[row], times[row], eventTime)
                    : extend(keyOfRow[row], times[row]);
        }
        cells.grow(parts);
        try {
            cells.add(batch, partOfRow);
        } catch (LongCells.Overflow e) {
            throw Aggregation.overflow(keys.key(keyOfPart[e.slot]), starts[e.slot], context);
        }
        sample.take(batch.size(), row -> keys.key(keyOfRow[row]));
        if (cells.weight() >= WEIGHT_MAX) {
            flush();
        }
    }

    private int addBehind(int key, Object event, long time, long eventTime) {
        if (isStrict || context.hasOldWorkers() || context.defaults() == StreamDefaults.SECOND_RELEASE) {
            aggregation.late(event, time, Window.of(time, time + gap), eventTime, context);
        } else {
            behind.add(new Behind(
                    key,
                    parts,
                    ByteBuffer.wrap(aggregation
                            .keptEvents()
                            .map(codec -> codec.encode(event))
                            .orElse(new byte[0]))));
        }
        return begin(NONE, time);
    }

    /// There are no more keys than parts.
    private void makeRoom(int rows) {
        if (parts + rows > starts.length) {
            int size = 2 * (parts + rows);
            newest = Arrays.copyOf(newest, size);
            keyOfPart = Arrays.copyOf(keyOfPart, size);
            older = Arrays.copyOf(older, size);
            starts = Arrays.copyOf(starts, size);
            ends = Arrays.copyOf(ends, size);
        }
    }

    private int extend(int key, long time) {
        for (int part = newest[key], left = SEARCHED_MAX; part != NONE && left > 0; part = older[part], left--) {
            if (time < ends[part] && starts[part] < time + gap) {
                starts[part] = Math.min(starts[part], time);
                ends[part] = Math.max(ends[part], time + gap);
                return part;
            }
        }
        older[parts] = newest[key];
        newest[key] = parts;
        return begin(key, time);
    }

    private int begin(int key, long time) {
        keyOfPart[parts] = key;
        starts[parts] = time;
        ends[parts] = time + gap;
        return parts++;
    }

    /// Mails each part to the owner of its key. That of an event behind event time ends where it starts.
    void flush() {
        for (int part = 0; part < parts; part++) {
            if (keyOfPart[part] != NONE) {
                cells.write(part, scratch);
                selector.mail(keys.key(keyOfPart[part]), context)
                        .number(starts[part])
                        .number(ends[part])
                        .drain(scratch);
            }
        }
        for (Behind each : behind) {
            cells.write(each.part, scratch);
            selector.mail(keys.key(each.key), context)
                    .number(starts[each.part])
                    .number(starts[each.part])
                    .block(Bytes.of(each.event))
                    .drain(scratch);
        }
        behind.clear();
        parts = 0;
        index.clear();
        keys.clear();
        cells.clear();
    }
}
