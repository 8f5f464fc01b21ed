package dev.hypha.durable.internal.store;

import dev.hypha.durable.Limit;
import dev.hypha.durable.Start;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Timing;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// What undoes a parent's work when it fails or is cancelled.
///
/// A compensation is stored with its parent, and becomes a call of its own when the parent and all its steps have
/// ended. So it needs no code of the parent, and its failure is a dead letter. An ordered key runs them one after the
/// other. The parents whose steps are still stopping are listed under the number 0.
public final class Compensations {
    private static final String LIMIT = "hypha.compensations";

    private static final String LIVE_STEP = """
            WITH RECURSIVE below (seq) AS (
                SELECT seq FROM $calls WHERE parent = ?
                UNION ALL SELECT c.seq FROM below JOIN $calls c ON c.parent = below.seq)
            SELECT 1 FROM below WHERE (SELECT 1 FROM $queue WHERE seq = below.seq) = 1 LIMIT 1
            """;

    private final Database database;

    Compensations(Database database) {
        this.database = database;
    }

    /// Stores a compensation. That of an earlier run keeps its place, and gets the call of today's code.
    ///
    /// @return false if this is not the current run
    public boolean add(RunId parent, String name, NewCall call) {
        String json = Json.write(new NewCall(
                call.id(),
                call.call(),
                call.timing(),
                Optional.of(Names.lane(LIMIT, String.valueOf(parent.seq()))),
                new Origin("", call.origin().callers(), Optional.empty())));
        return database.read(sql -> sql.exists(
                        "SELECT 1 FROM $waits WHERE seq = ? AND kind = 'compensation' AND name = ? AND value = ?",
                        parent.seq(),
                        name,
                        json))
                || database.briefly(
                        sql -> sql.update("UPDATE $queue SET steps = 1 WHERE {run}", parent.seq(), parent.token()) > 0
                                && sql.update("""
                INSERT INTO $waits (seq, kind, name, value, expires)
                SELECT ?, 'compensation', ?, ?, count(*) FROM $waits WHERE seq = ? AND kind = 'compensation'
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                """, parent.seq(), name, json, parent.seq()) > 0);
    }

    /// Lets a call refuse to be cancelled from now on.
    ///
    /// @return false if it is cancelled already, or this is not its current run
    public boolean refuseCancel(RunId run) {
        return database.briefly(sql -> {
            if (sql.update("UPDATE $queue SET steps = 1 WHERE {run} AND cancel = 0", run.seq(), run.token()) == 0) {
                return false;
            }
            sql.update(
                    "INSERT INTO $waits (seq, kind, name) VALUES (?, 'final', '') ON CONFLICT DO NOTHING", run.seq());
            return true;
        });
    }

    static boolean refusesCancel(Sql sql, LiveRow row) throws SQLException {
        return row.hasDependents() && sql.exists("SELECT 1 FROM $waits WHERE seq = ? AND kind = 'final'", row.seq());
    }

    static List<String> namesOf(Sql sql, long parent) throws SQLException {
        return sql.texts(
                "SELECT name FROM $waits WHERE seq = ? AND kind = 'compensation' ORDER BY expires DESC", parent);
    }

    /// Submits the compensations of a call that has not succeeded, or notes that its steps must end first.
    ///
    /// @return whether it has submitted any
    static boolean begin(Sql sql, long parent) throws SQLException {
        List<Map.Entry<String, String>> open =
                sql.query("""
                SELECT name, value FROM $waits WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                ORDER BY expires DESC
                """, row -> Map.entry(row.getString(1), Sql.text(row, "value")), parent);
        if (open.isEmpty()) {
            return false;
        } else if (sql.exists(LIVE_STEP, parent)) {
            sql.update(
                    "INSERT INTO $waits (seq, kind, name) VALUES (0, 'stopping', ?) ON CONFLICT DO NOTHING",
                    String.valueOf(parent));
            return false;
        }
        String storeId = sql.texts("SELECT store_id FROM $meta").getFirst();
        sql.update("INSERT INTO $limits VALUES (?, 1, ?, 1000) ON CONFLICT DO NOTHING", LIMIT, Limit.NONE.starts());
        for (var each : open) {
            var _ = sql.dialect()
                    .insert(
                            sql,
                            read(Names.compensationId(parent, each.getKey()), each.getValue()),
                            OptionalLong.empty(),
                            storeId);
        }
        sql.update("UPDATE $waits SET state = 'over' WHERE seq = ? AND kind = 'compensation'", parent);
        return true;
    }

    /// A damaged one becomes a dead letter, by its placement.
    private static NewCall read(String id, String json) {
        try {
            return Json.read(json, NewCall.class);
        } catch (IllegalArgumentException e) {
            EncodedCall damaged =
                    new EncodedCall(new CallKind(0, "unknown", 0, "damaged", ""), "{}", CheckedBytes.MISSING);
            return new NewCall(
                    id, damaged, Timing.of(Start.NOW), Optional.empty(), new Origin("", List.of(), Optional.empty()));
        }
    }

    /// Whether an ended call has compensations to run that are no calls yet.
    static boolean arePending(Sql sql, long parent) throws SQLException {
        return sql.exists("""
                SELECT 1 FROM $waits w WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                    AND (SELECT state FROM $outcomes WHERE seq = w.seq) <> 'SUCCEEDED'
                """, parent);
    }

    /// Submits the compensations of the parents whose steps have stopped.
    ///
    /// @return the number of those parents
    public int beginStopped() {
        return beginAll(database.read(
                sql -> sql.longs("SELECT CAST(name AS bigint) FROM $waits WHERE seq = 0 AND kind = 'stopping'")));
    }

    /// Checks a page for parents that a release without compensations has ended.
    public Parking.Swept sweep(long after) {
        OptionalLong last = database.read(sql -> Upkeep.endOfPage(sql, "$waits", after));
        long[] ended = database.read(sql -> sql.longs("""
                SELECT DISTINCT seq FROM $waits w WHERE seq > ? AND seq <= ? AND kind = 'compensation'
                    AND state = 'open' AND (SELECT state FROM $outcomes WHERE seq = w.seq) <> 'SUCCEEDED'
                """, after, last.orElse(Long.MAX_VALUE)));
        return new Parking.Swept(last, beginAll(ended) > 0);
    }

    private int beginAll(long[] parents) {
        int begun = 0;
        for (long parent : parents) {
            if (!database.read(sql -> sql.exists(LIVE_STEP, parent))
                    && database.transaction(sql -> {
                        sql.update(
                                "DELETE FROM $waits WHERE seq = 0 AND kind = 'stopping' AND name = ?",
                                String.valueOf(parent));
                        return sql.exists(
                                        "SELECT 1 FROM $outcomes WHERE seq = ? AND state <> 'SUCCEEDED' {lock}", parent)
                                && begin(sql, parent);
                    })) {
                begun++;
            }
        }
        return begun;
    }
}
