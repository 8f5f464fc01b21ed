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
    private final Database database;

    /// A row of `waits`.
    public record Entry(long seq, String kind, String name, String value) {
        public static Entry answer(RunId run, String question, Answer answer) {
            return new Entry(run.seq(), "answer", question, Json.write(answer));
        }

        /// The parent has acted after it saw a step fail.
        ///
        /// @param lastStep the number of the newest step that it had then
        public static Entry failure(RunId run, long step, long lastStep) {
            return new Entry(run.seq(), "failure", String.valueOf(step), String.valueOf(lastStep));
        }

        /// The parent has submitted a call, which it must know beyond the retention.
        public static Entry submitter(RunId run, long call) {
            return new Entry(call, "submitter", String.valueOf(run.seq()), "");
        }
    }

    /// An answer of an earlier run.
    ///
    /// @param isOfAttempt whether the next attempt asks again; the row's state is `attempt` then
    public record Stored(Entry entry, boolean isOfAttempt) {}

    Answers(Database database) {
        this.database = database;
    }

    /// The answers of a parent, by their questions.
    public Map<String, Stored> of(long parent) {
        return database.read(sql -> read(sql, parent)).stream()
                .collect(Collectors.toMap(each -> each.entry.name, each -> each));
    }

    private static List<Stored> read(Sql sql, long parent) throws SQLException {
        return sql.query(
                "SELECT name, value, state FROM $waits WHERE seq = ? AND kind = 'answer'",
                row -> new Stored(
                        new Entry(parent, "answer", row.getString("name"), Sql.text(row, "value")),
                        row.getString("state").equals("attempt")),
                parent);
    }

    /// Returns false if this is not the current run, or another run has stored another answer.
    public boolean add(RunId run, List<Entry> entries) {
        return write(run, entries, "open");
    }

    /// Like [#add], for answers that end with the attempt, even if they were stored for good.
    public boolean addForAttempt(RunId run, List<Entry> entries) {
        return write(run, entries, "attempt");
    }

    private boolean write(RunId run, List<Entry> entries, String state) {
        return database.briefly(sql -> {
            for (Entry each : entries) {
                if (sql.update("""
                        INSERT INTO $waits (seq, kind, name, value, state) SELECT ?, ?, ?, ?, ? FROM $queue WHERE {run}
                        ON CONFLICT (seq, kind, name) DO UPDATE
                        SET value = COALESCE($waits.value, excluded.value), state = excluded.state
                        WHERE $waits.kind <> 'answer' OR $waits.value = excluded.value
                        """, each.seq, each.kind, each.name, each.value, state, run.seq(), run.token()) == 0) {
                    return false;
                }
            }
            return true;
        });
    }

    /// Drops the time limits and answers of the last attempt. A call without steps and waits asks everything anew.
    static void beginAttempt(Sql sql, long seq) throws SQLException {
        sql.update("""
                DELETE FROM $waits WHERE seq = ? AND (kind IN ('deadline', 'blocked') OR state = 'attempt' OR (kind = 'answer'
                    AND NOT EXISTS (SELECT 1 FROM $calls WHERE parent = ?)
                    AND NOT EXISTS (SELECT 1 FROM $waits WHERE seq = ? AND kind IN ('sleep', 'signal', 'first'))))
                """, seq, seq, seq);
    }

    /// Lets a failed parent ask again for all calls that it has seen fail, unless it is known which failure has ended
    /// it. That is unknown if it threw an exception without a cause, or ran on the fourth release.
    static void forgetFailures(Sql sql, long seq) throws SQLException {
        if (!sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? AND state = 'FAILED' AND cause IS NULL", seq)) {
            return;
        }
        List<Stored> failures =
                read(sql, seq).stream().filter(Answers::isFailure).toList();
        if (failures.stream().noneMatch(Stored::isOfAttempt)) {
            for (Stored each : failures) {
                sql.update("DELETE FROM $waits WHERE seq = ? AND kind = 'answer' AND name = ?", seq, each.entry.name);
            }
        }
    }

    private static boolean isFailure(Stored answer) {
        try {
            Queries.Ending ending =
                    Json.read(Json.read(answer.entry.value, Answer.class).json(), Queries.Ending.class);
            return ending.ended() && ending.failure().isPresent();
        } catch (IllegalArgumentException e) {
            return false; // it answers another kind of question
        }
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
                            Names.keptId(parent, call, id),
                            call);
                }
                sql.update("UPDATE $outcomes SET step = 1 WHERE seq = ?", call);
            }
        }
        return Arrays.stream(expired).filter(each -> !kept.contains(each)).toArray();
    }
}
