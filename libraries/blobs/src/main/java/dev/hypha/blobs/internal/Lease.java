package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import java.lang.ref.SoftReference;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// This node's copy of one share. Times are milliseconds of the clock of [Leases]. Thread safe.
final class Lease {
    final ValueKey key;
    final String owner;

    volatile long endsAt;
    volatile long usedAt;

    /// Whether this node answers for the value. Otherwise the copy is spare.
    volatile boolean isKept;

    /// The other node that keeps the value.
    volatile @Nullable NodeId partner;

    /// When to make sure that the partner has it.
    volatile long checkAt;

    /// What calls get. The collector takes it before the heap runs out, and the next call decodes it again.
    volatile SoftReference<@Nullable Object> value = new SoftReference<>(null);

    Lease(ValueKey key, String owner) {
        this.key = key;
        this.owner = owner;
    }

    LeaseInfo info(long now) {
        return new LeaseInfo(
                key.name(), key.bytes(), key.isFile(), owner, isKept, Duration.ofMillis(Math.max(0, endsAt - now)));
    }
}
