package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Finds the messages that calls have left unread.
public final class UnreadMessages {
    private final Database database;

    /// Those of one ended call.
    ///
    /// @param topic that of one of them
    public record Unread(String id, long count, String topic) {}

    UnreadMessages(Database database) {
        this.database = database;
    }

    public long count(long seq) {
        return database.read(sql -> sql.longs("SELECT count(*) " + Inbox.UNREAD, seq))[0];
    }

    /// Lets the upkeep find the messages of a call that ends outside a worker.
    static void notice(Sql sql, long seq) throws SQLException {
        sql.update("INSERT INTO $notices (seq) SELECT seq " + Inbox.UNREAD + " LIMIT 1", seq);
    }

    /// The ended calls with notices that no run has taken.
    public long[] endedWithNotices() {
        return database.read(sql ->
                sql.longs("SELECT DISTINCT seq FROM $notices n WHERE (SELECT 1 FROM $outcomes WHERE seq = n.seq) = 1"));
    }

    /// Deletes the notices of ended calls that have been checked. A call that was retried since then keeps them.
    public void dropNotices(long[] checked) {
        if (checked.length > 0) {
            var _ = database.single(sql -> sql.update(
                    "DELETE FROM $notices WHERE seq {in} AND (SELECT 1 FROM $outcomes WHERE seq = $notices.seq) = 1",
                    checked));
        }
    }

    /// The unread messages of those of some calls that have ended. Only one caller gets each finding.
    public List<Unread> claim(long[] seqs) {
        List<Unread> claimed = new ArrayList<>();
        for (Map.Entry<Long, Unread> each : database.read(sql -> sql.query(
                """
                SELECT seq, (SELECT id FROM $calls WHERE seq = w.seq) AS id, count(*), min(name) FROM $waits w
                WHERE seq {in} AND kind = 'message' AND state = 'open' AND (SELECT 1 FROM $outcomes WHERE seq = w.seq) = 1
                GROUP BY seq
                """,
                row -> Map.entry(
                        row.getLong(1),
                        new Unread(Sql.text(row, "id"), row.getLong(3), Inbox.topicOf(row.getString(4)))),
                seqs))) {
            if (database.single(sql -> sql.update("""
                    INSERT INTO $waits (seq, kind, name, expires) SELECT seq, 'unread', '', ? FROM $calls WHERE seq = ?
                    ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires WHERE $waits.expires <> excluded.expires
                    """, each.getValue().count(), each.getKey())) > 0) {
                claimed.add(each.getValue());
            }
        }
        return claimed;
    }
}
