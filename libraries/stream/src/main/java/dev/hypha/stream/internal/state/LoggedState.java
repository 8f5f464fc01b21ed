package dev.hypha.stream.internal.state;

import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.state.Checkpoint.Chunk;
import dev.hypha.stream.spi.StateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Logs the changes of a worker's state, so that a checkpoint only stores those. It stores a full copy instead when the
/// changes have outgrown the last one. The format does not depend on the store, or on the number of workers.
public final class LoggedState implements StateStore {
    private static final long LOG_BYTES_MAX = 32 << 20;
    private static final int LOGS_MAX = Thresholds.of(200, 3);

    private final StateStore store;
    private final ByteWriter block = new ByteWriter();
    private final List<byte[]> log = new ArrayList<>();
    private long logBytes;

    /// The entries of [#include].
    private final List<Map.Entry<byte[], byte[]>> included = new ArrayList<>();
    /// The first checkpoint is a full copy, because the restored chunks may have the keys of other workers.
    private boolean needsCopy = true;
    private int logs;

    // The thread that stores a checkpoint sets these. There is one checkpoint at a time.
    private volatile List<Chunk> chain = List.of();
    private volatile long room = LOG_BYTES_MAX;

    public LoggedState(StateStore store) {
        this.store = store;
    }

    /// Applies the entries of a chunk whose keys pass a test.
    public void restore(byte[] chunk, Predicate<byte[]> isWanted) {
        for (ByteReader in = new ByteReader(chunk); in.hasMore(); ) {
            byte[] key = in.block();
            Optional<byte[]> value = in.flag() ? Optional.of(in.block()) : Optional.empty();
            if (isWanted.test(key)) {
                value.ifPresentOrElse(present -> store.put(key, present), () -> store.delete(key));
            }
        }
    }

    /// Whether the next checkpoint should come early, while it can still store the log.
    public boolean wantsCheckpoint() {
        return !needsCopy && logBytes > LOG_BYTES_MAX / 2;
    }

    /// About how much of the heap the entries take. Other stores than [MemoryState] are taken to keep them elsewhere.
    public long heapBytes() {
        return store instanceof MemoryState memory ? memory.heapBytes() : 0;
    }

    /// Adds an entry to the next checkpoint only. The store must not have its key until then.
    public void include(byte[] key, byte[] value) {
        included.add(Map.entry(key, value));
        logPut(key, value);
    }

    /// Captures the state. The result stores it, on any thread, and returns all chunks that restore it.
    public Function<ChunkWriter, List<Chunk>> capture() {
        endBlock();
        List<byte[]> changes = List.copyOf(log);
        boolean copies = needsCopy || (logBytes > 0 && ++logs > LOGS_MAX);
        long left = room - logBytes;
        room = copies ? LOG_BYTES_MAX : left;
        log.clear();
        logBytes = 0;
        needsCopy = false;
        List<Map.Entry<byte[], byte[]>> extra = List.copyOf(included);
        included.clear();
        extra.forEach(each -> logDelete(each.getKey()));
        if (copies) {
            logs = 0;
            StateStore.Snapshot snapshot = store.snapshot();
            return chunks -> copy(snapshot, extra, chunks);
        }
        return chunks -> {
            List<Chunk> longer = Stream.concat(chain.stream(), chunks.finish(changes).stream())
                    .toList();
            chain = longer;
            return longer;
        };
    }

    private List<Chunk> copy(StateStore.Snapshot snapshot, List<Map.Entry<byte[], byte[]>> extra, ChunkWriter chunks) {
        ByteWriter out = new ByteWriter();
        BiConsumer<byte[], byte[]> writer = (key, value) -> {
            if (out.block(key).flag(true).block(value).size() >= ChunkWriter.BLOCK_BYTES) {
                chunks.add(out.take());
            }
        };
        try (snapshot) {
            snapshot.forEach(writer);
        }
        extra.forEach(each -> writer.accept(each.getKey(), each.getValue()));
        chain = chunks.finish(List.of(out.take()));
        room = chain.stream().mapToLong(Chunk::bytes).sum();
        return chain;
    }

    private void endBlock() {
        logBytes += block.size();
        log.add(block.take());
        if (logBytes > Math.min(room, LOG_BYTES_MAX)) {
            needsCopy = true;
            log.clear();
        }
    }

    @Override
    public void put(byte[] key, byte[] value) {
        store.put(key, value);
        logPut(key, value);
    }

    private void logPut(byte[] key, byte[] value) {
        if (!needsCopy && block.block(key).flag(true).block(value).size() >= ChunkWriter.BLOCK_BYTES) {
            endBlock();
        }
    }

    @Override
    public void delete(byte[] key) {
        store.delete(key);
        logDelete(key);
    }

    private void logDelete(byte[] key) {
        if (!needsCopy && block.block(key).flag(false).size() >= ChunkWriter.BLOCK_BYTES) {
            endBlock();
        }
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        return store.get(key);
    }

    @Override
    public Optional<Map.Entry<byte[], byte[]>> first(byte[] from, byte[] to) {
        return store.first(from, to);
    }

    @Override
    public StateStore.Snapshot snapshot() {
        return store.snapshot();
    }

    @Override
    public void close() {
        store.close();
    }
}
