package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Json;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;

/// The leases of workers: one row for each process, whatever the number of its calls. A lease that has expired can be
/// renewed until another worker deletes it. Only then are its calls taken over.
public final class Leases {
    /// Stands first among the functions of a worker that knows [Parking] and [Compensations].
    static final long WAKES_PARENTS = 2;

    private final Database database;
    private final String storeId;

    Leases(Database database, String storeId) {
        this.database = database;
        this.storeId = storeId;
    }

    /// Takes a new lease.
    ///
    /// @param functions the ids of the functions that the worker can run
    /// @return its number
    public long take(String node, Duration term, long[] functions) {
        database.expectAnswersWithin(term.dividedBy(6)); // early enough to renew on a new connection
        long lease = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        var _ = database.run(Database.Mode.SINGLE, true, sql -> {
            Schema.check(sql, storeId, database.name());
            Schema.checkRights(sql);
            return sql.update(
                    "INSERT INTO $leases VALUES (?, ?, {clock} + ?, ?) ON CONFLICT (id) DO NOTHING",
                    lease,
                    node,
                    term.toMillis(),
                    Json.write(LongStream.concat(LongStream.of(WAKES_PARENTS), LongStream.of(functions))
                            .toArray()));
        });
        return lease;
    }

    /// Returns false if the lease is lost.
    public boolean renew(long lease, Duration term) {
        return database.run(Database.Mode.SINGLE, true, sql -> {
            Schema.check(sql, storeId, database.name());
            return sql.update("UPDATE $leases SET expires = {clock} + ? WHERE id = ?", term.toMillis(), lease) > 0;
        });
    }

    /// Ends a lease. Calls that still run under it count as crashed.
    public void release(long lease) {
        var _ = database.single(sql -> sql.update("DELETE FROM $leases WHERE id = ?", lease));
    }
}
