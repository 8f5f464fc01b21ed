package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Pauses schedules in a way that every release obeys, also one that knows no pauses.
///
/// No release fires a schedule while its `last_seq` has a row in `queue`, and none changes that column when the
/// schedule is defined again. So a pause points it at [#ENDLESS_RUN], and keeps the true last run in `expires` of a row
/// `pause` of `waits`, whose `value` is the time of the pause. That row alone means nothing: an earlier release leaves
/// it behind when it removes the schedule.
public final class SchedulePauses {
    /// The number of a `dead` row of `queue` without a call, which nothing lists, counts or ends.
    static final long ENDLESS_RUN = -1;

    private static final String PAUSE = "seq = 0 AND kind = 'pause' AND name = ";

    /// The number of the last run of a row `s` of `schedules`.
    static final String LAST_RUN = "CASE WHEN s.last_seq = " + ENDLESS_RUN + " THEN (SELECT expires FROM $waits WHERE "
            + PAUSE + "s.name) ELSE s.last_seq END";

    private final Database database;

    SchedulePauses(Database database) {
        this.database = database;
    }

    /// Returns false if it was already paused, and empty if the name is unknown.
    public Optional<Boolean> pause(String name) {
        return Schedules.change(database, name, (sql, row) -> {
            if (row.paused()) {
                return false;
            }
            sql.update(
                    "INSERT INTO $queue (seq, queue, due, step, state) VALUES (?, 0, 0, 1, 'dead') ON CONFLICT DO NOTHING",
                    ENDLESS_RUN);
            forget(sql, name);
            sql.update(
                    "INSERT INTO $waits (seq, kind, name, expires, value) VALUES (0, ?, ?, ?, CAST({now} AS text))",
                    RowKind.PAUSE,
                    name,
                    row.lastRun());
            sql.update("UPDATE $schedules SET last_seq = ? WHERE name = ?", ENDLESS_RUN, name);
            return true;
        });
    }

    /// Goes on with the next occurrence from now. Returns false if it was not paused, and empty if the name is unknown.
    public Optional<Boolean> resume(String name) {
        return Schedules.change(database, name, (sql, row) -> {
            if (!row.paused()) {
                return false;
            }
            Instant next = row.decode().cron().next(Instant.ofEpochMilli(sql.now()));
            sql.update(
                    "UPDATE $schedules SET due = ?, last_seq = ? WHERE name = ?",
                    Math.max(row.due(), next.toEpochMilli()),
                    row.lastRun(),
                    name);
            forget(sql, name);
            return true;
        });
    }

    /// When each paused schedule was paused, by the names.
    public Map<String, Instant> all() {
        Map<String, Instant> since = new TreeMap<>();
        database.read(sql -> sql.query(
                        "SELECT name, (SELECT CAST(value AS bigint) FROM $waits WHERE " + PAUSE
                                + "s.name) FROM $schedules s WHERE last_seq = ?",
                        row -> Map.entry(row.getString(1), Instant.ofEpochMilli(row.getLong(2))),
                        ENDLESS_RUN))
                .forEach(each -> since.put(each.getKey(), each.getValue()));
        return since;
    }

    static void setLastRun(Sql sql, String name, long seq) throws SQLException {
        sql.update("UPDATE $waits SET expires = ? WHERE " + PAUSE + "?", seq, name);
    }

    static void forget(Sql sql, String name) throws SQLException {
        sql.update("DELETE FROM $waits WHERE " + PAUSE + "?", name);
    }
}
