package dev.hypha.durable.internal.store;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.Millis;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// The work that nobody orders. Every worker does it, and may do so at the same time as others. Each method reads
/// first, so that an idle store is not written.
public final class Upkeep {
    private static final int BATCH = 200;
    private static final int PAGE = 2_000;
    private static final int DELETE_BATCH = 1_000;

    /// Jumps through the index, because one worker may have thousands of sleeping calls.
    private static final String LOST_OWNERS = """
            WITH RECURSIVE owners (owner) AS (
                SELECT min(owner) FROM $queue WHERE owner IS NOT NULL
                UNION ALL
                SELECT (SELECT min(owner) FROM $queue WHERE owner > owners.owner)
                FROM owners WHERE owners.owner IS NOT NULL)
            SELECT owner FROM owners
            WHERE owner IS NOT NULL AND NOT EXISTS (SELECT 1 FROM $leases WHERE id = owners.owner)
            """;

    private final Database database;

    Upkeep(Database database) {
        this.database = database;
    }

    /// Deletes the leases that have expired.
    ///
    /// @return the names of their nodes
    public List<String> endExpiredLeases() {
        return database.read(sql -> sql.exists("SELECT 1 FROM $leases WHERE expires < {clock}"))
                ? database.single(sql -> sql.texts("DELETE FROM $leases WHERE expires < {clock} RETURNING node"))
                : List.of();
    }

    /// Takes some calls from workers that have no lease any more.
    ///
    /// @return their number; 0 if none is left
    public int recover() {
        int recovered = 0;
        for (long owner : database.read(sql -> sql.longs(LOST_OWNERS))) {
            recovered += database.transaction(sql -> recover(sql, owner));
        }
        return recovered;
    }

    private static int recover(Sql sql, long owner) throws SQLException {
        long[] seqs = sql.longs("SELECT seq FROM $queue WHERE owner = ? LIMIT ? {skip}", owner, BATCH);
        Set<Long> waited = new Endings(sql).park(LiveRow.lockAll(sql, seqs), LiveRow::waiting);
        Parking.wakeIfPassed(sql, seqs);
        for (long seq : seqs) {
            if (waited.contains(seq)) {
                continue;
            }
            Optional<LiveRow> row = LiveRow.lock(sql, seq); // a step may have ended with its parent
            if (row.isPresent() && row.get().isRunning()) {
                new Endings(sql).crashed(row.get());
            } else {
                sql.update("UPDATE $queue SET owner = NULL WHERE seq = ?", seq);
            }
        }
        return seqs.length;
    }

    /// Fails some calls that have waited longer than their `Start.notAfter`.
    ///
    /// @return their number
    public int expire() {
        String expired = "SELECT seq FROM $queue WHERE expires IS NOT NULL AND runs = 0 AND expires <= {now} LIMIT ? ";
        if (!database.read(sql -> sql.exists(expired, 1))) {
            return 0;
        }
        return database.transaction(sql -> {
            long[] seqs = sql.longs(expired + "{skip}", BATCH);
            for (long seq : seqs) {
                Optional<LiveRow> row = LiveRow.lock(sql, seq);
                if (row.isPresent()) {
                    long waited = sql.longs(
                                    "SELECT expires - (SELECT due FROM $calls WHERE seq = q.seq) FROM $queue q WHERE seq = ?",
                                    seq)[0];
                    Failure failure = new Failure.TimedOut(Failure.TimedOut.Phase.QUEUED, Duration.ofMillis(waited));
                    new Endings(sql).fail(row.get(), failure, OptionalLong.empty());
                }
            }
            return seqs.length;
        });
    }

    /// Deletes some calls that have succeeded or were cancelled long enough ago.
    ///
    /// @return their number
    public int forget(Duration retention) {
        String old = "SELECT seq FROM $outcomes WHERE step = 0 AND state <> 'FAILED' AND ended <= {now} - ?"
                + " AND " + Undoing.IS_NOT_LISTED
                + " ORDER BY ended LIMIT ? ";
        long millis = Millis.of(retention);
        if (!database.read(sql -> sql.exists(old, millis, 1))) {
            return 0;
        }
        return database.transaction(sql -> {
            long[] seqs = sql.longs(old + "{skip}", millis, DELETE_BATCH);
            Orders.deleteTrees(sql, Answers.keepForSubmitters(sql, seqs));
            return seqs.length;
        });
    }

    /// Deletes starts that no rate counts any more, and notices that no run will take: a later run reads all anyway.
    /// Those of ended calls stay until [UnreadMessages] has seen them. Also reviews the [HeldReplies].
    public void tidy() {
        deleteIfAny("$starts WHERE expires <= {now}");
        deleteIfAny("$notices WHERE (SELECT 1 FROM $queue WHERE seq = $notices.seq"
                + " AND (state = 'running' OR (waiting IS NOT NULL AND due > {now}))) IS NULL"
                + " AND (SELECT 1 FROM $outcomes WHERE seq = $notices.seq) IS NULL");
        HeldReplies.review(database);
    }

    /// Whether a worker runs that neither wakes parked parents nor begins compensations.
    public boolean hasEarlierRelease() {
        String mark = "[" + Leases.WAKES_PARENTS;
        return database.read(sql -> sql.exists(
                "SELECT 1 FROM $leases WHERE substr(functions, 1, 3) NOT IN (?, ?)", mark + ",", mark + "]"));
    }

    /// The last number of the page of a table that follows a number; empty for the last page.
    static OptionalLong endOfPage(Sql sql, String table, long after) throws SQLException {
        return Arrays.stream(sql.longs(
                        "SELECT seq FROM " + table + " WHERE seq > ? ORDER BY seq LIMIT 1 OFFSET ?", after, PAGE))
                .findFirst();
    }

    private void deleteIfAny(String rows) {
        if (database.read(sql -> sql.exists("SELECT 1 FROM " + rows + " LIMIT 1"))) {
            var _ = database.single(sql -> sql.update("DELETE FROM " + rows));
        }
    }
}
