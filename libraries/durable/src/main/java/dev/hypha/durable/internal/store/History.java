package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Names;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/// The order of all that a workflow has done. An entry commits with the step, wait or request that it names.
///
/// Positions come from the counter of tokens, so they also order the entries of a workflow and its children. Workers of
/// earlier releases write no entries. What they have stored is merged in by its time.
public final class History {
    private static final String ENTRIES = """
            SELECT name, expires AS place, CAST(value AS bigint) AS began, state FROM $waits
                WHERE seq = ? AND kind = 'history'
            UNION ALL SELECT 'step ' || substr(id, ?), NULL, submitted, 'derived' FROM $calls c
                WHERE parent = ? AND (SELECT 1 FROM $waits WHERE seq = c.seq AND kind = 'submitter' LIMIT 1) IS NULL
            UNION ALL SELECT kind || ' ' || name, NULL,
                (SELECT expires FROM $waits WHERE seq = w.seq AND kind = w.kind || ' began' AND name = w.name), 'derived'
                FROM $waits w WHERE seq = ? AND kind IN ('sleep', 'signal', 'first', 'compensation', 'final')
                AND (kind <> 'signal' OR expires IS NOT NULL OR state <> 'open')
            UNION ALL SELECT 'carried ', NULL, NULL, 'aside' FROM $waits WHERE seq = ? AND kind = 'carried'
            """;

    /// Parameters: the kind of the row, the operation, its state, and those of the row's source.
    private static final String INSERT = """
            INSERT INTO $waits (seq, kind, name, expires, value, state)
            SELECT seq, ?, ?, {next token}, CAST({now} AS text), ? FROM SOURCE
            ON CONFLICT (seq, kind, name) DO UPDATE SET state = $waits.state
            """;

    private static final String APPEND = INSERT.replace("SOURCE", "$queue WHERE {run}");
    private static final String PROGRESS =
            "UPDATE $queue SET steps = 1, crashes = 0, lost = '', waiting = NULL WHERE {run} AND cancel = 0";

    /// Saves a round trip on PostgreSQL.
    private static final String PROGRESS_AND_APPEND =
            "WITH parent AS (" + PROGRESS + " RETURNING seq) " + INSERT.replace("SOURCE", "parent");

    private final Database database;

    /// What an entry stands for. The kinds are part of the format.
    public record Operation(String kind, String name) {
        public static final Operation CANCEL = new Operation("cancel", "");
        public static final Operation REFUSE_CANCEL = new Operation("final", "");

        /// Is aside in a history that still has [CarriedCompensations].
        public static final Operation CARRIED = new Operation("carried", "");

        public static Operation step(String name) {
            return new Operation("step", name);
        }

        public static Operation compensation(String name) {
            return new Operation("compensation", name);
        }

        public static Operation withdrawal(String name) {
            return new Operation("withdrawal", name);
        }

        public static Operation reply(String wait) {
            return new Operation("reply", wait);
        }

        public static Operation request(String question) {
            return new Operation("request", question);
        }

        public static Operation marker(String name) {
            return new Operation("marker", name);
        }

        /// Says that a marker has been false, which only the timeline reads. Its entry is aside.
        public static Operation unpatched(String marker) {
            return new Operation("unpatched", marker);
        }

        /// Says where code without a marker has last begun to add to the history behind it. Its entry is aside, and
        /// may lack a position.
        public static Operation unasked(String marker) {
            return new Operation("unasked", marker);
        }

        /// Says where code with the marker has last taken over from such code. Its entry is aside.
        public static Operation reasked(String marker) {
            return new Operation("reasked", marker);
        }

        /// Says that an operation has followed a checkpoint. Its entry is aside, and may lack a position.
        public static Operation checkpoint(int hash) {
            return new Operation("checkpoint", Integer.toHexString(hash));
        }

        public boolean isWait() {
            return Set.of("sleep", "signal", "first").contains(kind);
        }

        public boolean isMarker() {
            return kind.equals("marker");
        }

        public boolean isCompensation() {
            return kind.equals("compensation");
        }

        public boolean isCheckpoint() {
            return kind.equals("checkpoint");
        }

        public boolean isRequest() {
            return kind.equals("request");
        }

        /// Whether making it a second time would double an effect.
        public boolean startsWork() {
            return kind.equals("step") || isRequest();
        }

        boolean isWorkOrWait() {
            return startsWork() || isWait();
        }

        String stored() {
            return kind + " " + name;
        }

        static Operation read(String stored) {
            int space = stored.indexOf(' ');
            return new Operation(stored.substring(0, Math.max(0, space)), stored.substring(space + 1));
        }

        /// The name of a request is a hash, which nobody finds in the code.
        @Override
        public String toString() {
            return isRequest() ? "a request (such as submit, send or cancel)" : "the " + kind + " '" + name + "'";
        }
    }

