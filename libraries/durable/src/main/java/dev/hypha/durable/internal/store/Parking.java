package dev.hypha.durable.internal.store;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.Wake;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Keeps waiting parents as rows, and lets them run when what they wait for has come.
///
/// A parked call is `ready`, is due when its wait ends, and has its [Wake] in `waiting`. So it keeps its key, and a
/// worker of any release claims it in time. A signal or the end of an awaited call leaves a notice, which moves that
/// time forward. Workers of the first release with durable calls lose such notices, which [#sweep] repairs.
public final class Parking {
    /// How the reason of a blocked call begins.
    static final String BLOCKED = "is blocked: ";

    private static final int BATCH = 1_000;
    private static final long LOCKED_MILLIS = 1_000;
    private static final long BLOCKED_MILLIS_MIN = 250;
    private static final long BLOCKED_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    private final Database database;

    /// One page of a sweep.
    ///
    /// @param next where to go on; empty at the end
    /// @param found whether there is new work for workers
    public record Swept(OptionalLong next, boolean found) {}

    private record Arrival(long seq, String signal) {}

    Parking(Database database) {
        this.database = database;
    }

    /// Parks locked rows. When they continue, that is no start for their rates.
    ///
    /// @param waiting the column for each call's number
    /// @return whether one is due already
    static boolean park(Sql sql, Map<Long, String> waiting) throws SQLException {
        if (waiting.isEmpty()) {
            return false;
        }
        Map<Long, Wake> wakes = new TreeMap<>();
        waiting.forEach((seq, text) -> wakes.put(seq, Wake.read(text)));
        Set<Long> watched = watch(sql, wakes);
        Set<Long> due = due(sql, wakes);
        long now = sql.now();
        List<Object[]> rows = new ArrayList<>();
        wakes.forEach((seq, wake) -> {
            long until = watched.containsAll(wake.calls()) ? wake.until() : Math.min(wake.until(), now + LOCKED_MILLIS);
            if (until <= now) {
                due.add(seq);
            }
            rows.add(new Object[] {due.contains(seq) ? now : until, Objects.requireNonNull(waiting.get(seq)), seq});
        });
        sql.batch(
                "UPDATE $queue SET state = 'ready', owner = NULL, period = 0, due = ?, waiting = ? WHERE seq = ?",
                rows);
        // A call that has come to rest has made progress, and is no suspect any more.
        sql.update("""
                UPDATE $queue SET state = CASE WHEN due <= ? AND crashes >= ? THEN 'alone' ELSE state END,
                    crashes = CASE WHEN due <= ? THEN crashes ELSE 0 END, lost = CASE WHEN due <= ? THEN lost ELSE '' END
                WHERE seq {in} AND crashes > 0
                """, now, Endings.CRASHES_ALONE, now, now, Sql.array(wakes.keySet()));
        return !due.isEmpty();
    }

    /// Undoes the claim's reset of `waiting` for a parent that was handed back before it ran.
    static void restore(Sql sql, long seq, Optional<String> waiting) throws SQLException {
        if (waiting.isPresent()) {
            sql.update("UPDATE $queue SET waiting = ? WHERE seq = ? AND state = 'ready'", waiting, seq);
        }
    }

    /// Lets the awaited calls leave notices when they end. Their locks keep them from ending meanwhile.
    ///
    /// @return those that will; the others have ended, or are locked
    private static Set<Long> watch(Sql sql, Map<Long, Wake> wakes) throws SQLException {
        long[] calls = awaited(wakes);
        if (calls.length == 0) {
            return Set.of();
        }
        Set<Long> live = Set.copyOf(sql.query("""
                UPDATE $queue SET steps = 1
                WHERE seq {among} SELECT seq FROM $queue WHERE seq {in} AND state <> 'dead' {skip} {end} RETURNING seq
                """, row -> row.getLong(1), calls));
        List<Object[]> rows = new ArrayList<>();
        wakes.forEach((parent, wake) -> {
            List<Long> own = wake.calls().stream().filter(live::contains).toList();
            if (!own.isEmpty()) {
                rows.add(new Object[] {RowKind.WATCHER, parent.toString(), Sql.array(own)});
            }
        });
        sql.batch(
                "INSERT INTO $waits (seq, kind, name) SELECT seq, ?, ? FROM $queue WHERE seq {in} ON CONFLICT DO NOTHING",
                rows);
        return live;
    }

    private static long[] awaited(Map<Long, Wake> wakes) {
        return wakes.values().stream()
                .flatMap(each -> each.calls().stream())
                .mapToLong(Long::longValue)
                .toArray();
    }

    /// Leaves notices for the parents that wait for a call.
    ///
    /// @return whether there are any
    static boolean ended(Sql sql, long seq) throws SQLException {
        return sql.update(
                        "INSERT INTO $notices (seq) SELECT CAST(name AS bigint) FROM $waits WHERE seq = ? AND kind = 'watcher'",
                        seq)
                > 0;
    }

