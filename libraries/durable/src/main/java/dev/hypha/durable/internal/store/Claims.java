package dev.hypha.durable.internal.store;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.StoredFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/// Finds calls that are due, and gives them to a worker.
public final class Claims {
    /// One row for each fact. The queues and the calls with notices are found by jumping through the indexes, so that
    /// the number of rows of each does not matter.
    private static final String LOOK = """
            WITH RECURSIVE queues (queue) AS (
                SELECT min(queue) FROM $queue WHERE state = 'ready'
                UNION ALL
                SELECT (SELECT min(queue) FROM $queue WHERE state = 'ready' AND queue > queues.queue)
                FROM queues WHERE queues.queue IS NOT NULL),
            noticed (seq) AS (
                SELECT min(seq) FROM $notices
                UNION ALL
                SELECT (SELECT min(seq) FROM $notices WHERE seq > noticed.seq) FROM noticed WHERE noticed.seq IS NOT NULL)
            SELECT 'queue' AS fact, queue AS number,
                (SELECT due FROM $queue WHERE state = 'ready' AND queue = queues.queue ORDER BY due LIMIT 1) AS other,
                '' AS name
            FROM queues WHERE queue IS NOT NULL
            UNION ALL SELECT 'now', {now}, 0, ''
            UNION ALL SELECT 'limits', (SELECT min(due) FROM $queue WHERE state = 'delayed'), 0, ''
            UNION ALL SELECT 'limits', (SELECT min(due) FROM $pokes), 0, ''
            UNION ALL SELECT 'alone', seq, queue, '' FROM $queue WHERE state = 'alone' AND due <= {now}
                AND COALESCE(owner, 0) = 0
            UNION ALL SELECT 'parked', (SELECT seq FROM noticed n WHERE (
                SELECT 1 FROM $queue WHERE seq = n.seq AND {parked}) = 1 LIMIT 1), 0, ''
            UNION ALL SELECT 'pause', 0, 0, function_name FROM $pauses
            UNION ALL SELECT 'notice', seq, 0, '' FROM noticed n
                WHERE (SELECT owner FROM $queue WHERE seq = n.seq) = ?
            """;

    private static final String MAY_START = """
            (expires IS NULL OR runs > 0 OR expires > {now})
            AND EXISTS (SELECT 1 FROM $leases WHERE id = ?)
            AND NOT EXISTS (SELECT 1 FROM $pauses WHERE function_name IN ('*', ?))
            """;

    private final Database database;

    /// What there is to do.
    ///
    /// @param now the store's time
    /// @param queues when the first call of each queue is due
    /// @param limitsDue when [Limits#admit] has work
    /// @param suspects the calls that must run alone, with their queues
    /// @param notices the worker's own calls that were signalled or cancelled
    public record Look(
            long now,
            Map<Long, Long> queues,
            OptionalLong limitsDue,
            Map<Long, Long> suspects,
            Set<String> paused,
            Set<Long> notices,
            boolean parkedHaveNotices) {
        /// How long the oldest call has been ready for a worker.
        public Duration oldestDue() {
            return Duration.ofMillis(now - queues.values().stream().reduce(now, Math::min));
        }
    }

    /// Who claims.
    ///
    /// @param function the name of the function whose calls are claimed
    /// @param repeatable whether the worker's version of it is idempotent
    public record Claimant(long lease, String node, String function, boolean repeatable) {}

    /// The rows that are to be claimed.
    record Wish(Claimant by, String condition, List<Object> values) {
        Object[] parameters() {
            return Dialect.concat(new Object[] {by.lease(), by.node(), by.repeatable()}, values.toArray());
        }
    }

    private record Fact(String fact, OptionalLong number, long other, String name) {}

    Claims(Database database) {
        this.database = database;
    }

