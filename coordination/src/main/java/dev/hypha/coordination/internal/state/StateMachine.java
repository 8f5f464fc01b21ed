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
public final class StateMachine {
    private static final RecordCodec<Image> CODEC = new RecordCodec<>(Image.class);
    private static final int DIGESTS_KEPT = 16;

    private final RegisterTable registers;
    private final LockTable locks;
    private final Sessions sessions;
    private final SequencedMap<Long, Result.Digested> digests = new LinkedHashMap<>();
    private Entry.Stamp time;

    /// The content of a snapshot.
    public record Image(
            Entry.Stamp time, RegisterTable.Image registers, LockTable.Image locks, List<Sessions.Image> sessions) {}

    private StateMachine(Image image, Consumer<Command.Claim> settled) {
        time = image.time();
        registers = new RegisterTable(image.registers());
        locks = new LockTable(image.locks(), settled);
        sessions = new Sessions(image.sessions());
    }

    /// Creates an empty state.
    ///
    /// @param base all revisions and tokens are larger
    /// @param settled receives each claim that stops waiting or ends
    public static StateMachine empty(long base, Consumer<Command.Claim> settled) {
        return new StateMachine(
                new Image(
                        new Entry.Stamp(0, 0),
                        new RegisterTable.Image(base, base, Map.of()),
                        new LockTable.Image(base, List.of()),
                        List.of()),
                settled);
    }

    public static StateMachine restore(byte[] snapshot, Consumer<Command.Claim> settled) {
        return new StateMachine(CODEC.decode(snapshot), settled);
    }

    public byte[] snapshot() {
        return CODEC.encode(new Image(time, registers.image(), locks.image(), sessions.image()));
    }

    public Result apply(long index, Entry entry) {
        Entry.Stamp stamp = entry.stamp();
        if (stamp.term() >= time.term()) { // the clock of an earlier leader may be ahead of its successor's
            time = new Entry.Stamp(stamp.term(), Math.max(time.millis(), stamp.millis()));
        }
        locks.expire(now());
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
        };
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
            case Query.DigestOf(long id) -> Objects.<Result>requireNonNullElse(digests.get(id), Result.NOT_YET);
        };
    }

    /// The group's time at the last entry, in milliseconds.
    public long now() {
        return time.millis();
    }

    /// The group's time at which the next claim expires.
    public long nextExpiry() {
        return locks.nextExpiry();
    }

    public Optional<Result.Digested> lastDigest() {
        return digests.isEmpty()
                ? Optional.empty()
                : Optional.of(digests.sequencedValues().getLast());
    }
}
