package dev.hypha.durable.internal.store;

import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Millis;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The waits of calls. A signal's row is made by whoever comes first, the [sender][Inbox] or the call. It gets a value
/// or is closed, never both, so every run reads the same answer.
public final class Waits {
    /// The name of the deadline of `Call.within`.
    private static final String WITHIN = "within";

    private static final long LOCKED_MILLIS_MIN = 250;
    private static final long LOCKED_MILLIS_MAX = 10_000;

    private final Database database;

    /// The kinds of waits.
    public enum Kind {
        SLEEP(RowKind.SLEEP, RowKind.SLEEP_BEGAN),
        SIGNAL(RowKind.SIGNAL, RowKind.SIGNAL_BEGAN),
        /// For the first of several events. Its value names that event.
        FIRST(RowKind.FIRST, RowKind.FIRST_BEGAN),
        /// The time limit of a wait for a call, for one attempt. Its beginning is not stored.
        DEADLINE(RowKind.DEADLINE, RowKind.DEADLINE);

        private final RowKind row;
        private final RowKind beginning;

        Kind(RowKind row, RowKind beginning) {
            this.row = row;
            this.beginning = beginning;
        }
    }

    /// What has happened to the value of a signal. It is stored in lower case.
    public enum State {
        OPEN,
        /// The time has passed without one.
        OVER,
        /// The call has got it.
        READ,
        /// The call has got an exception instead. While it is a dead letter, another value may replace this one.
        UNREADABLE,
        /// It blocks the call until it is replaced: a saga could not read it, or strict signals found it misspelt.
        DOUBTED,
        /// It was doubted, and sent again.
        CONFIRMED
    }

    /// What a call waits for.
    public record Key(RunId run, Kind kind, String name) {
        public History.Operation operation() {
            return new History.Operation(kind.row.text(), name);
        }
    }

    /// The state of a wait.
    ///
    /// @param expires when it ends, by the store's clock; or when to look again, while a sender's transaction is
    ///     open
    /// @param value the JSON of the signal
    public record Wait(long expires, Optional<String> value, State state) {
        /// Whether its time has passed without a value, for good.
        public boolean over() {
            return value.isEmpty() && state == State.OVER;
        }
    }

    private record Found(OptionalLong expires, Optional<String> value, State state, long now) {
        boolean isOpen() {
            return value.isEmpty() && state != State.OVER;
        }
    }

    Waits(Database database) {
        this.database = database;
    }

