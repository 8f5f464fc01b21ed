package dev.hypha.coordination.internal.state;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The whole state of a group. It reads the time only from entries, so all replicas decide alike. Not thread safe.
///
/// A group is in format 1, which every release reads, until its first [Command.Advance]. Till then its snapshots and
/// digests are those of the earliest release, byte for byte.
public final class StateMachine {
    private static final RecordCodec<Image> CODEC = new RecordCodec<>(Image.class);
    private static final RecordCodec<Image2> CODEC_2 = new RecordCodec<>(Image2.class, 2);
    private static final int DIGESTS_KEPT = 16;

    private final RegisterTable registers;
    private final LockTable locks;
    private final Sessions sessions;
    private final Lifetimes lifetimes;
    private final SkippedRevisions skipped;
    private final WriteOutcomes outcomes;
    private final SequencedMap<Long, Result.Digested> digests = new LinkedHashMap<>();
    private Entry.Stamp time;
    private int format;

    /// The content of a snapshot.
    public record Image(
            Entry.Stamp time, RegisterTable.Image registers, LockTable.Image locks, List<Sessions.Image> sessions) {}

    /// The content of a snapshot in format 2.
    public record Image2(
            Image first,
            List<Lifetimes.Lifetime> lifetimes,
            List<SkippedRevisions.Gap> gaps,
            List<WriteOutcomes.Outcome> outcomes) {}

    private StateMachine(Image image, Consumer<Object> changed) {
        this(1, new Image2(image, List.of(), List.of(), List.of()), changed);
    }

    private StateMachine(int format, Image2 image, Consumer<Object> changed) {
        this.format = format;
        time = image.first().time();
        lifetimes = new Lifetimes(image.lifetimes());
        skipped = new SkippedRevisions(image.gaps());
        outcomes = new WriteOutcomes(image.outcomes());
        registers = new RegisterTable(image.first().registers(), lifetimes, skipped, changed::accept);
        locks = new LockTable(image.first().locks(), changed::accept, token -> end(lifetimes.ownedBy(token)));
        sessions = new Sessions(image.first().sessions());
    }

    /// Creates an empty state.
    ///
    /// @param base all revisions and tokens are larger
    /// @param changed receives each claim that stops waiting or ends, and the space of each changed register
    public static StateMachine empty(long base, Consumer<Object> changed) {
        return new StateMachine(
                new Image(
                        new Entry.Stamp(0, 0),
                        new RegisterTable.Image(base, base, Map.of()),
                        new LockTable.Image(base, List.of()),
                        List.of()),
                changed);
    }

    public static StateMachine restore(byte[] snapshot, Consumer<Object> changed) {
        return CODEC.reads(snapshot)
                ? new StateMachine(CODEC.decode(snapshot), changed)
                : new StateMachine(2, CODEC_2.decode(snapshot), changed);
    }

    public byte[] snapshot() {
        Image first = new Image(time, registers.image(), locks.image(), sessions.image());
        return format == 1
                ? CODEC.encode(first)
                : CODEC_2.encode(new Image2(first, lifetimes.image(), skipped.image(), outcomes.image()));
    }

    public Result apply(long index, Entry entry) {
        Entry.Stamp stamp = entry.stamp();
        if (stamp.term() >= time.term()) { // the clock of an earlier leader may be ahead of its successor's
            time = new Entry.Stamp(stamp.term(), Math.max(time.millis(), stamp.millis()));
        }
        locks.expire(now());
        end(lifetimes.expired(now()));
        outcomes.expire(now());
        format = Math.max(format, entry.command().format());
        return entry.origin().equals(Entry.Origin.NONE)
                ? run(index, entry.command())
                : sessions.once(entry.origin(), now(), () -> run(index, entry.command()));
    }

