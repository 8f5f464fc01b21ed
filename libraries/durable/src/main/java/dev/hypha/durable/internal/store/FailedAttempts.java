package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Which entries of a history only failed attempts have made. An operator's retry also begins a new attempt.
///
/// The first run of a later attempt lists all entries as `unrepeated`, and notes its number in the row `attempt`. Runs
/// remove from the list what they repeat. Earlier releases do neither, so their work in a later attempt is listed too.
/// Nor do they note a retry, which therefore has to be inferred.
///
/// While a failed branch is ahead of a run, its new entries are aside. Those behind all that the attempt has done are
/// listed as its `detour`. They leave that list if the attempt comes back to an older entry after all.
public final class FailedAttempts {
    private final Database database;
    private final History history;

    /// The two lists.
    public record Lists(Set<History.Operation> unrepeated, Set<History.Operation> detour) {}

    FailedAttempts(Database database, History history) {
        this.database = database;
        this.history = history;
    }

    /// Makes the next run list the entries, although its attempt has the number 1 again.
    static void noteRetry(Sql sql, long seq) throws SQLException {
        sql.update("""
                INSERT INTO $waits (seq, kind, name, value) SELECT seq, ?, '', '0' FROM $queue WHERE seq = ? AND steps = 1
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                """, RowKind.ATTEMPT_NUMBER, seq);
    }

    /// Precedes an addition among older entries, which would otherwise look like the retry of an earlier release.
    static void noteAttempt(Sql sql, RunId run) throws SQLException {
        sql.update("""
                INSERT INTO $waits (seq, kind, name, value) SELECT seq, ?, '', CAST(attempt AS text) FROM $queue
                WHERE {run} ON CONFLICT DO NOTHING
                """, RowKind.ATTEMPT_NUMBER, run.seq(), run.token());
    }

    /// What may be a failed branch, if an earlier release has retried the workflow and run it again. That run has put
    /// its own work aside. The messages of the branch are not among these, as changed code leaves the same trace.
    public static List<History.Operation> perhapsLeft(List<History.Entry> entries) {
        return entries.reversed().stream()
                .filter(History.Entry::isAdded)
                .findFirst()
                .map(newest -> entries.stream()
                        .filter(each -> each.isAdded() || (each.operation().startsWork() && each.precedes(newest)))
                        .map(History.Entry::operation)
                        .toList())
                .orElse(List.of());
    }

    /// A run must ask before it adds an entry.
    ///
    /// @param perhapsLeft what counts as failed if no attempt is noted
    public Lists of(RunId run, int attempt, List<History.Operation> perhapsLeft) {
        String number = String.valueOf(attempt);
        // Only after a retry does the first run of a row find a history.
        List<String> noted = database.read(sql -> sql.texts("""
                SELECT value FROM $waits WHERE seq = ? AND kind = 'attempt'
                UNION ALL SELECT '0' FROM $queue WHERE seq = ? AND runs = 1 AND steps = 1
                """, run.seq(), run.seq()));
        if (noted.isEmpty() && attempt == 1) {
            if (perhapsLeft.isEmpty()) {
                return new Lists(Set.of(), Set.of());
            }
            list(run, number, perhapsLeft);
        } else if (!noted.equals(List.of(number))) {
            list(
                    run,
                    number,
                    history.of(run.seq()).stream()
                            .filter(each -> !each.isAside() || each.isAdded())
                            .map(History.Entry::operation)
                            .toList());
        }
        return new Lists(listed(run, RowKind.UNREPEATED), listed(run, RowKind.DETOUR));
    }

    private Set<History.Operation> listed(RunId run, RowKind kind) {
        return database
                .read(sql -> sql.texts("SELECT name FROM $waits WHERE seq = ? AND kind = ?", run.seq(), kind))
                .stream()
                .map(History.Operation::read)
                .collect(Collectors.toSet());
    }

    private void list(RunId run, String attempt, List<History.Operation> operations) {
        Object names = names(operations);
        var _ = database.single(sql -> sql.update(
                """
                INSERT INTO $waits (seq, kind, name, value) SELECT seq, ?, '', ? FROM $queue WHERE {run}
                UNION ALL SELECT seq, ?, given.value, '' FROM $queue, {texts} WHERE {run}
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                """,
                RowKind.ATTEMPT_NUMBER,
                attempt,
                run.seq(),
                run.token(),
                RowKind.UNREPEATED,
                names,
                run.seq(),
                run.token()));
    }

    public void addToDetour(RunId run, History.Operation operation) {
        var _ = database.single(sql -> sql.update("""
                INSERT INTO $waits (seq, kind, name) SELECT seq, ?, ? FROM $queue WHERE {run}
                ON CONFLICT DO NOTHING
                """, RowKind.DETOUR, operation.stored(), run.seq(), run.token()));
    }

    public void repeated(RunId run, Collection<History.Operation> operations) {
        long seq = run.seq();
        var _ = database.single(sql -> {
            sql.update("""
                    DELETE FROM $waits WHERE seq = ? AND kind = 'detour'
                    AND name NOT IN (SELECT name FROM $waits WHERE seq = ? AND kind = 'unrepeated')
                    AND (SELECT h.expires FROM $waits h WHERE h.seq = ? AND h.kind = 'history' AND h.name = $waits.name)
                        > (SELECT min(expires) FROM $waits WHERE seq = ? AND kind = 'history' AND state = 'open'
                            AND name IN (SELECT given.value FROM $queue, {texts} WHERE {run}))
                    """, seq, seq, seq, seq, names(operations), seq, run.token());
            return sql.update("""
                    DELETE FROM $waits WHERE seq = ? AND kind = 'unrepeated'
                    AND name IN (SELECT given.value FROM $queue, {texts} WHERE {run})
                    """, seq, names(operations), seq, run.token());
        });
    }

    private static Object names(Collection<History.Operation> operations) {
        return operations.stream().map(History.Operation::stored).toArray(String[]::new);
    }
}
