package dev.hypha.durable.internal.store;

import dev.hypha.spi.StableHash;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;

/// Keeps a reply for the workflows that have asked for it, however late they come to read it.
///
/// The time of a held reply is moved ahead by [#AHEAD], so that no release finds it old. Each asker is listed under the
/// number 0, where no `continueAsNew` deletes it. That row's name has 16 hex digits for its value, a space, and the
/// asker's number. Its value has three lines: the id that was asked, the topic and the key. Its `expires` tells how
/// often the asker had continued as new.
///
/// A hold ends when its asker has succeeded or is deleted. It also ends at the asker's second `continueAsNew`, because
/// a workflow that never ends would keep all its replies otherwise.
final class HeldReplies {
    static final long AHEAD = 1_000_000_000_000_000L;

    /// In an update of a reply on conflict: its new time, which stays ahead if the old one was.
    static final String NEW_TIME =
            "excluded.expires + CASE WHEN $waits.expires >= " + AHEAD + " THEN " + AHEAD + " ELSE 0 END";

    private static final int PAGE = 500;

    /// Parameter: the asker.
    private static final String CONTINUED =
            "COALESCE((SELECT expires FROM $waits WHERE seq = ? AND kind = 'continued'), 0)";

    /// Parameters: the id that was asked, and the name of the message.
    private static final String REPLY = "seq = (SELECT seq FROM $calls WHERE id = ?) AND kind = 'reply' AND name = ?";

    private static final String HOLDS = """
            SELECT name, id, message, expires,
                (SELECT 1 FROM $calls c WHERE seq = h.asker
                    AND COALESCE((SELECT state FROM $outcomes WHERE seq = c.seq), '') <> 'SUCCEEDED'
                    AND COALESCE((SELECT expires FROM $waits WHERE seq = c.seq AND kind = 'continued'), 0) <= h.expires + 1
                ) AS needed,
                (SELECT expires FROM $waits WHERE seq = (SELECT seq FROM $calls WHERE id = h.id)
                    AND kind = 'reply' AND name = h.message) AS replied
            FROM (SELECT name, expires, CAST(substr(name, 18) AS bigint) AS asker,
                    substr(value, 1, {position}(value, {newline}) - 1) AS id,
                    substr(value, {position}(value, {newline}) + 1) AS message
                FROM $waits WHERE seq = 0 AND kind = 'asker' AND name > ? ORDER BY name LIMIT ?) h
            ORDER BY name
            """;

    private HeldReplies() {}

    /// A reply, by the id that was asked and the name of the message. So it is also found at a successor.
    record Asked(String id, String message) {
        private String value() {
            return id + "\n" + message;
        }

        private String prefix() {
            return HexFormat.of().toHexDigits(StableHash.of(value()));
        }

        private String nameFor(long asker) {
            return prefix() + " " + asker;
        }
    }

    /// @param hasSlipped whether a worker of an earlier release has given the reply the present time
    private record Hold(String name, Asked asked, long continued, boolean isNeeded, boolean hasSlipped) {}

    static boolean isHeld(Sql sql, long asker, Asked asked) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM $waits WHERE seq = 0 AND kind = 'asker' AND name = ? AND expires = " + CONTINUED,
                asked.nameFor(asker),
                asker);
    }

    static void hold(Sql sql, long asker, Asked asked) throws SQLException {
        lock(sql, asked);
        sql.update(
                "INSERT INTO $waits (seq, kind, name, value, expires) VALUES (0, ?, ?, ?, " + CONTINUED
                        + ") ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires",
                RowKind.ASKER,
                asked.nameFor(asker),
                asked.value(),
                asker);
        adjust(sql, asked);
    }

    /// Ends the holds that nobody needs, and renews those that workers of earlier releases have undone.
    static void review(Database database) {
        List<Hold> page = pageAfter(database, "");
        while (true) {
            List<Hold> wrong = page.stream()
                    .filter(each -> !each.isNeeded() || each.hasSlipped())
                    .toList();
            if (!wrong.isEmpty()) {
                var _ = database.transaction(sql -> {
                    for (Hold each : wrong) {
                        review(sql, each);
                    }
                    return true;
                });
            }
            if (page.size() < PAGE) {
                return;
            }
            page = pageAfter(database, page.getLast().name());
        }
    }

    private static List<Hold> pageAfter(Database database, String name) {
        return database.read(sql -> sql.query(
                HOLDS,
                row -> new Hold(
                        row.getString("name"),
                        new Asked(Sql.text(row, "id"), Sql.text(row, "message")),
                        row.getLong("expires"),
                        row.getInt("needed") == 1,
                        Sql.optionalLong(row, "replied").orElse(AHEAD) < AHEAD),
                name,
                PAGE));
    }

    private static void review(Sql sql, Hold hold) throws SQLException {
        lock(sql, hold.asked());
        if (!hold.isNeeded()) { // unless it has asked again since
            sql.update(
                    "DELETE FROM $waits WHERE seq = 0 AND kind = 'asker' AND name = ? AND expires = ?",
                    hold.name(),
                    hold.continued());
        }
        adjust(sql, hold.asked());
    }

    /// Keeps two changes of the askers of one reply apart.
    private static void lock(Sql sql, Asked asked) throws SQLException {
        var _ = sql.exists("SELECT 1 FROM $waits WHERE " + REPLY + " {lock}", asked.id(), asked.message());
    }

    /// Moves the time of a locked reply ahead if it has an asker, and back if it has none.
    private static void adjust(Sql sql, Asked asked) throws SQLException {
        boolean hasAsker = sql.exists(
                "SELECT 1 FROM $waits WHERE seq = 0 AND kind = 'asker' AND name > ? AND name < ? LIMIT 1",
                asked.prefix(),
                asked.prefix() + "!");
        sql.update(
                "UPDATE $waits SET expires = expires % " + AHEAD + " + ? WHERE " + REPLY,
                hasAsker ? AHEAD : 0,
                asked.id(),
                asked.message());
    }
}
