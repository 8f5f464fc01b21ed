package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Mark;
import java.sql.SQLException;
import java.util.Optional;

/// Retries or cancels a call only if it is still as it was selected. The check and the order are one transaction, so
/// an order that is repeated, or given twice at once, reaches each call once.
public final class MarkedOrders {
    private final Database database;

    MarkedOrders(Database database) {
        this.database = database;
    }

    /// Returns false if the call has changed.
    public boolean give(Order order, Mark mark, String id) {
        return database.transaction(sql -> {
            if (!lockIfUnchanged(sql, order, mark)) {
                return false;
            } else if (order.retries()) {
                Retries.retry(sql, mark.seq(), id, order == Order.FORCE_RETRY);
            } else if (order == Order.CANCEL && !mark.ended() && isProtected(sql, mark.seq())) {
                throw Errors.wrongState("the call '" + id + "' undoes work, or its workflow refuses to be cancelled;"
                        + " cancel it by its id, or see 'hypha durable cancel --force'");
            } else if (!Orders.cancel(sql, mark.seq(), order == Order.FORCE_CANCEL)) {
                throw Errors.wrongState(
                        "the call '" + id + "' refuses to be cancelled; see 'hypha durable cancel --force'");
            }
            return true;
        });
    }

    /// A filter must not stop what a saga relies on, as the user has not named it: a compensation, or a step behind
    /// `refuseCancel`, whose end would undo the workflow.
    private static boolean isProtected(Sql sql, long seq) throws SQLException {
        return sql.exists(CompensationRow.ABOVE + """
                SELECT 1 FROM $calls WHERE seq {among} SELECT seq FROM family UNION ALL SELECT CAST(? AS bigint) {end}
                    AND id LIKE 'hypha:compensation/%'
                UNION ALL SELECT 1 FROM $waits w WHERE seq {among} SELECT seq FROM family {end} AND kind = 'final'
                    AND (SELECT state FROM $queue WHERE seq = w.seq) <> 'dead'
                """, seq, seq);
    }

    /// Takes the locks in the order of [Retries].
    private static boolean lockIfUnchanged(Sql sql, Order order, Mark mark) throws SQLException {
        Optional<LiveRow> live = LiveRow.lock(sql, mark.seq()).filter(row -> !row.isDead());
        if (!mark.ended()) {
            return live.filter(row -> switch (order) {
                        case RETRY, FORCE_RETRY -> row.isBlocked();
                        case CANCEL -> row.cancel() == 0;
                        case FORCE_CANCEL -> true;
                    })
                    .isPresent();
        }
        return live.isEmpty()
                && sql.exists("SELECT 1 FROM $calls WHERE seq = ? {lock}", mark.seq())
                && sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? AND ended = ? {lock}", mark.seq(), mark.time());
    }
}
