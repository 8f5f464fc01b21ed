package dev.hypha.stream.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/// Lets one of several processes run a job, by pieces in the store of its checkpoints. It only saves work: two jobs on
/// one store give the right results too, but make each other recover.
///
/// The holder has created the piece with the highest number, and rewrites it with a rising count. Others compare that
/// count by their own clocks, and create the next number when it has stood still or says that the lease is free. Used
/// by one thread.
public final class JobLease {
    /// The first word of a piece.
    private static final String VERSION = "1";

    private static final String FREE = VERSION + " free";
    private static final String PART = "holder";

    private final CheckpointStore store;
    private final String scope;
    private final Duration expiry;
    private final LongSupplier nanos;
    private final String holder = UUID.randomUUID().toString();
    private Optional<CheckpointKey> held = Optional.empty();
    private long renewals;
    private String seen = "";
    private long seenNanos;

    /// @param expiry how long a holder may be silent
    public JobLease(CheckpointStore store, String job, Duration expiry, LongSupplier nanos) {
        this.store = store;
        this.scope = "stream-leases/" + job;
        this.expiry = expiry;
        this.nanos = nanos;
    }

    /// Renews or takes the lease, and returns whether this process has it.
    public boolean hold() {
        List<CheckpointKey> all = store.list(scope);
        Optional<CheckpointKey> newest = all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
        if (newest.isPresent() && newest.equals(held)) {
            store.save(newest.get(), nextText());
            return true;
        }
        held = Optional.empty();
        if (newest.isPresent() && !isOver(newest.get())) {
            return false;
        }
        CheckpointKey next =
                new CheckpointKey(scope, newest.map(CheckpointKey::number).orElse(0L) + 1, PART);
        // The number may also be free because it was used and deleted since the list.
        if (store.create(next, nextText()) && store.list(scope).getLast().equals(next)) {
            held = Optional.of(next);
            store.delete(all);
        }
        return held.isPresent();
    }

    private ByteBuffer nextText() {
        return UTF_8.encode(VERSION + " " + holder + " " + ++renewals);
    }

    private boolean isOver(CheckpointKey key) {
        String text =
                store.load(key).map(bytes -> UTF_8.decode(bytes).toString()).orElse("");
        if (!seen.equals(key + text)) {
            seen = key + text;
            seenNanos = nanos.getAsLong();
        }
        return text.equals(FREE) || nanos.getAsLong() - seenNanos >= expiry.toNanos();
    }

    /// Lets the next process begin at once.
    public void release() {
        held.ifPresent(key -> store.save(key, UTF_8.encode(FREE)));
        held = Optional.empty();
    }
}
