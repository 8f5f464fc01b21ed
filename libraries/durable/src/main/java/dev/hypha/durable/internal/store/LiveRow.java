package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Wake;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/// A row of `queue`, locked until the transaction ends.
///
/// @param holds whether the call keeps its ordered key between its runs
/// @param hasDependents whether it has ever had a step, a compensation, or a parked parent that waits for it
/// @param cancel 0, [#CANCELLED] or [#CANCELLED_WITH_PARENT], perhaps with [#WHILE_PARKED]
/// @param lost the workers that have crashed with it since its last progress
record LiveRow(
        long seq,
        String state,
        long token,
        Optional<String> node,
        Optional<String> lane,
        int attempt,
        int runs,
        boolean isStep,
        boolean hasDependents,
        boolean holds,
        boolean repeatable,
        Optional<String> waiting,
        int cancel,
        List<String> lost) {
    static final int CANCELLED = 1;
    static final int CANCELLED_WITH_PARENT = 2;
    static final int WHILE_PARKED = 4;

    private static final String SELECT = """
            SELECT seq, state, token, node, lane, attempt, runs, step, steps, holds, repeatable, waiting, cancel, lost
            FROM $queue WHERE
            """;

    static Optional<LiveRow> lock(Sql sql, long seq) throws SQLException {
        return sql.first(SELECT + "seq = ? {lock}", LiveRow::read, seq);
    }

    static boolean lockIfCurrent(Sql sql, RunId run) throws SQLException {
        return sql.exists("SELECT 1 FROM $queue WHERE {run} {lock}", run.seq(), run.token());
    }

    static List<LiveRow> lockAll(Sql sql, long[] seqs) throws SQLException {
        return sql.query(SELECT + "seq {in} ORDER BY seq {lock}", LiveRow::read, seqs);
    }

    private static LiveRow read(ResultSet row) throws SQLException {
        String lost = row.getString("lost");
        return new LiveRow(
                row.getLong("seq"),
                row.getString("state"),
                row.getLong("token"),
                Sql.optional(row, "node"),
                Sql.optional(row, "lane"),
                row.getInt("attempt"),
                row.getInt("runs"),
                row.getInt("step") != 0,
                row.getInt("steps") != 0,
                row.getInt("holds") != 0,
                row.getInt("repeatable") != 0,
                Sql.optional(row, "waiting"),
                row.getInt("cancel"),
                lost.isEmpty() ? List.of() : List.of(lost.split(",", -1)));
    }

    boolean isRunning() {
        return state.equals("running");
    }

    boolean isParked() {
        return state.equals("ready") && waiting.isPresent();
    }

    boolean isBlocked() {
        return isParked() && Wake.read(waiting.orElseThrow()).blocked();
    }

    boolean isDead() {
        return state.equals("dead");
    }

    RunId run() {
        return new RunId(seq, token);
    }

    boolean isOf(RunId run) {
        return isRunning() && token == run.token();
    }
}
