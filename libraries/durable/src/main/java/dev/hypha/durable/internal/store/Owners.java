package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CallOwner;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Ownership;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads and changes the owners of calls. A step gets the callers of its parent's row when it is inserted, and a
/// compensation its owner when it becomes a call, so a workflow that is in memory need not know of a change.
public final class Owners {
    /// The function of the parent of a row `c` of `calls`.
    static final String PARENT_FUNCTION = "(SELECT function_name FROM $calls WHERE seq = c.parent) AS parent_function";

    /// The columns of [#read], from a row `c` of `calls`.
    static final String COLUMNS = "c.id, c.function_name, c.callers, c.options, " + PARENT_FUNCTION;

    private final Database database;

    Owners(Database database) {
        this.database = database;
    }

    static Ownership read(ResultSet row) throws SQLException {
        return Ownership.ofCall(
                row.getString("id"),
                row.getString("function_name"),
                Sql.optional(row, "parent_function"),
                Sql.text(row, "callers"),
                Sql.text(row, "options"));
    }

    static Optional<Ownership> of(Sql sql, long seq) throws SQLException {
        return sql.first("SELECT " + COLUMNS + " FROM $calls c WHERE seq = ?", Owners::read, seq);
    }

    /// Returns empty if the number is unknown.
    public Optional<Ownership> of(long seq) {
        return database.read(sql -> of(sql, seq));
    }

    /// Those of some calls that are known, by their ids.
    public Map<String, Ownership> of(List<String> ids) {
        Map<String, Ownership> found = new HashMap<>();
        database.read(sql -> sql.query(
                        "SELECT " + COLUMNS + " FROM $calls c WHERE id {in}",
                        row -> Map.entry(row.getString("id"), read(row)),
                        (Object) ids.toArray(String[]::new)))
                .forEach(each -> found.put(each.getKey(), each.getValue()));
        return found;
    }

    /// Gives a call another owner, with all steps and compensations below it.
    public void change(long seq, String id, CallOwner owner) {
        var _ = database.run(Database.Mode.TRANSACTION, true, sql -> {
            if (!sql.exists("SELECT 1 FROM $calls WHERE seq = ? AND id = ?", seq, id)) {
                throw Errors.unknown(id);
            }
            for (long[] level = {seq}; level.length > 0; level = below(sql, level)) {
                // New steps and compensations lock these rows too, so each is either seen below, or sees the change.
                var _ = sql.longs("SELECT seq FROM $queue WHERE seq {in} ORDER BY seq {lock}", level);
                change(sql, level, owner);
            }
            return true;
        });
    }

    private static void change(Sql sql, long[] calls, CallOwner owner) throws SQLException {
        sql.update("UPDATE $calls SET callers = ? WHERE seq {in}", Origin.writeCallers(owner.callers()), calls);
        List<Object[]> noted = sql
                .query(
                        "SELECT seq, options FROM $calls WHERE seq {in}",
                        row -> Map.entry(row.getLong(1), Sql.text(row, "options")),
                        calls)
                .stream()
                .filter(each -> !owner.notedIn(each.getValue()).equals(each.getValue()))
                .map(each -> new Object[] {owner.notedIn(each.getValue()), each.getKey()})
                .toList();
        sql.batch("UPDATE $calls SET options = ? WHERE seq = ?", noted);
    }

    private static long[] below(Sql sql, long[] parents) throws SQLException {
        Object compensations = sql.query(
                        "SELECT seq, name FROM $waits WHERE seq {in} AND kind = 'compensation'",
                        row -> Names.compensationId(row.getLong(1), row.getString(2)),
                        parents)
                .toArray(String[]::new);
        return sql.longs(
                "SELECT seq FROM $calls WHERE parent {in} UNION ALL SELECT seq FROM $calls WHERE id {in}",
                parents,
                compensations);
    }
}