    public Look look(long lease) {
        List<Fact> facts = database.read(sql -> sql.query(
                LOOK,
                row -> new Fact(
                        row.getString("fact"),
                        Sql.optionalLong(row, "number"),
                        row.getLong("other"),
                        row.getString("name")),
                lease));
        long now = 0;
        boolean parked = false;
        OptionalLong limitsDue = OptionalLong.empty();
        Map<Long, Long> queues = new HashMap<>();
        Map<Long, Long> suspects = new TreeMap<>();
        Set<String> paused = new HashSet<>();
        Set<Long> notices = new HashSet<>();
        for (Fact each : facts) {
            if (each.number().isEmpty()) {
                continue;
            }
            long number = each.number().getAsLong();
            switch (each.fact()) {
                case "now" -> now = number;
                case "queue" -> queues.put(number, each.other());
                case "limits" -> limitsDue = OptionalLong.of(Math.min(number, limitsDue.orElse(number)));
                case "alone" -> suspects.put(number, each.other());
                case "parked" -> parked = true;
                case "pause" -> paused.add(each.name());
                default -> notices.add(number);
            }
        }
        return new Look(now, queues, limitsDue, suspects, paused, notices, parked);
    }

    /// Reads what the calls of a queue have in common. A call whose row does not fit its queue becomes a dead letter.
    ///
    /// @return empty if the queue has no call that could be claimed
    public Optional<CallKind> kindOf(long queue) {
        while (true) {
            Optional<Map.Entry<Long, CallKind>> sample = database.read(
                    sql -> sql.first("""
                    SELECT q.seq, function_id, function_name, priority, placement, unit
                    FROM (SELECT COALESCE(
                            (SELECT seq FROM $queue WHERE state = 'ready' AND queue = ? ORDER BY due LIMIT 1),
                            (SELECT seq FROM $queue WHERE state = 'alone' AND queue = ? ORDER BY due LIMIT 1)) AS seq) q
                        LEFT JOIN $calls c ON c.seq = q.seq
                    WHERE q.seq IS NOT NULL
                    """, row -> Map.entry(row.getLong("seq"), Claim.readKind(row)), queue, queue));
            if (sample.isEmpty() || isIntact(sample.get().getValue(), queue)) {
                return sample.map(Map.Entry::getValue);
            }
            Failure failure =
                    StoredFailure.of(Errors.damaged("the function or placement of the call is damaged"), false);
            var _ = database.transaction(sql -> {
                Optional<LiveRow> row = LiveRow.lock(sql, sample.get().getKey());
                if (row.isPresent() && !row.get().isRunning()) {
                    new Endings(sql).fail(row.get(), failure, OptionalLong.empty());
                }
                return true;
            });
        }
    }

