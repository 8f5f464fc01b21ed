package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.NewCall;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/// Stores calls and steps.
public final class Submissions {
    private final Database database;
    private final String storeId;

    /// A call that is in the store.
    ///
    /// @param seq its number
    /// @param earlier what was stored, if the id was known
    public record Stored(long seq, Optional<EncodedCall> earlier) {}

    Submissions(Database database, String storeId) {
        this.database = database;
        this.storeId = storeId;
    }

    /// Stores a call unless its id is known.
    public Stored submit(NewCall call) {
        return database.run(
                Database.Mode.INSERT, true, sql -> insert(sql, call, OptionalLong.empty(), storeId, database.name()));
    }

    static Stored insert(Sql sql, NewCall call, OptionalLong parent, String storeId, String database)
            throws SQLException {
        while (true) {
            OptionalLong added = sql.dialect().insert(sql, call, parent, storeId);
            if (added.isPresent()) {
                return new Stored(added.getAsLong(), Optional.empty());
            }
            Schema.check(sql, storeId, database);
            Optional<Stored> known = known(sql, call.id());
            if (known.isPresent()) { // else it was deleted meanwhile
                return known.get();
            }
        }
    }

    private static Optional<Stored> known(Sql sql, String id) throws SQLException {
        return sql.first(
                "SELECT seq, function_id, function_name, priority, placement, unit, options, arguments"
                        + " FROM $calls WHERE id = ?",
                row -> new Stored(row.getLong("seq"), Optional.of(Claim.readCall(row))),
                id);
    }

    /// Reads a call.
    ///
    /// @return one whose `earlier` is present, or empty if the id is unknown
    public Optional<Stored> find(String id) {
        return database.read(sql -> known(sql, id));
    }

    /// Stores a step unless its id is known. A new step is progress of its parent.
    ///
    /// @return empty if the parent is cancelled, or this is not its current run
    public Optional<Stored> step(RunId parent, NewCall step) {
        // A parent that runs again asks for all its earlier steps, which needs no write.
        Optional<Stored> known = find(step.id());
        if (known.isPresent()) {
            return known;
        }
        return database.run(Database.Mode.BRIEF_TRANSACTION, true, sql -> {
            // This also locks the parent's row, so that a cancellation either sees the step or prevents it.
            int current = sql.update("""
                    UPDATE $queue SET steps = 1, crashes = 0, lost = '', waiting = NULL
                    WHERE seq = ? AND token = ? AND state = 'running' AND cancel = 0
                    """, parent.seq(), parent.token());
            return current == 0
                    ? Optional.empty()
                    : Optional.of(insert(sql, step, OptionalLong.of(parent.seq()), storeId, database.name()));
        });
    }
}
