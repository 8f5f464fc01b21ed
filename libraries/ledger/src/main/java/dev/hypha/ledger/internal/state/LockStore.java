package dev.hypha.ledger.internal.state;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.LockTable;
import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.coordination.internal.state.Result;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// The locks: a [LockTable] whose changes go through to the cells. All members can read the ids of claims in the log,
/// so an id names a claim only together with its author. The table's times are those of this member, and only shown.
public final class LockStore {
    static final String PREFIX = "l/";
    private static final int CLAIMS_MAX = 10_000;
    private static final String LAST_TOKEN = "last-token";
    private static final String LAST_NUMBER = "last-claim";
    private static final RecordCodec<Lease> CODEC = new RecordCodec<>(Lease.class);

    final LockTable table;
    private final ChangedCells changes;
    private final Timers timers;
    private final LongSupplier clock;
    private final Map<Long, Lease> byNumber = new HashMap<>();
    private final Map<String, Map<Command.Claim, Long>> numbersOfMember = new HashMap<>();
    private final Map<Long, String> authorOfToken = new HashMap<>();
    private long lastNumber;

    /// A claim of a member.
    ///
    /// @param number its id in the table, and its place in the queue
    /// @param token 0 while it waits
    public record Lease(long number, String author, Command.Acquire request, long token) {
        Command.Claim claim() {
            return new Command.Claim(request.claim().lock(), number);
        }

        Command.Acquire inTable() {
            Command.Owner owner =
                    new Command.Owner(new NodeId(author), request.owner().task());
            return new Command.Acquire(claim(), request.ttl(), owner, request.queue());
        }
    }

    LockStore(StoredCells stored, ChangedCells changes, Timers timers, LongSupplier clock, LongConsumer holdEnded) {
        this.changes = changes;
        this.timers = timers;
        this.clock = clock;
        lastNumber = stored.number(LAST_NUMBER);
        stored.below(PREFIX, (_, bytes) -> index(CODEC.decode(bytes)));
        long now = clock.getAsLong();
        List<LockTable.Lease> leases = byNumber.values().stream()
                .sorted(Comparator.comparingLong(Lease::number))
                .map(each -> new LockTable.Lease(
                        each.inTable(),
                        each.token,
                        now,
                        now + each.request.ttl().toMillis()))
                .toList();
        table = new LockTable(new LockTable.Image(stored.number(LAST_TOKEN), leases), this::settled, holdEnded);
    }

    private Map<Command.Claim, Long> numbersOf(String author) {
        return numbersOfMember.computeIfAbsent(author, _ -> new HashMap<>());
    }

    private Optional<Lease> find(String author, Command.Claim claim) {
        return Optional.ofNullable(numbersOf(author).get(claim)).map(byNumber::get);
    }

    Result status(String author, Command.Claim claim) {
        return find(author, claim).map(lease -> table.status(lease.claim())).orElse(Result.GONE);
    }

    boolean isHeldBy(String author, String lock, long token) {
        return author.equals(authorOfToken.get(token)) && table.isHeld(lock, token);
    }

    Result acquire(String author, Command.Acquire request) {
        if (find(author, request.claim()).isPresent()) {
            return status(author, request.claim());
        } else if (numbersOf(author).size() >= CLAIMS_MAX) {
            throw Refusal.overQuota(author + " holds or waits for " + CLAIMS_MAX + " locks; release some");
        }
        Lease lease = new Lease(lastNumber + 1, author, request, 0);
        Result result = table.acquire(lease.inTable(), clock.getAsLong());
        if (result instanceof Result.Granted || request.queue()) {
            changes.putNumber(LAST_NUMBER, ++lastNumber);
            store(new Lease(lease.number, author, request, result instanceof Result.Granted(long token) ? token : 0));
            timers.start(PREFIX + lease.number, request.ttl());
        }
        return result;
    }

    /// @param other a new TTL
    Result renew(String author, Command.Claim claim, Optional<Duration> other) {
        return find(author, claim)
                .map(lease -> {
                    Command.Acquire first = lease.request;
                    Duration ttl = other.orElse(first.ttl());
                    if (other.isPresent()) {
                        Command.Acquire changed = new Command.Acquire(claim, ttl, first.owner(), first.queue());
                        store(new Lease(lease.number, author, changed, lease.token));
                    }
                    timers.start(PREFIX + lease.number, ttl);
                    return table.renewFor(lease.claim(), ttl, clock.getAsLong());
                })
                .orElse(Result.GONE);
    }

    Result release(String author, Command.Claim claim) {
        find(author, claim).ifPresent(lease -> table.release(lease.claim(), clock.getAsLong()));
        return Result.DONE;
    }

    Result revoke(String author, String lock, long token) {
        if (table.isHeld(lock, token) && !isHeldBy(author, lock, token)) {
            throw Refusal.notAllowed("the lock '" + lock + "' is held by " + authorOfToken.get(token)
                    + ", and only that member can release it");
        }
        return table.revoke(lock, token, clock.getAsLong());
    }

    void expire(String cell) {
        Lease lease = Objects.requireNonNull(byNumber.get(Long.parseLong(cell.substring(PREFIX.length()))));
        table.release(lease.claim(), clock.getAsLong());
    }

    /// Follows the table, which has granted or removed a claim.
    private void settled(Command.Claim claim) {
        Lease lease = Objects.requireNonNull(byNumber.get(claim.id()));
        if (table.status(claim) instanceof Result.Granted(long token)) {
            store(new Lease(lease.number, lease.author, lease.request, token));
        } else {
            byNumber.remove(lease.number);
            numbersOf(lease.author).remove(lease.request.claim());
            authorOfToken.remove(lease.token);
            timers.stop(PREFIX + lease.number);
            changes.remove(PREFIX + lease.number);
        }
    }

    private void store(Lease lease) {
        index(lease);
        changes.put(PREFIX + lease.number, () -> CODEC.encode(lease));
        changes.putNumber(LAST_TOKEN, table.lastToken());
    }

    private void index(Lease lease) {
        byNumber.put(lease.number, lease);
        numbersOf(lease.author).put(lease.request.claim(), lease.number);
        if (lease.token != 0) {
            authorOfToken.put(lease.token, lease.author);
        }
    }
}
