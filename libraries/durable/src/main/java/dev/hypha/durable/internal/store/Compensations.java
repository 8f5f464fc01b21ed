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
import java.util.stream.Collectors;

/// Stores what undoes a workflow's work when it fails or is cancelled. [Undoing] decides when that runs.
///
/// A compensation is `open`, then `withdrawn`, or `over` when it has become a call of its own. So it needs no code of
/// the workflow, and its failure is a dead letter. An ordered key runs those calls one after the other.
public final class Compensations {
    static final String LIMIT = "hypha.compensations";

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
                laneOf(parent.seq()),
                new Origin("", call.origin().callers(), Optional.empty())));
        List<String> stored = database.read(sql -> stored(sql, parent.seq(), name));
        return stored.contains(json)
                || database.briefly(sql -> {
                    if (sql.update("UPDATE $queue SET steps = 1 WHERE {run}", parent.seq(), parent.token()) == 0) {
                        return false;
                    } else if (stored.isEmpty()) {
                        History.append(sql, parent, History.Operation.compensation(name));
                    }
                    sql.update("""
                    INSERT INTO $waits (seq, kind, name, value, expires)
                    SELECT ?, ?, ?, ?, count(*) FROM $waits WHERE seq = ? AND kind = 'compensation'
                    ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                    """, parent.seq(), RowKind.COMPENSATION, name, json, parent.seq());
                    return true;
                });
    }

    private static List<String> stored(Sql sql, long parent, String name) throws SQLException {
        return sql.texts(
                "SELECT COALESCE(value, '') FROM $waits WHERE seq = ? AND kind = 'compensation' AND name = ?",
                parent,
                name);
    }

    private static Optional<String> laneOf(long parent) {
        return Optional.of(Names.lane(LIMIT, String.valueOf(parent)));
    }

    public boolean has(long parent, String name) {
        return !database.read(sql -> stored(sql, parent, name)).isEmpty();
    }

    /// The calls of those that are neither withdrawn nor begun, by their names.
    public Map<String, EncodedCall> open(long parent) {
        return database.read(sql -> callsOf(sql, parent, "kind = 'compensation' AND state = 'open'"));
    }

    /// Whether a workflow has continued as new with open compensations, and has begun nothing since.
    public boolean hasCarried(long parent) {
        return database.read(sql -> CarriedCompensations.areValid(sql, parent));
    }

    /// The calls of those that a forced cancel would [restore][CarriedCompensations], by their names.
    public Map<String, EncodedCall> carried(long parent) {
        return database.read(sql ->
                CarriedCompensations.areValid(sql, parent) ? callsOf(sql, parent, "kind = 'carried'") : Map.of());
    }

    private static Map<String, EncodedCall> callsOf(Sql sql, long parent, String condition) throws SQLException {
        return sql
                .query(
                        "SELECT name, value FROM $waits WHERE seq = ? AND " + condition,
                        row -> Map.entry(row.getString("name"), Sql.text(row, "value")),
                        parent)
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        it -> read(it.getKey(), it.getValue(), parent).call()));
    }

    /// Keeps a compensation from running. Its row stays, so that a later run does not store it again.
    ///
    /// @return false if this is not the current run
    public boolean withdraw(RunId parent, String name) {
        return database.briefly(sql -> {
            if (!LiveRow.lockIfCurrent(sql, parent)) {
                return false;
            }
            sql.update(
                    "UPDATE $waits SET state = 'withdrawn' WHERE seq = ? AND kind = 'compensation' AND name = ? AND state = 'open'",
                    parent.seq(),
                    name);
            History.append(sql, parent, History.Operation.withdrawal(name));
            return true;
        });
    }

    /// Deletes those of the history before `continueAsNew`, if this is the current run.
    public void dropCarried(RunId run) {
        var _ = database.single(sql -> CarriedCompensations.drop(sql, run));
    }

    /// Lets a call refuse to be cancelled from now on.
    ///
    /// @return false if it is cancelled already, or this is not its current run
    public boolean refuseCancel(RunId run) {
        return database.briefly(sql -> {
            if (sql.update("UPDATE $queue SET steps = 1 WHERE {run} AND cancel = 0", run.seq(), run.token()) == 0) {
                return false;
            }
            if (sql.update(
                            "INSERT INTO $waits (seq, kind, name) VALUES (?, ?, '') ON CONFLICT DO NOTHING",
                            run.seq(),
                            RowKind.FINAL)
                    > 0) {
                History.append(sql, run, History.Operation.REFUSE_CANCEL);
            }
            return true;
        });
    }

    /// Those that are not withdrawn, the newest first.
    static List<String> namesOf(Sql sql, long parent) throws SQLException {
        return sql.texts(
                "SELECT name FROM $waits WHERE seq = ? AND kind = 'compensation' AND state <> 'withdrawn' ORDER BY expires DESC",
                parent);
    }

    /// Turns compensations into calls, which run in the given order under the key of one workflow.
    static void submit(Sql sql, long workflow, List<CompensationRow> rows) throws SQLException {
        String storeId = sql.texts("SELECT store_id FROM $meta").getFirst();
        sql.update("INSERT INTO $limits VALUES (?, 1, ?, 1000) ON CONFLICT DO NOTHING", LIMIT, Limit.NONE.starts());
        for (CompensationRow each : rows) {
            for (String json : sql.texts(
                    "UPDATE $waits SET state = 'over' WHERE seq = ? AND kind = 'compensation' AND name = ? RETURNING COALESCE(value, '')",
                    each.owner(),
                    each.name())) {
                NewCall stored = read(Names.compensationId(each.owner(), each.name()), json, workflow);
                NewCall call = Owners.of(sql, each.owner())
                        .map(it -> it.compensation(stored))
                        .orElse(stored);
                var _ = sql.dialect().insert(sql, call, OptionalLong.empty(), storeId);
            }
        }
    }

    /// A damaged one becomes a dead letter, by its placement.
    private static NewCall read(String id, String json, long workflow) {
        try {
            NewCall stored = Json.read(json, NewCall.class);
            return new NewCall(id, stored.call(), stored.timing(), laneOf(workflow), stored.origin());
        } catch (IllegalArgumentException e) {
            EncodedCall damaged =
                    new EncodedCall(new CallKind(0, "unknown", 0, "damaged", ""), "{}", CheckedBytes.MISSING);
            return new NewCall(
                    id, damaged, Timing.of(Start.NOW), Optional.empty(), new Origin("", List.of(), Optional.empty()));
        }
    }
}