    /// An operation in its place.
    ///
    /// @param isDerived whether an earlier release has stored it
    /// @param isAside whether its position says nothing about the order of the code: changed code has added it
    ///     among older entries, or a retry has left its branch
    public record Entry(
            Operation operation, OptionalLong position, OptionalLong time, boolean isDerived, boolean isAside) {
        /// Whether it is work or a wait that is aside.
        public boolean isAdded() {
            return isAside && position.isPresent() && operation.isWorkOrWait();
        }

        /// Whether this one is certainly the older of two entries.
        public boolean precedes(Entry other) {
            return (position.isPresent() && other.position.isPresent())
                    ? position.getAsLong() < other.position.getAsLong()
                    : time.orElse(Long.MAX_VALUE) < other.time.orElse(Long.MIN_VALUE);
        }
    }

    /// The value of a wait that a run has taken.
    ///
    /// @param topic empty for a signal
    /// @param key that of the message
    public record Received(String name, Optional<String> topic, String key) {
        @Override
        public String toString() {
            return topic.map(it -> "the message '" + key + "' of '" + it + "', which it has taken as '" + name + "'")
                    .orElse("the signal '" + name + "'");
        }
    }

    History(Database database) {
        this.database = database;
    }

    public FailedAttempts failedAttempts() {
        return new FailedAttempts(database, this);
    }

    public CodeStamps codeStamps() {
        return new CodeStamps(database);
    }

    /// The entries of a workflow, the oldest first. Those whose time is unknown come last.
    public List<Entry> of(long seq) {
        Map<Operation, Entry> all = new LinkedHashMap<>();
        database.read(sql -> sql.query(
                        ENTRIES, History::read, seq, Names.stepPrefix(seq).length() + 1, seq, seq, seq))
                .forEach(each -> all.merge(each.operation, each, (one, other) -> one.isDerived ? other : one));
        Deque<Entry> timed = all.values().stream()
                .filter(each -> each.position.isEmpty())
                .sorted(Comparator.comparingLong(each -> each.time.orElse(Long.MAX_VALUE)))
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<Entry> ordered = new ArrayList<>();
        all.values().stream()
                .filter(each -> each.position.isPresent())
                .sorted(Comparator.<Entry>comparingLong(each -> each.position.orElseThrow())
                        .thenComparing(each -> each.operation.equals(Operation.CANCEL)))
                .forEachOrdered(each -> {
                    while (!timed.isEmpty() && timed.getFirst().precedes(each)) {
                        ordered.add(timed.removeFirst());
                    }
                    ordered.add(each);
                });
        ordered.addAll(timed);
        return ordered;
    }

    /// Whether a run has made any of some entries. The others are notes.
    public static boolean hasOperations(List<Entry> entries) {
        return entries.stream().anyMatch(each -> !each.isAside || each.isAdded());
    }

    /// The entries that follow one, the oldest first. There are none if that has no position.
    public List<Entry> after(long seq, Operation operation) {
        return database.read(sql -> sql.query("""
                SELECT name, expires AS place, CAST(value AS bigint) AS began, state FROM $waits
                WHERE seq = ? AND kind = 'history'
                AND expires > (SELECT expires FROM $waits WHERE seq = ? AND kind = 'history' AND name = ?) ORDER BY expires
                """, History::read, seq, seq, operation.stored()));
    }

    /// Whether a marker follows an entry. It reads no other entries.
    public boolean hasMarkerAfter(long seq, Operation operation) {
        return database.read(sql -> sql.exists("""
                SELECT 1 FROM $waits WHERE seq = ? AND kind = 'history' AND name > 'marker ' AND name < 'marker!'
                AND expires > (SELECT expires FROM $waits WHERE seq = ? AND kind = 'history' AND name = ?) LIMIT 1
                """, seq, seq, operation.stored()));
    }

    /// The signals that a workflow has read and the messages that it has taken, by their waits.
    public Map<Operation, Received> received(long seq) {
        return database.read(sql -> sql.query("""
                SELECT * FROM (SELECT name, state,
                    (SELECT value FROM $waits WHERE seq = w.seq AND kind = 'signal came' AND name = w.name) AS message
                    FROM $waits w WHERE seq = ? AND kind = 'signal' AND value IS NOT NULL) found
                WHERE message IS NOT NULL OR state <> 'open'
                """, History::readReceived, seq)).stream()
                .collect(Collectors.toMap(each -> new Operation("signal", each.name), each -> each));
    }

    private static Received readReceived(ResultSet row) throws SQLException {
        Optional<String> message = Sql.optional(row, "message");
        return new Received(
                row.getString("name"),
                message.map(Inbox::topicOf),
                message.map(Inbox::keyOf).orElse(""));
    }

    /// The JSON of the answer to the message that a wait has taken.
    public Optional<String> replyOf(Waits.Key wait) {
        long seq = wait.run().seq();
        return database.read(sql -> sql.first("""
                SELECT value FROM $waits WHERE seq = ? AND kind = 'reply' AND value IS NOT NULL
                AND name = (SELECT value FROM $waits WHERE seq = ? AND kind = 'signal came' AND name = ?)
                """, row -> row.getString(1), seq, seq, wait.name()));
    }

