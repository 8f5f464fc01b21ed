package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What Hypha has told a parent, beyond the outcomes of its steps and waits.
public final class Answers {
    private static final String END_OF_ATTEMPT =
            "DELETE FROM $waits WHERE seq = ? AND (kind IN " + RowKind.ofAttempt() + """
             OR ((kind = 'answer' OR (kind = 'history' AND name LIKE 'request %'))
                AND NOT EXISTS (SELECT 1 FROM $calls WHERE parent = ?)
                AND NOT EXISTS (SELECT 1 FROM $waits WHERE seq = ? AND kind IN ('sleep', 'signal', 'first'))))
            """;

    private final Database database;

    /// A row of `waits`.
    public static final class Entry {
        private final long seq;
        private final RowKind kind;
        private final String name;
        private final String value;

        private Entry(long seq, RowKind kind, String name, String value) {
            this.seq = seq;
            this.kind = kind;
            this.name = name;
            this.value = value;
        }

        public String value() {
            return value;
        }

        public boolean isAnswer() {
            return kind == RowKind.ANSWER;
        }

        public static Entry answer(RunId run, String question, Answer answer) {
            return new Entry(run.seq(), RowKind.ANSWER, question, Json.write(answer));
        }

        /// The same answer for the current attempt only. Workers of the fourth release do not read this kind, so they
        /// build nothing on it.
        public Entry provisional() {
            return new Entry(seq, RowKind.PROVISIONAL, name, value);
        }

        public boolean isProvisional() {
            return kind == RowKind.PROVISIONAL;
        }

        /// The parent has acted after it saw a step fail.
        ///
        /// @param lastStep the number of the newest step that it had then
        public static Entry failure(RunId run, long step, long lastStep) {
            return new Entry(run.seq(), RowKind.FAILURE, String.valueOf(step), String.valueOf(lastStep));
        }

        /// The failure in an answer has ended the parent.
        public static Entry escaped(RunId run, String question) {
            return new Entry(run.seq(), RowKind.ESCAPED, question, "");
        }

        /// The parent has submitted a call, which it must know beyond the retention.
        public static Entry submitter(RunId run, long call) {
            return new Entry(call, RowKind.SUBMITTER, String.valueOf(run.seq()), "");
        }
    }

    Answers(Database database) {
        this.database = database;
    }

    /// The answers of a parent, by their questions.
    public Map<String, Entry> of(long parent) {
        return database
                .read(sql -> sql.query(
                        "SELECT kind, name, value FROM $waits WHERE seq = ? AND kind IN ('answer', 'provisional')",
                        row -> new Entry(
                                parent,
                                row.getString(1).equals(RowKind.ANSWER.text()) ? RowKind.ANSWER : RowKind.PROVISIONAL,
                                row.getString(2),
                                Sql.text(row, "value")),
                        parent))
                .stream()
                .collect(Collectors.toMap(
                        each -> each.name, each -> each, (one, other) -> one.isProvisional() ? other : one));
    }

    /// Returns false if this is not the current run, or another run has stored another answer.
    public boolean add(RunId run, List<Entry> entries) {
        return database.briefly(sql -> {
            for (Entry each : entries) {
                if (sql.update("""
                        INSERT INTO $waits (seq, kind, name, value) SELECT ?, ?, ?, ? FROM $queue WHERE {run}
                        ON CONFLICT (seq, kind, name) DO UPDATE SET value = COALESCE($waits.value, excluded.value)
                        WHERE $waits.kind <> 'answer' OR $waits.value = excluded.value
                        """, each.seq, each.kind, each.name, each.value, run.seq(), run.token()) == 0) {
                    return false;
                }
            }
            return true;
        });
    }

    public boolean has(Entry entry) {
        return database.read(sql -> sql.exists(
                "SELECT 1 FROM $waits WHERE seq = ? AND kind = ? AND name = ?", entry.seq, entry.kind, entry.name));
    }

    /// Drops what held only for the last attempt. A call without steps and waits asks everything anew.
    static void beginAttempt(Sql sql, long seq) throws SQLException {
        sql.update(END_OF_ATTEMPT, seq, seq, seq);
    }

    /// Lets a parent ask again for the outcomes that have ended it, although it has acted on them.
    static void forgetEscaped(Sql sql, long seq) throws SQLException {
        sql.update("""
                DELETE FROM $waits WHERE seq = ? AND kind = 'answer'
                    AND name IN (SELECT name FROM $waits WHERE seq = ? AND kind = 'escaped')
                """, seq, seq);
    }

    /// Turns those of some expired calls whose submitter may still run into steps of it, which frees their ids.
    ///
    /// @return the others
    static long[] keepForSubmitters(Sql sql, long[] expired) throws SQLException {
        Set<Long> kept = new HashSet<>();
        for (long[] pair : sql.query(
                "SELECT seq, CAST(name AS bigint) FROM $waits WHERE seq {in} AND kind = 'submitter'",
                row -> new long[] {row.getLong(1), row.getLong(2)},
                expired)) {
            long call = pair[0];
            long parent = pair[1];
            if (sql.exists(
                            "SELECT 1 FROM $queue WHERE seq = ? UNION ALL SELECT 1 FROM $outcomes WHERE seq = ? AND state = 'FAILED'",
                            parent,
                            parent)
                    && kept.add(call)) {
                for (String id : sql.texts("SELECT id FROM $calls WHERE seq = ?", call)) {
                    sql.update(
                            "UPDATE $calls SET parent = ?, id = ? WHERE seq = ?",
                            parent,
                            Names.keptId(parent, call, Names.submittedId(id)),
                            call);
                }
                sql.update("UPDATE $outcomes SET step = 1 WHERE seq = ?", call);
            }
        }
        return Arrays.stream(expired).filter(each -> !kept.contains(each)).toArray();
    }
}
