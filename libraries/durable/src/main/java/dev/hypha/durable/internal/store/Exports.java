package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Export;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the rows of a workflow for an [Export].
public final class Exports {
    /// One statement sees one moment, and takes no lock. Each call follows its rows of `waits`.
    private static final String ROWS = """
            WITH RECURSIVE tree (seq) AS (
                SELECT seq FROM $calls WHERE seq {in}
                UNION SELECT c.seq FROM tree JOIN $calls c ON c.parent = tree.seq)
            SELECT w.*, {now} AS now, c.id, c.parent, c.function_id, c.function_name, c.unit, c.options, c.arguments,
                c.lane, c.callers, c.submitted, c.due, COALESCE(o.attempt, q.attempt, 1) AS attempt,
                q.state AS place, q.waiting, q.checkpoint, o.state AS outcome, o.ended, o.result, o.failure
            FROM (SELECT w.seq, 0 AS is_call, kind, name, expires, value, state FROM tree JOIN $waits w ON w.seq = tree.seq
                    UNION ALL SELECT seq, 1, '', '', NULL, NULL, '' FROM tree) w
                LEFT JOIN $calls c ON c.seq = w.seq AND w.is_call = 1
                LEFT JOIN $queue q ON q.seq = c.seq LEFT JOIN $outcomes o ON o.seq = c.seq
            ORDER BY w.seq, w.is_call, w.kind, w.name
            """;

    private final Database database;

    Exports(Database database) {
        this.database = database;
    }

    /// The calls above it are included, because its idempotency key and their compensations depend on them.
    public Export of(CallRow call) {
        long[] roots = new Queries(database)
                .ancestry(call.seq()).stream().mapToLong(CallRow::seq).toArray();
        return database.read(sql -> {
            List<Export.Call> calls = new ArrayList<>();
            List<Export.Row> waits = new ArrayList<>();
            List<Long> times = sql.query(
                    ROWS,
                    row -> {
                        if (row.getInt("is_call") == 0) {
                            waits.add(readWait(row));
                        } else {
                            calls.add(readCall(row, waits));
                            waits.clear();
                        }
                        return row.getLong("now");
                    },
                    roots);
            if (calls.stream().noneMatch(each -> each.id().equals(call.id()))) {
                throw Errors.unknown(call.id());
            }
            return new Export(Export.FORMAT, call.id(), Instant.ofEpochMilli(times.getFirst()), calls);
        });
    }

    private static Export.Row readWait(ResultSet row) throws SQLException {
        return new Export.Row(
                row.getString("kind"),
                row.getString("name"),
                Sql.optionalLong(row, "expires"),
                Sql.optional(row, "value"),
                row.getString("state"));
    }

    private static Export.Call readCall(ResultSet row, List<Export.Row> waits) throws SQLException {
        Optional<String> outcome = Sql.optional(row, "outcome");
        return new Export.Call(
                row.getLong("seq"),
                row.getString("id"),
                Sql.optionalLong(row, "parent"),
                row.getLong("function_id"),
                row.getString("function_name"),
                Sql.text(row, "unit"),
                row.getString("options"),
                CheckedBytes.stored(row.getBytes("arguments")),
                Sql.optional(row, "lane"),
                row.getString("callers"),
                row.getLong("submitted"),
                row.getLong("due"),
                row.getInt("attempt"),
                outcome.isPresent() || Sql.optional(row, "place").isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Export.Live(Sql.optional(row, "waiting"), bytes(row, "checkpoint"))),
                outcome.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Export.Ending(
                                outcome.get(),
                                row.getLong("ended"),
                                bytes(row, "result"),
                                Sql.optional(row, "failure"))),
                waits);
    }

    private static Optional<CheckedBytes> bytes(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getBytes(column)).map(CheckedBytes::stored);
    }
}