    private Result run(long index, Command command) {
        return switch (command) {
            case Command.Transaction transaction -> registers.commit(transaction, locks);
            case Command.Acquire acquire -> locks.acquire(acquire, now());
            case Command.Renew(var claim) -> locks.renew(claim, now());
            case Command.Release(var claim) -> locks.release(claim, now());
            case Command.Tick() -> Result.DONE;
            case Command.Digest(long id) -> digest(id, index);
            case Command.Advance advance
            when advance.equals(Command.droppingEmptySpaces()) -> {
                registers.dropEmptySpaces();
                yield Result.DONE;
            }
            case Command.Advance(long floor) -> {
                registers.advance(floor);
                locks.advance(floor);
                yield Result.DONE;
            }
            case Command.Identified(var id, var transaction) ->
                outcomes.once(
                        new WriteOutcomes.Key(transaction.space(), id),
                        now(),
                        () -> registers.commit(transaction, locks));
            case Command.Settle(String space, var id) -> outcomes.settle(new WriteOutcomes.Key(space, id), now());
            case Command.Expiring(var transaction, var ttl) ->
                commitUntil(transaction, now() + ttl.toMillis(), Optional.empty());
            case Command.Owned(var transaction, var owner) ->
                locks.isHeld(owner.lock(), owner.token())
                        ? commitUntil(transaction, Long.MAX_VALUE, Optional.of(owner.token()))
                        : RegisterTable.notHeld(transaction.writes().getFirst().key(), owner);
            case Command.DeletePrefix(String space, String prefix) -> registers.deleteAll(space, prefix);
            case Command.RenewFor(var claim, var ttl) -> locks.renewFor(claim, ttl, now());
            case Command.Revoke(String lock, long token) -> locks.revoke(lock, token, now());
        };
    }

    private Result commitUntil(Command.Transaction transaction, long expiry, Optional<Long> token) {
        Result result = registers.commit(transaction, locks);
        if (result instanceof Result.Written) {
            transaction
                    .writes()
                    .forEach(write -> lifetimes.put(new Lifetimes.Lifetime(write.space(), write.key(), expiry, token)));
        }
        return result;
    }

    private void end(List<Lifetimes.Lifetime> over) {
        for (Lifetimes.Lifetime each : over) {
            lifetimes.remove(each.space(), each.key());
            registers.delete(each.space(), each.key());
        }
    }

    private Result digest(long id, long index) {
        try {
            digests.put(
                    id,
                    new Result.Digested(
                            index,
                            HexFormat.of()
                                    .formatHex(
                                            MessageDigest.getInstance("SHA-256").digest(snapshot()))));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
        if (digests.size() > DIGESTS_KEPT) {
            digests.pollFirstEntry();
        }
        return Result.DONE;
    }

    /// Answers a query.
    ///
    /// @param now the group's current time, which only the ages in the list of locks depend on
    public Result query(Query query, LongSupplier now) {
        return switch (query) {
            case Query.Get(String space, String key) -> registers.get(space, key);
            case Query.Range(String space, String prefix) -> registers.range(space, prefix);
            case Query.ChangesAfter changes -> registers.changes(changes);
            case Query.Turn(var claim) -> {
                Result status = locks.status(claim);
                yield status instanceof Result.Behind ? Result.NOT_YET : status;
            }
            case Query.AllLocks() -> new Result.Locks(locks.list(now.getAsLong()));
            case Query.OneLock(String lock) ->
                new Result.Locks(locks.describe(lock, now.getAsLong()).stream().toList());
            case Query.Usage() -> registers.usage();
            case Query.Lasting(String space) -> registers.lasting(space);
            case Query.DigestOf(long id) -> Objects.<Result>requireNonNullElse(digests.get(id), Result.NOT_YET);
        };
    }

    /// The group's time at the last entry, in milliseconds.
    public long now() {
        return time.millis();
    }

    /// The group's time at which the next claim or register expires.
    public long nextExpiry() {
        return Math.min(locks.nextExpiry(), lifetimes.nextExpiry());
    }

    /// Whether it is time for [Command#droppingEmptySpaces].
    public boolean hasManyEmptySpaces() {
        return registers.hasManyEmptySpaces();
    }

    /// The term of the last leader whose clock has counted.
    public long term() {
        return time.term();
    }

    /// The format that a replica must know to hold this state.
    public int format() {
        return format;
    }

    public Optional<Result.Digested> lastDigest() {
        return digests.isEmpty()
                ? Optional.empty()
                : Optional.of(digests.sequencedValues().getLast());
    }
}