    static String stored(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /// Reads a wait. It begins if it is new, and is closed if its time has passed.
    ///
    /// @param events what can give it a value, beside a signal of its own name
    /// @return empty if a write was needed, and this is not the current run
    public Optional<Wait> check(Key key, long millis, List<Event> events) {
        Optional<Found> found = read(key);
        if (found.isEmpty() || (found.get().expires().isEmpty() && found.get().isOpen())) {
            begin(key, millis);
            found = read(key).filter(it -> it.expires().isPresent() || !it.isOpen());
        } else if (found.get().expires().isEmpty()
                && found.get().state() == State.OPEN
                && !new History(database).add(key.run(), key.operation(), false)) { // the signal came before its wait
            return Optional.empty();
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        long now = found.get().now();
        long expires = found.get().expires().orElse(now);
        if (key.kind() == Kind.SLEEP || key.kind() == Kind.DEADLINE) {
            return Optional.of(new Wait(expires, Optional.empty(), expires <= now ? State.OVER : State.OPEN));
        }
        if (found.get().isOpen() && (expires <= now || !events.isEmpty())) {
            if (!database.briefly(sql -> decide(sql, key, events, expires, now))) {
                return Optional.empty();
            }
            found = read(key);
        }
        long next =
                expires > now ? expires : now + Math.clamp((now - expires) / 2, LOCKED_MILLIS_MIN, LOCKED_MILLIS_MAX);
        return found.map(it -> new Wait(next, it.value(), it.state()));
    }

    /// The second row is for the timeline, and the third is the entry of the [History].
    private void begin(Key key, long millis) {
        var _ = database.run(Database.Mode.BRIEF_SINGLE, true, sql -> {
            sql.update(
                    """
                    INSERT INTO $waits (seq, kind, name, expires, value)
                    SELECT seq, kind, name, number, value FROM $queue, (
                        SELECT ? AS kind, ? AS name, {now} + ? AS number, CAST(NULL AS text) AS value, 1 AS is_wait
                        UNION ALL SELECT ?, ?, {now}, NULL, 0
                        UNION ALL SELECT ?, ?, {next token}, CAST({now} AS text), 0) added
                    WHERE {run} AND (is_wait = 1 OR ? = 1)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET expires = COALESCE($waits.expires, excluded.expires)
                    """,
                    key.kind().row,
                    key.name(),
                    millis,
                    key.kind().beginning,
                    key.name(),
                    RowKind.ENTRY,
                    key.operation().stored(),
                    key.run().seq(),
                    key.run().token(),
                    key.kind() != Kind.DEADLINE);
            sql.dialect().tookToken(sql);
            return true;
        });
    }

    /// Gives an open wait its first event, or closes it. A sender that has locked it began in time, and may win.
    private static boolean decide(Sql sql, Key key, List<Event> events, long expires, long now) throws SQLException {
        long seq = key.run().seq();
        if (!sql.exists("SELECT 1 FROM $queue WHERE {run}", seq, key.run().token())) {
            return false;
        }
        String row = "seq = ? AND kind = ? AND name = ? AND value IS NULL AND state = 'open'";
        if (sql.exists("SELECT 1 FROM $waits WHERE " + row + " {skip}", seq, key.kind().row, key.name())) {
            Optional<Inbox.Taken> message = events.isEmpty() || key.kind() == Kind.FIRST
                    ? Optional.empty()
                    : Inbox.take(sql, seq, events.getFirst().name(), expires);
            Optional<String> value = key.kind() == Kind.FIRST
                    ? FirstEvent.among(sql, seq, events, expires).map(Json::write)
                    : message.map(Inbox.Taken::json);
            if (value.isPresent()) {
                sql.update("UPDATE $waits SET value = ? WHERE " + row, value, seq, key.kind().row, key.name());
                noteEnd(sql, key, message.map(Inbox.Taken::name));
                // This is progress. Else three kills would poison a busy workflow that has no steps.
                sql.update(
                        "UPDATE $queue SET crashes = 0, lost = '' WHERE {run} AND crashes > 0",
                        seq,
                        key.run().token());
            } else if (expires <= now) {
                sql.update("UPDATE $waits SET state = 'over' WHERE " + row, seq, key.kind().row, key.name());
            }
        }
        return true;
    }

    /// @param message the name of the one that the wait has taken
    private static void noteEnd(Sql sql, Key key, Optional<String> message) throws SQLException {
        sql.update(
                "INSERT INTO $waits (seq, kind, name, expires, value) VALUES (?, ?, ?, {now}, ?) ON CONFLICT DO NOTHING",
                key.run().seq(),
                key.kind() == Kind.FIRST ? RowKind.FIRST_CAME : RowKind.SIGNAL_CAME,
                key.name(),
                message);
    }

    private Optional<Found> read(Key key) {
        return database.read(sql -> sql.first(
                "SELECT expires, value, state, {now} AS now FROM $waits WHERE seq = ? AND kind = ? AND name = ?",
                row -> new Found(
                        Sql.optionalLong(row, "expires"),
                        Sql.optional(row, "value"),
                        stateNamed(row.getString("state")),
                        row.getLong("now")),
                key.run().seq(),
                key.kind().row,
                key.name()));
    }

    private static State stateNamed(String name) {
        return Stream.of(State.values())
                .filter(each -> stored(each).equals(name))
                .findFirst()
                .orElse(State.OPEN);
    }

    /// Notes what the call has made of a signal.
    ///
    /// @return false if the signal has changed since it was read
    public boolean mark(Key key, Wait read, State state) {
        return read.state() == state
                || database.run(
                                Database.Mode.BRIEF_SINGLE,
                                true,
                                sql -> sql.update(
                                        "UPDATE $waits SET state = ? WHERE seq = ? AND kind = 'signal' AND name = ? AND value = ? AND state IN (?, ?)",
                                        stored(state),
                                        key.run().seq(),
                                        key.name(),
                                        read.value(),
                                        stored(read.state()),
                                        stored(state)))
                        > 0;
    }

    static void keepDeadline(Sql sql, long seq, OptionalLong deadline) throws SQLException {
        if (deadline.isPresent()) {
            sql.update(
                    "INSERT INTO $waits (seq, kind, name, expires) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    seq,
                    RowKind.DEADLINE,
                    WITHIN,
                    deadline);
        }
    }

    /// When the `within` of a run ends that has left memory.
    public long deadline(RunId run) {
        return read(new Key(run, Kind.DEADLINE, WITHIN))
                .map(it -> it.expires().orElse(Millis.MAX))
                .orElse(Millis.MAX);
    }
}
