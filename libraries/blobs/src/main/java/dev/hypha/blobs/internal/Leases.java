package dev.hypha.blobs.internal;

import dev.hypha.blobs.internal.transfer.Draft;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The copies that this node has, and the room that they take. Thread safe.
final class Leases {
    static final Duration LIFETIME_MAX = Duration.ofDays(365);

    /// A spare copy that was read within this time is in use.
    static final Duration IN_USE = Duration.ofMinutes(1);

    /// What the smallest blob costs, which also limits their number.
    private static final long BLOCK_BYTES = 4096;

    private static final int ENDED_MAX = 20_000;

    private final BlobFiles files;
    private final long diskBytes;
    private final long clientBytes;
    private final LongSupplier clock;
    private final Map<String, Lease> byKey = new ConcurrentHashMap<>();
    private final Map<String, Long> keptByOwner = new HashMap<>();
    private long used;

    /// The ids of the shares that were closed last. A copy that was on its way must not bring one back.
    private final SequencedSet<String> ended = new LinkedHashSet<>();

    /// @param clock milliseconds that never go back
    Leases(BlobFiles files, long diskBytes, long clientBytes, LongSupplier clock) {
        this.files = files;
        this.diskBytes = diskBytes;
        this.clientBytes = clientBytes;
        this.clock = clock;
    }

    long now() {
        return clock.getAsLong();
    }

    @Nullable
    Lease find(String key) {
        return byKey.get(key);
    }

    Collection<Lease> all() {
        return byKey.values();
    }

    synchronized long usedBytes() {
        return used;
    }

    synchronized boolean hasEnded(ValueKey key) {
        return ended.contains(key.id());
    }

    /// Reserves room for a blob, which [#commit] or [#discard] must follow.
    ///
    /// @param isKept false if a call waits for it. Then even spare copies that are in use make room
    synchronized DraftValue begin(ValueKey key, String owner, boolean isKept) throws Refusal {
        if (isKept) {
            checkQuota(key, owner);
        }
        makeRoom(key, isKept ? now() - IN_USE.toMillis() : Long.MAX_VALUE);
        // The tenth beyond the limit spares a node that is always full a collection for each file.
        long allowed = Math.max(diskBytes - used, diskBytes / 10);
        ClosedFiles.makeRoom(cost(key), () -> Math.min(allowed, files.freeBytes()));
        try {
            DraftValue draft =
                    new DraftValue(key, owner, isKept, new Draft(files.newDraft(), key.bytes(), key.digest()));
            charge(key, owner, isKept, 1);
            return draft;
        } catch (IOException e) {
            throw new Refusal(files.trouble(e));
        }
    }

    private void checkQuota(ValueKey key, String owner) throws Refusal {
        long kept = keptByOwner.getOrDefault(owner, 0L);
        if (cost(key) > clientBytes - kept) {
            throw new Refusal("keeps " + kept + " bytes for " + owner + ", and at most " + clientBytes
                    + "; close other shares, or raise blobs.client-bytes");
        }
    }

    private void makeRoom(ValueKey key, long unusedSince) throws Refusal {
        if (cost(key) <= diskBytes - used) {
            return;
        }
        List<Map.Entry<Long, Lease>> spare = all().stream()
                .filter(each -> !each.isKept && each.usedAt <= unusedSince)
                .map(each -> Map.entry(each.usedAt, each))
                .sorted(Comparator.comparing(Map.Entry::getKey))
                .toList();
        long needed = used
                - spare.stream().mapToLong(each -> cost(each.getValue().key)).sum();
        if (cost(key) > diskBytes - needed) {
            throw new Refusal("needs " + needed + " bytes for other values, and may use " + diskBytes
                    + "; close other shares, or raise blobs.disk-bytes");
        }
        for (int each = 0; cost(key) > diskBytes - used; each++) {
            drop(spare.get(each).getValue());
        }
    }

    private static long cost(ValueKey key) {
        return Math.max(key.bytes(), BLOCK_BYTES);
    }

    private void charge(ValueKey key, String owner, boolean isKept, int sign) {
        used += sign * cost(key);
        if (isKept) {
            keptByOwner.merge(owner, sign * cost(key), (sum, more) -> sum + more == 0 ? null : sum + more);
        }
    }

    /// Turns a sealed draft into a lease.
    ///
    /// @return empty if the share was closed meanwhile
    synchronized Optional<Lease> commit(DraftValue draft, Duration lifetime) throws Refusal {
        @Nullable Lease before = find(draft.key().text());
        if (before != null || hasEnded(draft.key())) {
            discard(draft);
            if (before != null && draft.isKept()) {
                keep(before);
            }
            return Optional.ofNullable(before);
        }
        try {
            files.add(draft.key().digest(), draft.content().file());
        } catch (IOException e) {
            discard(draft);
            throw new Refusal(files.trouble(e));
        }
        Lease lease = new Lease(draft.key(), draft.owner(), draft.content().checksum());
        lease.isKept = draft.isKept();
        lease.usedAt = now();
        lease.checkAt = Long.MAX_VALUE;
        renew(lease, lifetime);
        byKey.put(draft.key().text(), lease);
        return Optional.of(lease);
    }

    synchronized void discard(DraftValue draft) {
        charge(draft.key(), draft.owner(), draft.isKept(), -1);
        BlobFiles.delete(draft.content().file());
    }

    /// Makes a spare copy a kept one.
    synchronized void keep(Lease lease) throws Refusal {
        if (!lease.isKept && lease.equals(find(lease.key.text()))) {
            checkQuota(lease.key, lease.owner);
            charge(lease.key, lease.owner, false, -1);
            charge(lease.key, lease.owner, true, 1);
            lease.isKept = true;
        }
    }

    void renew(Lease lease, Duration lifetime) {
        lease.endsAt = now() + Math.clamp(TimeUnit.MILLISECONDS.convert(lifetime), 0, LIFETIME_MAX.toMillis());
    }

    /// Removes a copy of a value that may live on elsewhere.
    ///
    /// @return false if it was removed before
    synchronized boolean drop(Lease lease) {
        if (!byKey.remove(lease.key.text(), lease)) {
            return false;
        }
        charge(lease.key, lease.owner, lease.isKept, -1);
        lease.unmap();
        files.release(lease.key.digest());
        return true;
    }

    /// Removes the copy of a share that was closed, and takes no other.
    synchronized void end(ValueKey key) {
        if (ended.add(key.id()) && ended.size() > ENDED_MAX) {
            ended.removeFirst();
        }
        Optional.ofNullable(find(key.text())).ifPresent(this::drop);
    }

    /// Returns whether this node had the value.
    boolean endNamed(String name) {
        List<ValueKey> keys = all().stream()
                .map(each -> each.key)
                .filter(each -> each.name().equals(name))
                .toList();
        keys.forEach(this::end);
        return !keys.isEmpty();
    }

    void dropExpired() {
        all().stream().filter(each -> each.endsAt <= now()).forEach(this::drop);
    }
}
