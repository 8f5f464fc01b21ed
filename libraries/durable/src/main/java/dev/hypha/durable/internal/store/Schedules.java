package dev.hypha.durable.internal.store;

import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Timing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// The schedules, and the calls of their occurrences.
public final class Schedules {
    private static final String DUE = """
            SELECT name, expression, zone, definition, callers, due FROM $schedules s
            WHERE due <= {now} AND (SELECT 1 FROM $queue WHERE seq = s.last_seq) IS NULL
            """;

    private final Database database;
    private final String storeId;

    /// Whose a schedule is.
    ///
    /// @param callers the column as it is stored
    public record Owner(String function, String callers) {}

    private record Due(String name, String expression, String zone, String definition, String callers, long due) {}

    Schedules(Database database, String storeId) {
        this.database = database;
        this.storeId = storeId;
    }

    /// Stores a schedule. With the same times it keeps its next occurrence, also one that it has missed.
    public void define(String name, Cron cron, EncodedCall call, List<String> callers) {
        var _ = database.run(Database.Mode.TRANSACTION, true, sql -> {
            sql.update(
                    """
                INSERT INTO $schedules (name, expression, zone, function_name, definition, callers, due)
                VALUES (?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT (name) DO UPDATE SET expression = excluded.expression, zone = excluded.zone,
                    function_name = excluded.function_name, definition = excluded.definition, callers = excluded.callers,
                    due = CASE WHEN $schedules.expression = excluded.expression AND $schedules.zone = excluded.zone
                        THEN $schedules.due ELSE excluded.due END
                """,
                    name,
                    cron.expression(),
                    cron.zone().getId(),
                    call.kind().function(),
                    Json.write(call),
                    Origin.writeCallers(callers),
                    cron.next(Instant.ofEpochMilli(sql.now())).toEpochMilli());
            return replaceUnstarted(sql, name, call, callers);
        });
    }

    /// An occurrence whose function is gone would keep the schedule from ever running again.
    private static int replaceUnstarted(Sql sql, String name, EncodedCall call, List<String> callers)
            throws SQLException {
        CallKind kind = call.kind();
        long[] unstarted = sql.longs("""
                UPDATE $queue SET queue = ? WHERE seq = (SELECT last_seq FROM $schedules WHERE name = ?)
                    AND runs = 0 AND steps = 0 AND state = 'ready' RETURNING seq
                """, kind.queue(), name);
        return sql.update(
                """
                UPDATE $calls SET function_id = ?, function_name = ?, priority = ?, placement = ?, unit = ?,
                    options = ?, arguments = ?, callers = ? WHERE seq {in}
                """,
                kind.functionId(),
                kind.function(),
                kind.priority(),
                kind.placement(),
                kind.unit(),
                call.options(),
                call.arguments(),
                Origin.writeCallers(callers),
                unstarted);
    }

    public boolean remove(String name) {
        return database.single(sql -> sql.update("DELETE FROM $schedules WHERE name = ?", name)) > 0;
    }

    public Optional<Owner> owner(String name) {
        return database.read(sql -> sql.first(
                "SELECT function_name, callers FROM $schedules WHERE name = ?",
                row -> new Owner(row.getString(1), row.getString(2)),
                name));
    }

    public List<DurableOperator.Schedule> all() {
        return database.read(sql -> sql.query(
                """
                SELECT name, expression, zone, function_name, due, (SELECT id FROM $calls WHERE seq = s.last_seq) AS id
                FROM $schedules s ORDER BY name
                """,
                row -> new DurableOperator.Schedule(
                        row.getString("name"),
                        row.getString("expression"),
                        row.getString("zone"),
                        row.getString("function_name"),
                        Instant.ofEpochMilli(row.getLong("due")),
                        Sql.optional(row, "id"))));
    }

    /// Submits one call for each schedule that is due and whose last run has ended.
    ///
    /// @param damage receives the error of each schedule that cannot be read
    /// @return the number of calls
    public int fire(Consumer<DurableException> damage) {
        int fired = 0;
        for (Due due : database.read(sql -> sql.query(DUE, Schedules::readDue))) {
            Cron cron;
            EncodedCall call;
            Origin origin;
            try {
                cron = Cron.of(due.expression(), ZoneId.of(due.zone()));
                call = Json.read(due.definition(), EncodedCall.class);
                call.checkSize();
                origin = new Origin("", Origin.readCallers(due.callers()), Optional.empty());
            } catch (RuntimeException e) {
                damage.accept(Errors.damaged("the schedule '" + due.name() + "' cannot be read"));
                continue;
            }
            fired += database.transaction(sql -> fire(sql, due, cron, call, origin));
        }
        return fired;
    }

    private int fire(Sql sql, Due due, Cron cron, EncodedCall call, Origin origin) throws SQLException {
        // Read again after the lock, because another worker may have fired it, or an operator retried its last run.
        if (!sql.exists("SELECT 1 FROM $schedules WHERE name = ? {skip}", due.name())
                || !sql.query(DUE + " AND name = ?", Schedules::readDue, due.name())
                        .contains(due)) {
            return 0;
        }
        Instant now = Instant.ofEpochMilli(Math.max(sql.now(), due.due()));
        Instant occurrence = latest(cron, Instant.ofEpochMilli(due.due()), now);
        Timing timing = new Timing(0, OptionalLong.of(occurrence.toEpochMilli()), OptionalLong.empty());
        NewCall run = new NewCall(Names.occurrenceId(due.name(), occurrence), call, timing, Optional.empty(), origin);
        return sql.update(
                "UPDATE $schedules SET due = ?, last_seq = ? WHERE name = ?",
                cron.next(now).toEpochMilli(),
                Submissions.insert(sql, run, OptionalLong.empty(), storeId, database.name())
                        .seq(),
                due.name());
    }

    /// Finds the last occurrence up to `now` by halving, because there may be a million since `first`.
    private static Instant latest(Cron cron, Instant first, Instant now) {
        Instant latest = first;
        Instant limit = now;
        while (!cron.next(latest).isAfter(now)) {
            Instant middle = latest.plus(Duration.between(latest, limit).dividedBy(2));
            Instant next = cron.next(middle);
            if (next.isAfter(now)) {
                limit = middle;
            } else {
                latest = next;
            }
        }
        return latest;
    }

    private static Due readDue(ResultSet row) throws SQLException {
        return new Due(
                row.getString("name"),
                row.getString("expression"),
                row.getString("zone"),
                row.getString("definition"),
                row.getString("callers"),
                row.getLong("due"));
    }

    /// Makes a run that is retried the last one of its schedule, so that no other overlaps it.
    static void resume(Sql sql, String name, long seq) throws SQLException {
        if (sql.exists("SELECT 1 FROM $schedules WHERE name = ? {lock}", name)
                && sql.exists(
                        "SELECT 1 FROM $queue WHERE seq = (SELECT last_seq FROM $schedules WHERE name = ?)", name)) {
            throw Errors.wrongState("another run of the schedule '" + name + "' has not ended; retry this one later");
        }
        sql.update("UPDATE $schedules SET last_seq = ? WHERE name = ?", seq, name);
    }
}