    private static boolean isIntact(CallKind kind, long queue) {
        try {
            var _ = kind.readPlacement();
            return kind.queue() == queue;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /// Claims the calls of a queue that have been due for the longest time. If this throws, they may be claimed
    /// nevertheless: see [#owned].
    ///
    /// @param since no call is due earlier. Under an old snapshot, the index keeps the entries of all ended calls
    ///     there
    public List<Claim> claim(Claimant by, long queue, long since, int most) {
        return claim(new Wish(
                by,
                "seq {among} SELECT seq FROM $queue WHERE state = 'ready' AND queue = ? AND due >= ?"
                        + " AND due <= {now} AND " + MAY_START + " ORDER BY due, seq LIMIT ? {skip} {end}",
                List.of(queue, since, by.lease(), by.function(), most)));
    }

    /// Like [#claim], but only among some calls.
    public List<Claim> claimAmong(Claimant by, long queue, long[] seqs, int most) {
        return claim(new Wish(
                by,
                "seq {among} SELECT seq FROM $queue WHERE seq {in} AND state = 'ready' AND queue = ?"
                        + " AND due <= {now} AND " + MAY_START + " ORDER BY due, seq LIMIT ? {skip} {end}",
                List.of(seqs, queue, by.lease(), by.function(), most)));
    }

    /// The numbers of the calls with some ids and of all their steps, as far as they have not ended.
    public long[] unfinishedWithSteps(List<String> ids) {
        return database.read(sql -> sql.longs("""
                WITH RECURSIVE tree (seq) AS (
                    SELECT seq FROM $calls WHERE id {in}
                    UNION ALL SELECT c.seq FROM tree JOIN $calls c ON c.parent = tree.seq)
                SELECT seq FROM tree WHERE (SELECT 1 FROM $queue WHERE seq = tree.seq) = 1
                """, (Object) ids.toArray(String[]::new)));
    }

    /// The ids of the calls that take the places for which some calls wait under their limits.
    public List<String> aheadInLanes(long[] seqs) {
        return database.read(sql -> sql.texts("""
                SELECT (SELECT id FROM $calls WHERE seq = q.seq) FROM $queue q
                WHERE lane IS NOT NULL AND state IN ('ready', 'alone', 'running')
                    AND lane {among} SELECT lane FROM $queue WHERE seq {in} AND state = 'held' {end}
                """, (Object) seqs));
    }

    /// The ids of the compensations of some calls and their steps, as far as these run or may still run.
    public List<String> compensationsOf(List<String> ids) {
        return database.read(sql -> sql.texts("""
                WITH RECURSIVE tree (seq) AS (
                    SELECT seq FROM $calls WHERE id {in}
                    UNION ALL SELECT c.seq FROM tree JOIN $calls c ON c.parent = tree.seq)
                SELECT id FROM (SELECT seq, state, 'hypha:compensation/' || seq || '/' || name AS id FROM $waits
                    WHERE seq {among} SELECT seq FROM tree {end} AND kind = 'compensation') w
                WHERE (SELECT 1 FROM $queue WHERE seq = (SELECT seq FROM $calls WHERE id = w.id)) = 1
                    OR (state = 'open' AND COALESCE((SELECT state FROM $outcomes WHERE seq = w.seq), '') <> 'SUCCEEDED')
                """, (Object) ids.toArray(String[]::new)));
    }

    /// Those of some ids whose calls have an outcome.
    public List<String> endedAmong(List<String> ids) {
        return database.read(sql -> sql.texts(
                "SELECT id FROM $calls c WHERE id {in} AND (SELECT 1 FROM $outcomes WHERE seq = c.seq) = 1",
                (Object) ids.toArray(String[]::new)));
    }

    /// Keeps other workers away from a call that must run alone, while this one lets its own calls end.
    public boolean reserve(long lease, long seq) {
        return database.single(sql -> sql.update(
                        "UPDATE $queue SET owner = ? WHERE seq = ? AND state = 'alone' AND owner IS NULL", lease, seq))
                > 0;
    }

    /// Gives up a reservation.
    public void unreserve(long lease, long seq) {
        var _ = database.single(sql -> sql.update(
                "UPDATE $queue SET owner = NULL WHERE seq = ? AND state = 'alone' AND owner = ?", seq, lease));
    }

    /// Claims a call that is reserved.
    public List<Claim> claimReserved(Claimant by, long seq) {
        return claim(new Wish(
                by,
                "seq {among} SELECT seq FROM $queue WHERE seq = ? AND state = 'alone' AND owner = ? AND " + MAY_START
                        + " {skip} {end}",
                List.of(seq, by.lease(), by.lease(), by.function())));
    }

    private List<Claim> claim(Wish wish) {
        return database.single(sql -> sql.dialect().claim(sql, wish));
    }

    /// The runs that the store has under a lease.
    ///
    /// @return true for a run, false for a reservation
    public Map<RunId, Boolean> owned(long lease) {
        Map<RunId, Boolean> owned = new HashMap<>();
        database.read(sql -> sql.query(
                        "SELECT seq, token, state FROM $queue WHERE owner = ?",
                        row -> Map.entry(
                                new RunId(row.getLong(1), row.getLong(2)),
                                row.getString(3).equals("running")),
                        lease))
                .forEach(each -> owned.put(each.getKey(), each.getValue()));
        return owned;
    }

    /// Whether a run is the current one of a call that is cancelled.
    public boolean isCancelled(RunId run) {
        return database.read(
                sql -> sql.exists("SELECT 1 FROM $queue WHERE {run} AND cancel > 0", run.seq(), run.token()));
    }

    /// Removes the notices of some calls.
    ///
    /// @return those of the calls that are cancelled
    public long[] takeNotices(Collection<Long> seqs) {
        long[] all = Sql.array(seqs);
        // In this order, a cancellation between the two statements leaves its notice.
        var _ = database.single(sql -> sql.update(
                "DELETE FROM $notices WHERE seq {in} AND (SELECT state FROM $queue WHERE seq = $notices.seq) = 'running'",
                all));
        return database.read(sql -> sql.longs("SELECT seq FROM $queue WHERE seq {in} AND cancel > 0", all));
    }
}
