package dev.hypha.durable.internal.store;

import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Timing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A row of `schedules`.
///
/// @param definition the column as it is stored
/// @param callers the column as it is stored
/// @param lastRun the number of its last run, also during a pause
record ScheduleRow(
        String name,
        String expression,
        String zone,
        String definition,
        String callers,
        long due,
        OptionalLong lastRun,
        boolean paused) {
    /// Needs a condition on `s`.
    static final String SELECT = "SELECT name, expression, zone, definition, callers, due, last_seq, "
            + SchedulePauses.LAST_RUN + " AS last_run FROM $schedules s WHERE ";

    /// What a schedule runs, when, and on whose behalf.
    record Decoded(String name, Cron cron, EncodedCall call, List<String> callers) {
        NewCall runAt(Instant time) {
            return new NewCall(
                    Names.occurrenceId(name, time),
                    call,
                    new Timing(0, OptionalLong.of(time.toEpochMilli()), OptionalLong.empty()),
                    Optional.empty(),
                    new Origin("", callers, Optional.empty()));
        }
    }

    static Optional<ScheduleRow> find(Sql sql, String name) throws SQLException {
        return sql.first(SELECT + "name = ?", ScheduleRow::read, name);
    }

    /// Two statements, because one that has waited for the lock would see the other tables as they were before.
    static Optional<ScheduleRow> lock(Sql sql, String name) throws SQLException {
        return sql.exists("SELECT 1 FROM $schedules WHERE name = ? {lock}", name) ? find(sql, name) : Optional.empty();
    }

    static ScheduleRow read(ResultSet row) throws SQLException {
        return new ScheduleRow(
                row.getString("name"),
                row.getString("expression"),
                row.getString("zone"),
                row.getString("definition"),
                row.getString("callers"),
                row.getLong("due"),
                Sql.optionalLong(row, "last_run"),
                row.getLong("last_seq") == SchedulePauses.ENDLESS_RUN);
    }

    /// @throws DurableException if the row is damaged
    Decoded decode() {
        try {
            EncodedCall call = Json.read(definition, EncodedCall.class);
            call.checkSize();
            return new Decoded(name, Cron.of(expression, ZoneId.of(zone)), call, Origin.readCallers(callers));
        } catch (RuntimeException e) {
            throw Errors.damaged("the schedule '" + name + "' cannot be read");
        }
    }

    /// The id of the run that another one would overlap. An occurrence that has come due while a backfill had it in
    /// line is the last run too, but has not begun.
    Optional<String> unfinishedRun(Sql sql) throws SQLException {
        return sql.first(
                "SELECT id FROM $calls WHERE seq = (SELECT seq FROM $queue WHERE seq = ? AND state <> 'held')",
                row -> row.getString(1),
                lastRun);
    }

    void setLastRun(Sql sql, long seq) throws SQLException {
        if (paused) {
            SchedulePauses.setLastRun(sql, name, seq);
        } else {
            sql.update("UPDATE $schedules SET last_seq = ? WHERE name = ?", seq, name);
        }
    }
}
