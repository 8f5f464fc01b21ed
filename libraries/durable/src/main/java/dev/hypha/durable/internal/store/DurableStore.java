package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Millis;
import java.time.Duration;
import java.time.Instant;

/// The durable calls in one database, divided by subject. Thread safe, also between processes. Every method of its
/// parts throws [dev.hypha.durable.DurableException] if the database cannot be used.
public final class DurableStore implements AutoCloseable {
    private final Database database;
    private final String id;
    private final Leases leases;

    private DurableStore(Database database, String id) {
        this.database = database;
        this.id = id;
        this.leases = new Leases(database.reserved(), id);
    }

    /// Opens the store, and creates or migrates its tables. It owns the database, also if this fails.
    public static DurableStore open(Database database) {
        try {
            return new DurableStore(database, Schema.prepare(database));
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /// A random text that the tables got when they were created.
    public String id() {
        return id;
    }

    public String name() {
        return database.name();
    }

    public Submissions submissions() {
        return new Submissions(database, id);
    }

    public Claims claims() {
        return new Claims(database);
    }

    public Reports reports() {
        return new Reports(database);
    }

    public Leases leases() {
        return leases;
    }

    public Limits limits() {
        return new Limits(database);
    }

    public Waits waits() {
        return new Waits(database);
    }

    public Schedules schedules() {
        return new Schedules(database, id);
    }

    public Orders orders() {
        return new Orders(database);
    }

    public Upkeep upkeep() {
        return new Upkeep(database);
    }

    public Queries queries() {
        return new Queries(database);
    }

    /// Moves the store's clock forward, for tests.
    public Instant advanceClock(Duration by) {
        if (by.isNegative()) {
            throw new IllegalArgumentException("the clock cannot go back, was " + by);
        }
        return database.transaction(sql -> {
            sql.update("UPDATE $meta SET clock_offset = clock_offset + ?", Millis.of(by));
            return Instant.ofEpochMilli(sql.now());
        });
    }

    @Override
    public void close() {
        database.close();
    }
}
