package dev.hypha.coordination.internal.state;

import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.internal.state.Command.Claim;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The locks of a group. Each has a queue of claims, whose first one holds it. Waiters expire like holders, so a lock
/// is never granted to a process that has stopped renewing.
public final class LockTable {
    private final Map<String, SequencedMap<Long, Lease>> queues = new TreeMap<>();
    private final NavigableSet<Lease> byExpiry = new TreeSet<>(Comparator.comparingLong(Lease::expiry)
            .thenComparingLong(lease -> lease.claim().id())
            .thenComparing(lease -> lease.claim().lock()));
    private final Consumer<Claim> settled;
    private final LongConsumer holdEnded;
    private long lastToken;

    /// A claim in a queue.
    ///
    /// @param token 0 while it waits
    /// @param since when it began to wait, or to hold
    public record Lease(Command.Acquire request, long token, long since, long expiry) {
        Claim claim() {
            return request.claim();
        }
    }

    public record Image(long lastToken, List<Lease> leases) {}

    /// Creates a table that reports each claim that is granted or removed, and the token of each hold that ends.
    public LockTable(Image image, Consumer<Claim> settled, LongConsumer holdEnded) {
        this.holdEnded = holdEnded;
        this.settled = settled;
        this.lastToken = image.lastToken();
        image.leases().forEach(this::put);
    }

    /// The token of the latest hold.
    public long lastToken() {
        return lastToken;
    }

    Image image() {
        return new Image(
                lastToken,
                queues.values().stream()
                        .flatMap(queue -> queue.values().stream())
                        .toList());
    }

    public Result acquire(Command.Acquire request, long now) {
        @Nullable Lease holder = first(request.claim().lock());
        if (holder != null && !request.queue()) {
            return new Result.Behind(holder.request().owner());
        }
        if (find(request.claim()) == null) {
            put(new Lease(
                    request,
                    holder == null ? ++lastToken : 0,
                    now,
                    now + request.ttl().toMillis()));
        }
        return status(request.claim());
    }

    Result renew(Claim claim, long now) {
        @Nullable Lease lease = find(claim);
        if (lease != null) {
            put(new Lease(
                    lease.request(),
                    lease.token(),
                    lease.since(),
                    now + lease.request().ttl().toMillis()));
        }
        return status(claim);
    }

    public Result renewFor(Claim claim, Duration ttl, long now) {
        @Nullable Lease lease = find(claim);
        if (lease != null) {
            Command.Acquire request = new Command.Acquire(
                    claim, ttl, lease.request().owner(), lease.request().queue());
            put(new Lease(request, lease.token(), lease.since(), now + ttl.toMillis()));
        }
        return status(claim);
    }

    public Result revoke(String lock, long token, long now) {
        @Nullable Lease holder = first(lock);
        return holder != null && holder.token() == token ? release(holder.claim(), now) : Result.GONE;
    }

    void advance(long floor) {
        lastToken = Math.max(lastToken, floor);
    }

    public Result release(Claim claim, long now) {
        @Nullable Lease lease = find(claim);
        if (lease != null) {
            remove(lease);
            grant(claim.lock(), now);
        }
        return Result.DONE;
    }

    /// Removes all expired claims before it grants their locks.
    void expire(long now) {
        if (nextExpiry() > now) {
            return;
        }
        List<Lease> expired =
                byExpiry.stream().takeWhile(lease -> lease.expiry() <= now).toList();
        expired.forEach(this::remove);
        expired.forEach(lease -> grant(lease.claim().lock(), now));
    }

    long nextExpiry() {
        return byExpiry.isEmpty() ? Long.MAX_VALUE : byExpiry.first().expiry();
    }

    public Result status(Claim claim) {
        @Nullable Lease holder = first(claim.lock());
        if (holder == null || find(claim) == null) {
            return Result.GONE;
        }
        return holder.claim().id() == claim.id()
                ? new Result.Granted(holder.token())
                : new Result.Behind(holder.request().owner());
    }

    public boolean isHeld(String lock, long token) {
        @Nullable Lease holder = first(lock);
        return holder != null && holder.token() == token;
    }

    public List<LockInfo> list(long now) {
        return queues.keySet().stream()
                .flatMap(lock -> describe(lock, now).stream())
                .toList();
    }

    public Optional<LockInfo> describe(String lock, long now) {
        return Optional.ofNullable(queues.get(lock)).map(queue -> {
            List<LockInfo.Claimant> claimants = queue.values().stream()
                    .map(lease -> new LockInfo.Claimant(
                            lease.request().owner().node(),
                            lease.request().owner().task(),
                            Duration.ofMillis(Math.max(0, now - lease.since())),
                            Duration.ofMillis(Math.max(0, lease.expiry() - now))))
                    .toList();
            return new LockInfo(
                    lock,
                    queue.sequencedValues().getFirst().token(),
                    claimants.getFirst(),
                    claimants.subList(1, claimants.size()));
        });
    }

    private void grant(String lock, long now) {
        @Nullable Lease next = first(lock);
        if (next != null && next.token() == 0) {
            put(new Lease(next.request(), ++lastToken, now, next.expiry()));
            settled.accept(next.claim());
        }
    }

    private @Nullable Lease first(String lock) {
        @Nullable SequencedMap<Long, Lease> queue = queues.get(lock);
        return queue == null ? null : queue.sequencedValues().getFirst();
    }

    private @Nullable Lease find(Claim claim) {
        @Nullable Map<Long, Lease> queue = queues.get(claim.lock());
        return queue == null ? null : queue.get(claim.id());
    }

    private void put(Lease lease) {
        @Nullable
        Lease before = queues.computeIfAbsent(lease.claim().lock(), _ -> new LinkedHashMap<>())
                .put(lease.claim().id(), lease);
        if (before != null) {
            byExpiry.remove(before);
        }
        byExpiry.add(lease);
    }

    private void remove(Lease lease) {
        Map<Long, Lease> queue = Objects.requireNonNull(queues.get(lease.claim().lock()));
        queue.remove(lease.claim().id());
        if (queue.isEmpty()) {
            queues.remove(lease.claim().lock());
        }
        byExpiry.remove(lease);
        settled.accept(lease.claim());
        if (lease.token() != 0) {
            holdEnded.accept(lease.token());
        }
    }
}
