package dev.hypha.durable.internal.store;

import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.Json;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the messages and signals that calls have left unread.
public final class UnreadMessages {
    /// The signals that were sent to a call, and that no `await` has read.
    private static final String SIGNALS = """
            kind = 'signal came' AND value IS NULL AND (SELECT 1 FROM $waits
                WHERE seq = w.seq AND kind = 'signal' AND name = w.name AND state = 'open' AND value IS NOT NULL) = 1
            """;

    private static final String ENDED =
            "FROM $waits w WHERE seq {in} AND (SELECT 1 FROM $outcomes WHERE seq = w.seq) = 1";

    private final Database database;

    /// The messages or the signals of one ended call.
    ///
    /// @param example the topic or the name of one of them
    public record Unread(String id, boolean areSignals, long count, String example) {}

    private record Found(long seq, Unread unread) {}

    UnreadMessages(Database database) {
        this.database = database;
    }

    public long count(long seq) {
        return database.read(sql -> sql.longs("SELECT count(*) " + Inbox.UNREAD, seq))[0];
    }

    /// Lets the upkeep find the messages and signals of a call that ends outside a worker.
    static void notice(Sql sql, long seq) throws SQLException {
        sql.update(
                "INSERT INTO $notices (seq) SELECT seq " + Inbox.UNREAD
                        + " UNION ALL SELECT seq FROM $waits w WHERE seq = ? AND " + SIGNALS + " LIMIT 1",
                seq,
                seq);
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

    /// What those of some calls that have ended have left unread. Only one caller gets each finding.
    public List<Unread> claim(long[] seqs) {
        List<Unread> claimed = new ArrayList<>();
        for (Found each : database.read(sql -> find(sql, seqs))) {
            RowKind kind = each.unread().areSignals() ? RowKind.UNREAD_SIGNALS : RowKind.UNREAD_MESSAGES;
            if (database.single(sql -> sql.update("""
                    INSERT INTO $waits (seq, kind, name, expires) SELECT seq, ?, '', ? FROM $calls WHERE seq = ?
                    ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires WHERE $waits.expires <> excluded.expires
                    """, kind, each.unread().count(), each.seq())) > 0) {
                claimed.add(each.unread());
            }
        }
        return claimed;
    }

    private static List<Found> find(Sql sql, long[] seqs) throws SQLException {
        String columns = "SELECT seq, (SELECT id FROM $calls WHERE seq = w.seq) AS id, count(*), min(name), ";
        List<Found> found = new ArrayList<>();
        for (Found each : sql.query(
                columns + "0 " + ENDED + " AND kind = 'message' AND state = 'open' GROUP BY seq UNION ALL " + columns
                        + "1 " + ENDED + " AND " + SIGNALS + " GROUP BY seq",
                row -> new Found(
                        row.getLong(1),
                        new Unread(
                                Sql.text(row, "id"),
                                row.getInt(5) == 1,
                                row.getLong(3),
                                Inbox.topicOf(row.getString(4)))),
                seqs,
                seqs)) {
            if (each.unread().areSignals()) {
                unnoticedSignals(sql, each).ifPresent(found::add);
            } else {
                found.add(each);
            }
        }
        return found;
    }

    /// A signal that has ended an `awaitFirst` has had its effect, also if nobody has read its value.
    private static Optional<Found> unnoticedSignals(Sql sql, Found all) throws SQLException {
        Set<String> noticed = Set.copyOf(sql.texts(
                "SELECT DISTINCT value FROM $waits WHERE seq = ? AND kind = 'first' AND value IS NOT NULL", all.seq()));
        List<String> names =
                sql
                        .texts("SELECT name FROM $waits w WHERE seq = ? AND " + SIGNALS + " ORDER BY name", all.seq())
                        .stream()
                        .filter(name -> !noticed.contains(Json.write(Event.signal(name))))
                        .toList();
        return names.stream()
                .findFirst()
                .map(name -> new Found(all.seq(), new Unread(all.unread().id(), true, names.size(), name)));
    }
}
