package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableOperator.Activity;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Reads the waits and compensations of a parent with their times.
public final class Timelines {
    private static final int ROWS_MAX = 1_000;

    private final Database database;

    Timelines(Database database) {
        this.database = database;
    }

    public List<Activity> waits(long parent) {
        return database.read(sql -> sql.query("""
                SELECT kind, name, expires, CASE WHEN value IS NULL THEN 0 ELSE 1 END AS received, {now} AS now,
                    (SELECT expires FROM $waits WHERE seq = w.seq AND kind = w.kind || ' began' AND name = w.name) AS began,
                    (SELECT expires FROM $waits WHERE seq = w.seq AND kind = w.kind || ' came' AND name = w.name) AS came,
                    (SELECT ended FROM $outcomes WHERE seq = w.seq) AS ended
                FROM $waits w WHERE seq = ? AND kind IN ('sleep', 'signal', 'first') ORDER BY expires DESC LIMIT ?
                """, Timelines::readWait, parent, ROWS_MAX));
    }

    private static Activity readWait(ResultSet row) throws SQLException {
        OptionalLong parentEnded = Sql.optionalLong(row, "ended");
        String state;
        Optional<Instant> end;
        if (row.getInt("received") != 0) {
            state = "received";
            end = time(row, "came");
        } else if (row.getLong("expires") <= parentEnded.orElse(row.getLong("now"))) {
            state = "over";
            end = time(row, "expires");
        } else {
            state = parentEnded.isPresent() ? "cancelled" : "waiting";
            end = time(row, "ended");
        }
        return new Activity(
                row.getString("kind"),
                row.getString("name"),
                state,
                time(row, "began").or(() -> end),
                end,
                Optional.empty());
    }

    private static Optional<Instant> time(ResultSet row, String column) throws SQLException {
        return Sql.optionalLong(row, column).stream()
                .mapToObj(Instant::ofEpochMilli)
                .findFirst();
    }

    /// The messages of a call, the unread ones first.
    public List<Activity> messages(long seq) {
        return database.read(sql -> sql.query(
                """
                SELECT name, expires, CASE WHEN state = 'open' THEN 'unread' WHEN state = 'next' THEN 'deferred'
                    ELSE COALESCE((SELECT CASE WHEN value LIKE '{"json":"",%' THEN 'refused' ELSE 'replied' END FROM $waits
                        WHERE seq = w.seq AND kind = 'reply' AND name = w.name AND value IS NOT NULL), 'read') END AS shown
                FROM $waits w WHERE seq = ? AND kind = 'message' ORDER BY state, expires DESC LIMIT ?
                """,
                row -> new Activity(
                        "message",
                        row.getString("name").replace('\n', '/'),
                        row.getString("shown"),
                        time(row, "expires"),
                        time(row, "expires"),
                        Optional.empty()),
                seq,
                ROWS_MAX));
    }

    /// The names of the compensations, in the order in which they would run.
    public List<String> compensations(long parent) {
        return database.read(sql -> Compensations.namesOf(sql, parent)).stream()
                .limit(ROWS_MAX)
                .toList();
    }

    public Instant now() {
        return Instant.ofEpochMilli(database.read(Sql::now));
    }
}
