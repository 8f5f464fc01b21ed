package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import dev.hypha.spi.ValueCodec;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// This node's copy of one share. Times are milliseconds of the clock of [Leases]. Thread safe.
final class Lease {
    final ValueKey key;
    final String owner;
    /// Of the bytes whose hash was found right.
    final long checksum;

    volatile long endsAt;
    volatile long usedAt;

    /// Whether this node answers for the value. Otherwise the copy is spare.
    volatile boolean isKept;

    /// The other node that keeps the value.
    volatile @Nullable NodeId partner;

    /// When to make sure that the partner has it.
    volatile long checkAt;

    /// What calls get, by the codec of their unit. The collector takes it before the heap runs out, and the next call
    /// decodes it again.
    final Map<ValueCodec, SoftReference<Object>> values = new ConcurrentHashMap<>();

    /// By the codec of their unit, whose classes they have.
    private final Map<ValueCodec, DerivedObjects> derived = new HashMap<>();

    private @Nullable MappedFile mapped;
    private boolean dropped;

    Lease(ValueKey key, String owner, long checksum) {
        this.checksum = checksum;
        this.key = key;
        this.owner = owner;
    }

    @Nullable
    Object value(ValueCodec codec) {
        @Nullable SoftReference<Object> value = values.get(codec);
        return value == null ? null : value.get();
    }

    synchronized MappedFile map(Path file) throws IOException {
        if (dropped) {
            throw new NoSuchFileException(file.toString());
        } else if (mapped == null) {
            mapped = new MappedFile(file);
        }
        return mapped;
    }

    /// Returns the derived objects, which the caller must leave.
    synchronized DerivedObjects enterDerived(ValueCodec codec) {
        DerivedObjects objects = derived.computeIfAbsent(codec, _ -> new DerivedObjects());
        objects.enter();
        if (dropped) {
            objects.end();
        }
        return objects;
    }

    /// Forgets what has the classes of a unit.
    synchronized void forget(ValueCodec codec) {
        values.remove(codec);
        Optional.ofNullable(derived.remove(codec)).ifPresent(DerivedObjects::end);
    }

    synchronized void unmap() {
        derived.values().forEach(DerivedObjects::end);
        if (!dropped && mapped != null) {
            mapped.release();
        }
        dropped = true;
    }

    LeaseInfo info(long now) {
        return new LeaseInfo(
                key.name(), key.bytes(), key.isFile(), owner, isKept, Duration.ofMillis(Math.max(0, endsAt - now)));
    }
}