    private static Entry read(ResultSet row) throws SQLException {
        String state = row.getString("state");
        return new Entry(
                Operation.read(row.getString("name")),
                Sql.optionalLong(row, "place"),
                Sql.optionalLong(row, "began"),
                state.equals("derived"),
                state.equals("aside"));
    }

    /// Adds an entry, unless it is there.
    ///
    /// @return false if this is not the current run
    public boolean add(RunId run, Operation operation, boolean isAside) {
        return database.run(Database.Mode.BRIEF_SINGLE, true, sql -> insert(sql, run, operation, isAside));
    }

    /// Adds an entry that is aside, or moves it to the end.
    ///
    /// @return false if this is not the current run
    public boolean renew(RunId run, Operation operation) {
        return database.briefly(sql -> {
            sql.update(
                    "DELETE FROM $waits WHERE seq = (SELECT seq FROM $queue WHERE {run}) AND kind = 'history' AND name = ?",
                    run.seq(),
                    run.token(),
                    operation.stored());
            return insert(sql, run, operation, true);
        });
    }

    static void append(Sql sql, RunId run, Operation operation) throws SQLException {
        var _ = insert(sql, run, operation, false);
    }

    /// Appends a step, which is progress of its parent. This also locks the parent's row, so that a cancellation either
    /// sees the step or prevents it.
    ///
    /// @return false if the parent is cancelled, or this is not its current run
    static boolean appendStep(Sql sql, RunId run, String name) throws SQLException {
        Operation step = Operation.step(name);
        return sql.dialect() instanceof PostgresDialect
                ? sql.update(PROGRESS_AND_APPEND, run.seq(), run.token(), RowKind.ENTRY, step.stored(), "open") > 0
                : sql.update(PROGRESS, run.seq(), run.token()) > 0 && insert(sql, run, step, false);
    }

    private static boolean insert(Sql sql, RunId run, Operation operation, boolean isAside) throws SQLException {
        if (isAside && operation.isWorkOrWait()) {
            FailedAttempts.noteAttempt(sql, run);
        }
        int current = sql.update(
                APPEND, RowKind.ENTRY, operation.stored(), isAside ? "aside" : "open", run.seq(), run.token());
        sql.dialect().tookToken(sql);
        return current > 0;
    }

    /// Adds entries that have neither a position nor a time.
    public void setAside(RunId run, List<Operation> operations) {
        Object names = operations.stream().map(Operation::stored).toArray(String[]::new);
        var _ = database.single(sql -> sql.update("""
                INSERT INTO $waits (seq, kind, name, state) SELECT seq, ?, given.value, 'aside' FROM $queue, {texts}
                WHERE {run} ON CONFLICT DO NOTHING
                """, RowKind.ENTRY, names, run.seq(), run.token()));
    }

    /// Adds an entry on the application's connection, whose user may have no right to the counter.
    public void addByTime(RunId run, Operation operation) {
        var _ = database.single(sql -> sql.update(
                "INSERT INTO $waits (seq, kind, name, value) VALUES (?, ?, ?, CAST({now} AS text)) ON CONFLICT DO NOTHING",
                run.seq(),
                RowKind.ENTRY,
                operation.stored()));
    }

    /// Puts a cancel behind the newest entry. It shares that position, because any client may cancel.
    static void appendCancel(Sql sql, long seq) throws SQLException {
        sql.update("""
                INSERT INTO $waits (seq, kind, name, expires, value, state)
                SELECT seq, ?, ?, max(expires), CAST({now} AS text), 'aside' FROM $waits
                WHERE seq = ? AND kind = 'history' GROUP BY seq
                ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires, value = excluded.value
                """, RowKind.ENTRY, Operation.CANCEL.stored(), seq);
    }

    /// Sets aside how a workflow has handled the failure that ended it, because its retry will take another branch.
    static void leaveFailedBranch(Sql sql, long seq) throws SQLException {
        for (long cause : sql.longs("SELECT cause FROM $outcomes WHERE seq = ? AND cause IS NOT NULL", seq)) {
            // The newest step when it saw the failure. That is noted only if it has acted since.
            for (String lastStep : sql.texts("""
                    SELECT id FROM $calls WHERE seq = COALESCE(
                        (SELECT CAST(value AS bigint) FROM $waits WHERE seq = ? AND kind = 'failure' AND name = ?),
                        (SELECT max(seq) FROM $calls WHERE parent = ?))
                    """, seq, String.valueOf(cause), seq)) {
                sql.update(
                        """
                        UPDATE $waits SET state = 'aside' WHERE seq = ? AND kind = 'history'
                        AND expires > (SELECT expires FROM $waits WHERE seq = ? AND kind = 'history' AND name = ?)
                        """, seq, seq, Operation.step(Names.stepName(lastStep)).stored());
            }
        }
    }
}
