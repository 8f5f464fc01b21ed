package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.Mark;
import dev.hypha.durable.internal.data.Ownership;
import dev.hypha.durable.internal.data.Wake;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/// What the three tables say about one call, without its arguments and result.
///
/// @param options the column as it is stored
/// @param callers the column as it is stored
/// @param trace the column as it is stored
/// @param place the state of its row in `queue`; empty if it has none
/// @param hasLease whether a worker with a lease runs it
/// @param failure that of the call or of its last attempt, as it is stored
public record CallRow(
        long seq,
        String id,
        CallKind kind,
        String options,
        String callers,
        String trace,
        Optional<String> parent,
        Optional<String> lane,
        CallState state,
        String place,
        int attempt,
        int crashes,
        boolean cancelled,
        boolean hasLease,
        Optional<String> node,
        Optional<String> waiting,
        Optional<String> failure,
        long submitted,
        long due,
        OptionalLong ended,
        Ownership ownership) {

    /// The [CallState] of a row `q` of `queue` that is not dead.
    static final String LIVE_STATE = """
            CASE WHEN q.state = 'running' AND q.waiting IS NULL THEN 'RUNNING' WHEN q.state = 'running' OR (q.waiting IS NOT NULL AND q.due > {now}) THEN 'WAITING'
                WHEN q.due > {now} THEN 'DELAYED' ELSE 'QUEUED' END""";

    /// The [CallState] of a call with its rows `q` and `o`, which it may lack.
    static final String STATE =
            "CASE WHEN o.seq IS NOT NULL THEN o.state WHEN q.seq IS NULL THEN 'FAILED' ELSE " + LIVE_STATE + " END";

    /// Needs a condition on `c`.
    static final String SELECT = """
            SELECT c.seq, c.id, c.function_id, c.function_name, c.priority, c.placement, c.unit, c.options,
                c.callers, c.trace,
                c.lane, c.submitted, CASE WHEN q.due > c.due AND q.waiting IS NULL AND q.due > {now} THEN q.due ELSE c.due END AS due,
                (SELECT id FROM $calls WHERE seq = c.parent) AS parent, q.state AS place, q.crashes, q.cancel, q.waiting,
                (SELECT 1 FROM $leases WHERE id = q.owner AND expires >= {clock}) AS has_lease,
                COALESCE(o.attempt, q.attempt, 1) AS attempt, COALESCE(o.node, q.node) AS node, o.ended,
                CASE WHEN o.seq IS NULL THEN q.failure ELSE o.failure END AS failure,
            """ + STATE + " AS state, " + Owners.PARENT_FUNCTION + "\n" + """
            FROM $calls c LEFT JOIN $queue q ON q.seq = c.seq LEFT JOIN $outcomes o ON o.seq = c.seq WHERE
            """;

    /// Whether it waits for other code, or for a corrected signal.
    public boolean isBlocked() {
        return place.equals("ready")
                && waiting.filter(it -> it.startsWith(Parking.BLOCKED)).isPresent();
    }

    public Mark mark() {
        return new Mark(seq, ended.isPresent(), ended.orElse(submitted));
    }

    static CallRow read(ResultSet row) throws SQLException {
        return new CallRow(
                row.getLong("seq"),
                row.getString("id"),
                Claim.readKind(row),
                row.getString("options"),
                row.getString("callers"),
                row.getString("trace"),
                Sql.optional(row, "parent"),
                Sql.optional(row, "lane"),
                stateNamed(row.getString("state")),
                Sql.text(row, "place"),
                row.getInt("attempt"),
                row.getInt("crashes"),
                row.getInt("cancel") != 0,
                row.getInt("has_lease") != 0,
                Sql.optional(row, "node"),
                Sql.optional(row, "waiting").map(Wake::reasonIn),
                Sql.optional(row, "failure"),
                row.getLong("submitted"),
                row.getLong("due"),
                Sql.optionalLong(row, "ended"),
                Owners.read(row));
    }

    /// A damaged state counts as a failure.
    static CallState stateNamed(String name) {
        try {
            return CallState.valueOf(name);
        } catch (IllegalArgumentException e) {
            return CallState.FAILED;
        }
    }
}
