package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.List;

/// Deletes a call whose compensations may still need it: they are stored with it and its steps, and its ordered key
/// waits for them.
///
/// Such a call gives up its id at once, and becomes a step of the number 0 until they have run. So every release leaves
/// it out of lists, counts, retries and the retention. The ids of steps and compensations have its number, and never
/// meet those of the next call with its id.
public final class DeletedCalls {
    static final long PARENT = 0;

    private static final int BATCH = 200;

    private final Database database;

    DeletedCalls(Database database) {
        this.database = database;
    }

    /// Deletes a call that has ended and is locked.
    static void delete(Sql sql, long seq, String id) throws SQLException {
        if (!isNeeded(sql, seq)) {
            Orders.deleteTrees(sql, new long[] {seq});
            return;
        }
        if (Names.isStep(id) && hasUnsubmitted(CompensationRow.below(sql, seq))) {
            // They would lose their place among those of the parent.
            throw Errors.wrongState("the compensations of the step '" + id
                    + "' have not begun; see 'hypha durable timeline', and delete it later, or delete its workflow");
        }
        // The saga of a compensation finds it by its id, and must go on waiting for it.
        String kept = Names.compensatedBy(id).isPresent() ? id : Names.endedId(seq, Names.submittedId(id));
        sql.update("UPDATE $calls SET id = ?, parent = ? WHERE seq = ?", kept, PARENT, seq);
        sql.update(
                "UPDATE $outcomes SET step = 1, state = CASE state WHEN 'FAILED' THEN 'CANCELLED' ELSE state END WHERE seq = ?",
                seq);
        if (LiveRow.lock(sql, seq).isPresent()) {
            var _ = Undoing.advance(sql, seq, true); // a dead letter has held its key without waiting for anything
        }
    }

    /// A compensation that has become a call needs nothing of its saga, unless a key waits for it.
    private static boolean isNeeded(Sql sql, long seq) throws SQLException {
        List<CompensationRow> rows = CompensationRow.below(sql, seq);
        return hasUnsubmitted(rows)
                || (!rows.isEmpty()
                        && sql.exists(
                                CompensationRow.BELOW
                                        + "SELECT 1 FROM family WHERE (SELECT state FROM $queue WHERE seq = family.seq) = 'dead'",
                                seq));
    }

    private static boolean hasUnsubmitted(List<CompensationRow> rows) {
        return rows.stream().anyMatch(each -> each.call().isEmpty());
    }

    /// Refuses an order for a call that is kept only for its compensations.
    static void refuseIfDeleted(Sql sql, long seq, String id) throws SQLException {
        for (String kept : sql.texts("SELECT id FROM $calls WHERE seq = ? AND parent = ?", seq, PARENT)) {
            throw kept.equals(id)
                    ? Errors.wrongState("'" + id + "' is deleted, and stays only until its compensations have run;"
                            + " 'hypha durable describe' names the call that it waits for")
                    : Errors.unknown(id); // another order has just deleted it
        }
    }

    /// Removes some of the calls that are no longer needed.
    ///
    /// @return their number
    public int removeUndone() {
        int removed = 0;
        for (long seq : database.read(sql -> sql.longs(
                "SELECT seq FROM $calls WHERE parent = " + PARENT + " AND " + Undoing.IS_NOT_LISTED + " LIMIT ?",
                BATCH))) {
            if (!database.read(sql -> isNeeded(sql, seq)) && database.transaction(sql -> remove(sql, seq))) {
                removed++;
            }
        }
        return removed;
    }

    private static boolean remove(Sql sql, long seq) throws SQLException {
        if (!sql.exists("SELECT 1 FROM $calls WHERE seq = ? {skip}", seq) || isNeeded(sql, seq)) {
            return false;
        }
        Orders.deleteTrees(sql, new long[] {seq});
        return true;
    }
}
