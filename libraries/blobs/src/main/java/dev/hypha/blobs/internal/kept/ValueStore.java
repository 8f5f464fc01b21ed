package dev.hypha.blobs.internal.kept;

import dev.hypha.blobs.internal.kept.ValueDisk.ValueFile;
import dev.hypha.blobs.internal.transfer.Draft;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.OnceLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The values that pipelines have left on this worker. Each lives for the grace after its last renewal. Thread safe.
public final class ValueStore {
    private static final int FIRST_BYTES = 1 << 12;

    final ValueDisk disk;

    private final HeapBudget<StoredValue> heap;
    private final Duration grace;
    private final Map<String, StoredValue> values = new ConcurrentHashMap<>();
    private final OnceLog warnings = new OnceLog(ValueStore.class);

    /// @param heapBytes what the objects may take together
    public ValueStore(ValueDisk disk, long heapBytes, Duration grace) {
        this.disk = disk;
        this.heap = new HeapBudget<>(heapBytes);
        this.grace = grace;
    }

    public Duration grace() {
        return grace;
    }

    public long heapBytes() {
        return heap.usedBytes();
    }

    /// Adds an object, which stays in the heap and does not end until [#settle].
    public void add(String id, Object object, long bytes, ValueCodec codec) {
        StoredValue value = new StoredValue(id);
        value.codec = codec;
        value.heapBytes = bytes;
        value.object = object;
        values.putIfAbsent(id, value);
    }

    /// Adds a file in the same way.
    void add(String id, ValueFile file) {
        StoredValue value = new StoredValue(id);
        value.file = file;
        if (values.putIfAbsent(id, value) != null) {
            disk.delete(file);
        }
    }

    /// Starts the lifetime of a value, and counts it against the heap.
    ///
    /// @throws java.io.UncheckedIOException if values must leave the heap, and the disk is full
    public void settle(String id) {
        @Nullable StoredValue value = values.get(id);
        if (value != null) {
            value.endsAtNanos = OptionalLong.of(System.nanoTime() + grace.toNanos());
            if (value.object != null) {
                used(value);
            }
        }
    }

    boolean has(String id) {
        return values.containsKey(id);
    }

    /// Returns an object from the heap or from its file; empty if this worker does not have it.
    ///
    /// @param codec that of the reader
    Optional<Object> read(String id, ValueCodec codec) {
        @Nullable StoredValue value = values.get(id);
        if (value == null) {
            return Optional.empty();
        }
        @Nullable Object object = value.object;
        if (object == null || !codec.equals(value.codec)) {
            object = load(value, codec);
        }
        if (object != null && value.endsAtNanos.isPresent()) {
            used(value);
        }
        return Optional.ofNullable(object);
    }

    private @Nullable Object load(StoredValue value, ValueCodec codec) {
        synchronized (value) {
            if (value.object != null && codec.equals(value.codec)) {
                return value.object;
            }
            @Nullable ValueFile file = wholeFileOf(value.id).orElse(null);
            if (file == null) {
                return null;
            }
            try {
                Object object = decode(file.read(0, Math.toIntExact(file.bytes())), codec);
                value.object = null; // so that no reader without the lock sees it beside the other codec
                value.codec = codec;
                value.heapBytes = ObjectSizes.estimate(object);
                value.object = object;
                return object;
            } catch (IOException e) {
                dropDamaged(value.id);
                return null;
            }
        }
    }

    static Object decode(byte[] encoded, ValueCodec codec) {
        return Objects.requireNonNull(new WireReader(codec, ByteBuffer.wrap(encoded)).readValue());
    }

    private void used(StoredValue value) {
        heap.use(value, value.heapBytes).forEach(this::spill);
        if (!values.containsKey(value.id)) {
            heap.remove(value);
        }
    }

    private void spill(StoredValue value) {
        synchronized (value) {
            try {
                if (fileOf(value.id).isPresent()) {
                    value.object = null;
                }
            } catch (WireException e) {
                warnings.warn("spill", e.getMessage() + ". It stays in the heap, although that is short");
            }
        }
    }

    /// The file of a value, which is written now if it has none.
    ///
    /// @throws WireException if the object is too large for that
    Optional<ValueFile> fileOf(String id) {
        @Nullable StoredValue value = values.get(id);
        if (value == null || value.file != null) {
            return Optional.ofNullable(value).map(it -> it.file);
        }
        synchronized (value) {
            if (value.file == null && !value.isDropped) {
                value.file = encode(value);
            }
            return Optional.ofNullable(value.file);
        }
    }

    /// Like [#fileOf], and checks its content.
    Optional<ValueFile> wholeFileOf(String id) {
        Optional<ValueFile> file = fileOf(id);
        if (file.isPresent() && !file.get().isWhole()) {
            dropDamaged(id);
            return Optional.empty();
        }
        return file;
    }

    private ValueFile encode(StoredValue value) {
        WireWriter out = new WireWriter(Objects.requireNonNull(value.codec), ByteBuffer.allocate(FIRST_BYTES));
        try {
            out.writeValue(value.object);
        } catch (WireException e) {
            throw new WireException(
                    "HYP-PIPE-002 a kept value of about " + MemorySizes.text(value.heapBytes) + " can neither go to a"
                            + " file nor to another node; split it into several: " + e.getMessage(),
                    e);
        }
        try (ValueDisk.Draft draft = disk.new Draft()) {
            draft.append(out.buffer().array(), 0, out.buffer().position());
            return draft.finish();
        }
    }

    /// Renews values.
    ///
    /// @return the positions of those that this worker has
    BitSet keep(List<String> ids) {
        BitSet found = new BitSet();
        OptionalLong end = OptionalLong.of(System.nanoTime() + grace.toNanos());
        for (int i = 0; i < ids.size(); i++) {
            @Nullable StoredValue value = values.get(ids.get(i));
            if (value != null) {
                value.endsAtNanos = end;
                found.set(i);
            }
        }
        return found;
    }

    void dropDamaged(String id) {
        if (has(id)) { // else its file was deleted with it just now
            warnings.warn(
                    "damage",
                    "HYP-PIPE-002 a file of a pipeline was changed or deleted, so its value counts as lost; look for a"
                            + " cleaner of temporary files or a failing disk, or set blobs.folder");
            drop(id);
        }
    }

    public void drop(String id) {
        @Nullable StoredValue value = values.remove(id);
        if (value != null) {
            heap.remove(value);
            synchronized (value) {
                value.isDropped = true;
                value.object = null;
                Optional.ofNullable(value.file).ifPresent(disk::delete);
            }
        }
    }

    void dropExpired() {
        long now = System.nanoTime();
        for (StoredValue each : values.values()) {
            if (each.endsAtNanos.stream().anyMatch(end -> now - end >= 0)) {
                drop(each.id);
            }
        }
    }

    void close() {
        values.keySet().forEach(this::drop);
        disk.close();
    }
}
