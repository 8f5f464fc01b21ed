package dev.hypha.durable.internal.store;

import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.CallOwner;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.OptionNote;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Ownership;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// The schedules, and the calls of their occurrences.
public final class Schedules {
    private static final String DUE =
            ScheduleRow.SELECT + "due <= {now} AND (SELECT 1 FROM $queue WHERE seq = s.last_seq) IS NULL";

    private final Database database;
    private final String storeId;

    /// A schedule with what decides who may see it.
    public record Listed(DurableOperator.Schedule schedule, Ownership ownership) {}

    /// Who has declared a schedule.
    ///
    /// @param application empty if no application with a name has declared it, or an earlier release has
    public record Declaration(String name, String function, Optional<String> application) {}

    /// Statements for a schedule that is locked.
    interface Change<T> {
        T make(Sql sql, ScheduleRow row) throws SQLException;
    }

    Schedules(Database database, String storeId) {
        this.database = database;
        this.storeId = storeId;
    }

    public SchedulePauses pauses() {
        return new SchedulePauses(database);
    }

    public Backfills backfills() {
        return new Backfills(database, storeId);
    }

    /// Returns empty if the name is unknown.
    static <T> Optional<T> change(Database database, String name, Change<T> change) {
        return database.transaction(sql -> {
            Optional<ScheduleRow> row = ScheduleRow.lock(sql, name);
            return row.isEmpty() ? Optional.empty() : Optional.of(change.make(sql, row.get()));
        });
    }

