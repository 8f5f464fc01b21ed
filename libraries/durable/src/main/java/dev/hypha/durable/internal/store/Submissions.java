package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/// Stores calls and steps.
public final class Submissions {
    private static final String CALL =
            "seq, function_id, function_name, priority, placement, unit, options, arguments FROM $calls c WHERE id = ?";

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

    /// A workflow that has continued as new is still known by the call with which it began.
    private static Optional<Stored> known(Sql sql, String id) throws SQLException {
        return sql.first(
                "SELECT (SELECT value FROM $waits WHERE seq = c.seq AND kind = 'continued') AS began, " + CALL,
                row -> new Stored(
                        row.getLong("seq"),
                        Optional.of(Sql.optional(row, "began")
                                .map(Continuations::readFirstCall)
                                .orElse(Claim.readCall(row)))),
                id);
    }

    /// Reads a call.
    ///
    /// @return one whose `earlier` is present, or empty if the id is unknown
    public Optional<Stored> find(String id) {
        return database.read(sql -> sql.first(
                "SELECT " + CALL, row -> new Stored(row.getLong("seq"), Optional.of(Claim.readCall(row))), id));
    }

    /// Stores a step unless its id is known. A new step is progress of its parent.
    ///
    /// @return empty if the parent is cancelled, or this is not its current run
    public Optional<Stored> step(RunId parent, NewCall step) {
        // A parent that runs again asks for all its earlier steps, which needs no write.
        return database.read(sql -> known(sql, step.id())).or(() -> newStep(parent, step));
    }

    /// Like [#step], for one that is probably not stored.
    public Optional<Stored> newStep(RunId parent, NewCall step) {
        return database.run(Database.Mode.BRIEF_TRANSACTION, true, sql -> {
            if (!History.appendStep(sql, parent, Names.stepName(step.id()))) {
                return Optional.empty();
            }
            return Optional.of(insert(sql, step, OptionalLong.of(parent.seq()), storeId, database.name()));
        });
    }
}