    /// Parks a call whose code does not fit. The longer that lasts, the less often it is tried.
    ///
    /// @return false if it has never started, nobody would catch its failure, and all workers have tried it
    static boolean block(Sql sql, LiveRow row, Failure why) throws SQLException {
        sql.update("""
                INSERT INTO $waits (seq, kind, name, expires)
                SELECT seq, ?, CAST(owner AS text), {now} FROM $queue WHERE seq = ? ON CONFLICT DO NOTHING
                """, RowKind.BLOCKED, row.seq());
        if (!why.mayHaveRun()) {
            if (row.runs() == 1 && !row.isStep() && !sql.exists("""
                    SELECT 1 FROM $leases l WHERE expires >= {clock}
                        AND (SELECT 1 FROM $calls WHERE seq = ?
                            AND (unit <> '' OR {position}(l.functions, CAST(function_id AS text)) > 0)) = 1
                        AND CAST(id AS text) NOT IN (SELECT name FROM $waits WHERE seq = ? AND kind = 'blocked')
                    """, row.seq(), row.seq())) {
                return false;
            }
            sql.update("UPDATE $queue SET runs = runs - 1 WHERE seq = ?", row.seq());
        }
        long now = sql.now();
        long since = sql.longs("SELECT min(expires) FROM $waits WHERE seq = ? AND kind = 'blocked'", row.seq())[0];
        Wake wake = Wake.blockedUntil(now + Math.clamp((now - since) / 4, BLOCKED_MILLIS_MIN, BLOCKED_MILLIS_MAX));
        var _ = park(sql, Map.of(row.seq(), wake.write(BLOCKED + why.code() + " " + why.message())));
        return true;
    }

    /// Those of some parents whose signal, message or call has come.
    static Set<Long> due(Sql sql, Map<Long, Wake> wakes) throws SQLException {
        long[] calls = awaited(wakes);
        Set<Long> live = calls.length == 0 ? Set.of() : Set.copyOf(Queries.unfinished(sql, calls));
        long[] listening = wakes.entrySet().stream()
                .filter(each -> !each.getValue().signals().isEmpty())
                .mapToLong(Map.Entry::getKey)
                .toArray();
        Set<Arrival> arrived = listening.length == 0
                ? Set.of()
                : Set.copyOf(sql.query(
                        "SELECT seq, name FROM $waits WHERE seq {in} AND kind = 'signal' AND value IS NOT NULL",
                        row -> new Arrival(row.getLong(1), row.getString(2)),
                        listening));
        Map<Long, List<String>> topics = new TreeMap<>();
        wakes.forEach((seq, wake) -> topics.put(seq, wake.topics()));
        Set<Long> due = new HashSet<>(Inbox.withMessages(sql, topics));
        wakes.forEach((seq, wake) -> {
            if (!live.containsAll(wake.calls())
                    || wake.signals().stream().anyMatch(name -> arrived.contains(new Arrival(seq, name)))) {
                due.add(seq);
            }
        });
        return due;
    }

    private static long[] toWake(Sql sql, List<Map.Entry<Long, Wake>> rows, boolean alsoBlocked) throws SQLException {
        Set<Long> due = due(sql, rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        rows.stream().filter(each -> alsoBlocked && each.getValue().blocked()).forEach(each -> due.add(each.getKey()));
        return Sql.array(due);
    }

    private static Map.Entry<Long, Wake> read(ResultSet row) throws SQLException {
        return Map.entry(row.getLong("seq"), Wake.read(row.getString("waiting")));
    }

    static boolean wake(Sql sql, long... seqs) throws SQLException {
        return sql.update(
                        "UPDATE $queue SET due = {now} WHERE seq {among} SELECT seq FROM $queue WHERE seq {in} AND {parked} {skip} {end}",
                        seqs)
                > 0;
    }

    /// Wakes those calls of a lost worker that had left the `awaitFirst` which it noted last. They may have taken its
    /// message since, so its conditions do not tell.
    static void wakeIfPassed(Sql sql, long[] seqs) throws SQLException {
        var _ = wake(sql, passed(sql, seqs));
    }

    /// Those of some calls whose noted wait is an `awaitFirst` that has ended.
    static long[] passed(Sql sql, long[] seqs) throws SQLException {
        return sql.longs("""
                SELECT seq FROM $queue q WHERE seq {in} AND (SELECT 1 FROM $waits WHERE seq = q.seq AND kind = 'first'
                    AND value IS NOT NULL AND {position}(q.waiting, ? || name || ?) = 1 LIMIT 1) = 1
                """, seqs, "awaits in '", "'");
    }

    /// See [IdleTime#end].
    public OptionalLong idleUntil() {
        return database.read(IdleTime::end);
    }

    /// Takes some notices of parked calls.
    ///
    /// @return whether it has taken any
    public boolean takeNotices() {
        return database.transaction(sql -> {
            List<Map.Entry<Long, Wake>> rows = sql.query("""
                    SELECT seq, waiting FROM $queue WHERE seq {among} SELECT seq FROM $notices n
                        WHERE (SELECT 1 FROM $queue WHERE seq = n.seq AND {parked}) = 1 LIMIT ? {end}
                    AND waiting IS NOT NULL AND owner IS NULL {skip}
                    """, Parking::read, BATCH);
            // Before the signals are read: a notice that commits after that must stay.
            sql.update(
                    "DELETE FROM $notices WHERE seq {in}",
                    rows.stream().mapToLong(Map.Entry::getKey).toArray());
            var _ = wake(sql, toWake(sql, rows, true));
            return !rows.isEmpty();
        });
    }

    /// Checks a page of the parked calls without regard to notices.
    ///
    /// @param alsoBlocked whether to wake those that wait for other code
    public Swept sweep(long after, boolean alsoBlocked) {
        OptionalLong last = database.read(sql -> Upkeep.endOfPage(sql, "$queue", after));
        // The JSON of a plain sleep has no list.
        long[] due = database.read(sql ->
                toWake(sql, sql.query("""
                SELECT seq, waiting FROM $queue WHERE seq > ? AND seq <= ? AND owner IS NULL
                    AND (waiting LIKE '%]}' OR waiting LIKE '%true}')
                """, Parking::read, after, last.orElse(Long.MAX_VALUE)), alsoBlocked));
        return new Swept(last, due.length > 0 && database.single(sql -> wake(sql, due)));
    }
}