    /// Stores a schedule. It keeps its pause, and with the same times its next occurrence, also one that it has missed.
    public void define(String name, Cron cron, EncodedCall call, List<String> callers) {
        var _ = database.run(Database.Mode.TRANSACTION, true, sql -> {
            Schema.check(sql, storeId, database.name()); // emptied tables have no clock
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
    static int replaceUnstarted(Sql sql, String name, EncodedCall call, List<String> callers) throws SQLException {
        CallKind kind = call.kind();
        long[] unstarted = sql.longs(
                "UPDATE $queue SET queue = ? WHERE seq = (SELECT " + SchedulePauses.LAST_RUN
                        + " FROM $schedules s WHERE name = ?) AND runs = 0 AND steps = 0 AND state = 'ready' RETURNING seq",
                kind.queue(),
                name);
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

    /// Also ends its pause and its backfills. Returns false if the name is unknown.
    public boolean remove(String name) {
        return database.transaction(sql -> {
            if (sql.update("DELETE FROM $schedules WHERE name = ?", name) == 0) {
                return false;
            }
            SchedulePauses.forget(sql, name);
            Backfills.cancelAll(sql, name);
            return true;
        });
    }

    /// Returns empty if the name is unknown.
    public Optional<Ownership> ownership(String name) {
        return database.read(sql -> sql.first(
                "SELECT function_name, callers, definition FROM $schedules WHERE name = ?",
                Schedules::readOwnership,
                name));
    }

    private static Ownership readOwnership(ResultSet row) throws SQLException {
        return new Ownership(
                row.getString("function_name"),
                Optional.empty(),
                CallOwner.read(row.getString("callers"), readOptions(row)));
    }

    private static String readOptions(ResultSet row) throws SQLException {
        try {
            return Objects.requireNonNullElse(
                    Json.read(row.getString("definition"), EncodedCall.class).options(), "");
        } catch (RuntimeException e) {
            return ""; // it is damaged, and must still be listed and removed
        }
    }

    /// Who has declared each schedule.
    public List<Declaration> declarations() {
        return database.read(sql -> sql.query(
                "SELECT name, function_name, definition FROM $schedules ORDER BY name",
                row -> new Declaration(
                        row.getString("name"),
                        row.getString("function_name"),
                        OptionNote.APPLICATION.in(readOptions(row)))));
    }

    /// Gives a schedule and its runs that have not started another owner. Returns false if the name is unknown.
    public boolean changeOwner(String name, CallOwner owner) {
        return change(database, name, (sql, row) -> {
                    EncodedCall call = owner.notedIn(row.decode().call());
                    sql.update(
                            "UPDATE $schedules SET definition = ?, callers = ? WHERE name = ?",
                            Json.write(call),
                            Origin.writeCallers(owner.callers()),
                            name);
                    return replaceUnstarted(sql, name, call, owner.callers());
                })
                .isPresent();
    }

    /// In the order of their names.
    public List<Listed> all() {
        return database.read(sql -> sql.query(
                "SELECT name, expression, zone, function_name, due, callers, definition, (SELECT id FROM $calls WHERE seq = "
                        + SchedulePauses.LAST_RUN + ") AS id FROM $schedules s ORDER BY name",
                row -> new Listed(
                        new DurableOperator.Schedule(
                                row.getString("name"),
                                row.getString("expression"),
                                row.getString("zone"),
                                row.getString("function_name"),
                                Instant.ofEpochMilli(row.getLong("due")),
                                Sql.optional(row, "id")),
                        readOwnership(row))));
    }

    /// Submits a run for the present moment, also during a pause.
    ///
    /// @return its id; empty if the name is unknown
    public Optional<String> trigger(String name) {
        return change(database, name, (sql, row) -> {
            refuseOverlap(sql, row, "trigger the schedule later");
            ScheduleRow.Decoded schedule = row.decode();
            for (long time = sql.now(); ; time++) {
                if (time % 1_000 == 0) {
                    continue; // whole seconds are the ids of occurrences
                }
                NewCall run = schedule.runAt(Instant.ofEpochMilli(time));
                Submissions.Stored stored = insert(sql, run);
                if (stored.earlier().isEmpty()) {
                    row.setLastRun(sql, stored.seq());
                    return run.id();
                }
            }
        });
    }

    /// Starts one run for each schedule whose last run has ended: of a backfill, or of an occurrence that is due.
    ///
    /// @param damage receives the error of each schedule that cannot be read
    /// @return the number of calls
    public int fire(Consumer<DurableException> damage) {
        // Read first, so that a backfill does not lose its turn when a run ends in between.
        List<ScheduleRow> allDue = database.read(sql -> sql.query(DUE, ScheduleRow::read));
        int fired = backfills().release(damage);
        for (ScheduleRow due : allDue) {
            Optional<ScheduleRow.Decoded> schedule = decode(due, damage);
            if (schedule.isPresent()) {
                fired += database.transaction(sql -> fire(sql, due, schedule.get()));
            }
        }
        return fired;
    }

    static Optional<ScheduleRow.Decoded> decode(ScheduleRow row, Consumer<DurableException> damage) {
        try {
            return Optional.of(row.decode());
        } catch (DurableException e) {
            damage.accept(e);
            return Optional.empty();
        }
    }

    private int fire(Sql sql, ScheduleRow due, ScheduleRow.Decoded schedule) throws SQLException {
        // Read again after the lock, because another worker may have fired it, or an operator given an order.
        if (!sql.exists("SELECT 1 FROM $schedules WHERE name = ? {skip}", due.name())
                || !sql.query(DUE + " AND name = ?", ScheduleRow::read, due.name())
                        .contains(due)) {
            return 0;
        }
        Instant now = Instant.ofEpochMilli(Math.max(sql.now(), due.due()));
        Instant occurrence = latest(schedule.cron(), Instant.ofEpochMilli(due.due()), now);
        return sql.update(
                "UPDATE $schedules SET due = ?, last_seq = ? WHERE name = ?",
                schedule.cron().next(now).toEpochMilli(),
                insert(sql, schedule.runAt(occurrence)).seq(),
                due.name());
    }

    private Submissions.Stored insert(Sql sql, NewCall run) throws SQLException {
        return Submissions.insert(sql, run, OptionalLong.empty(), storeId, database.name());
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

    /// Makes a run that is retried the last one of its schedule, so that no other overlaps it.
    static void resume(Sql sql, String name, long seq) throws SQLException {
        Optional<ScheduleRow> row = ScheduleRow.lock(sql, name);
        if (row.isPresent()) {
            refuseOverlap(sql, row.get(), "retry this one later");
            row.get().setLastRun(sql, seq);
        }
    }

    private static void refuseOverlap(Sql sql, ScheduleRow row, String remedy) throws SQLException {
        Optional<String> unfinished = row.unfinishedRun(sql);
        if (unfinished.isPresent()) {
            throw Errors.wrongState("another run of the schedule '" + row.name() + "' has not ended; " + remedy
                    + ", or cancel '" + unfinished.get() + "'");
        }
    }
}
