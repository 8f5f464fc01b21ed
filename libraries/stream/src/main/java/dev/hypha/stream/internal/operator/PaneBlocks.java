package dev.hypha.stream.internal.operator;

import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The blocks of partial results that a worker owns, by partition and pane. A block is stored as it arrives, without
/// reading the state. Blocks are merged when their window fires, or when they have grown to several times their merged
/// size. So the heap only needs room for one partition of one window.
final class PaneBlocks {
    private static final char SECTION = 'b';
    private static final int BLOCK_BYTES = Thresholds.of(1 << 20, 16);

    /// What a block is counted as beyond its length, so that many tiny blocks are merged too.
    private static final int OVERHEAD_BYTES = 64;

    private static final int UNMERGED_BYTES = 2048;

    /// A [Chain] with its key and its node in a map.
    private static final int CHAIN_BYTES = 96;

    private static final class Chain {
        int blocks;
        long bytes;
        long mergedBytes;
    }

    private final StepContext context;
    private final Keys keys;
    private final Keys.Index index = new Keys.Index();
    private final Cells cells;
    private final List<NavigableMap<Long, Chain>> partitions = Stream.<NavigableMap<Long, Chain>>generate(TreeMap::new)
            .limit(Partitions.COUNT)
            .toList();

    PaneBlocks(StepContext context, Aggregation aggregation) {
        this.context = context;
        this.keys = aggregation.key().table();
        this.cells = aggregation.cells().get();
        byte[] end = context.key((char) (SECTION + 1)).take();
        var entry = context.store().first(context.key(SECTION).take(), end);
        while (entry.isPresent()) {
            byte[] key = entry.get().getKey();
            Chain chain =
                    chain(Partitions.ofStored(key), StoredKeys.afterSection(key).sortable());
            chain.blocks++;
            chain.bytes += entry.get().getValue().length + OVERHEAD_BYTES;
            entry = context.store().first(Arrays.copyOf(key, key.length + 1), end);
        }
    }

    private Chain chain(int partition, long pane) {
        return partitions.get(partition).computeIfAbsent(pane, _ -> new Chain());
    }

    private byte[] key(int partition, long pane, int block) {
        return context.key(SECTION).sortable(pane).fixed(block).octet(partition).take();
    }

    boolean isEmpty(int partition) {
        return partitions.get(partition).isEmpty();
    }

    /// The size of the index, which is on the heap with any store.
    long heapBytes() {
        return CHAIN_BYTES * partitions.stream().mapToLong(Map::size).sum();
    }

    long firstPane(int partition) {
        return partitions.get(partition).firstKey();
    }

    void add(int partition, long pane, byte[] block) {
        Chain chain = chain(partition, pane);
        append(partition, pane, chain, block);
        if (chain.blocks == 1) {
            chain.mergedBytes = chain.bytes;
        } else if (chain.bytes > 3 * chain.mergedBytes + UNMERGED_BYTES) {
            compact(partition, pane, chain);
        }
    }

    private void append(int partition, long pane, Chain chain, byte[] block) {
        context.store().put(key(partition, pane, chain.blocks++), block);
        chain.bytes += block.length + OVERHEAD_BYTES;
    }

    private void compact(int partition, long pane, Chain chain) {
        merge(partition, pane, chain);
        delete(partition, pane, chain);
        ByteWriter block = new ByteWriter();
        for (int slot = 0; slot < keys.size; slot++) {
            keys.write(slot, block);
            cells.write(slot, block);
            if (block.size() >= BLOCK_BYTES || slot == keys.size - 1) {
                append(partition, pane, chain, block.take());
            }
        }
        chain.mergedBytes = chain.bytes;
        reset();
    }

    /// Passes on the result of each key over all panes before a time.
    void aggregate(int partition, long end, BiConsumer<Object, Object> results) {
        partitions.get(partition).headMap(end).forEach((pane, chain) -> merge(partition, pane, chain));
        for (int slot = 0; slot < keys.size; slot++) {
            results.accept(keys.key(slot), cells.result(slot));
        }
        reset();
    }

    void deleteBefore(int partition, long time) {
        while (!isEmpty(partition) && firstPane(partition) < time) {
            Map.Entry<Long, Chain> pane = partitions.get(partition).pollFirstEntry();
            delete(partition, pane.getKey(), pane.getValue());
        }
    }

    private void merge(int partition, long pane, Chain chain) {
        for (int block = 0; block < chain.blocks; block++) {
            ByteReader in = context.reader(
                    context.store().get(key(partition, pane, block)).orElseThrow());
            while (in.hasMore()) {
                int slot = keys.read(index, in);
                cells.grow(keys.size);
                try {
                    cells.merge(slot, in);
                } catch (LongCells.Overflow e) {
                    throw Aggregation.overflow(keys.key(slot), pane, context);
                }
            }
        }
    }

    private void delete(int partition, long pane, Chain chain) {
        while (chain.blocks > 0) {
            context.store().delete(key(partition, pane, --chain.blocks));
        }
        chain.bytes = 0;
    }

    private void reset() {
        index.clear();
        keys.clear();
        cells.clear();
    }
}
