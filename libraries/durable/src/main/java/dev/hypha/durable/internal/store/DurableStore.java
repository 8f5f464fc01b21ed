package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Millis;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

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

    /// The store in a database, whose tables stay as they are. Empty if it has none.
    public static Optional<DurableStore> find(Database database) {
        return Schema.find(database).map(id -> new DurableStore(database, id));
    }

    /// The store as the application's transaction sees it.
    ///
    /// @param id the store that the connection must lead to
    public static DurableStore joining(Connection connection, String id) {
        return joining(connection, id, Optional.empty());
    }

    /// The same for a store whose schema may be known.
    ///
    /// @param schema that of the store; without it, the connection's search path decides
    public static DurableStore joining(Connection connection, String id, Optional<String> schema) {
        return new DurableStore(new Joined(connection, schema), id);
    }

    /// The schema of its tables in PostgreSQL.
    public Optional<String> schema() {
        return database.schema();
    }

    /// Begins anew if the tables are gone or all empty, and returns whether they can be used now.
    public boolean renewIfCleared() {
        try {
            return Schema.renew(database, id);
        } catch (DurableException e) {
            return false; // some tables or rows are left
        }
    }

    /// Does work in one transaction, which gives up at the locks of applications.
    public <T> T atomically(Function<DurableStore, T> work) {
        return database.briefly(sql -> work.apply(new DurableStore(new Enclosed(database.name(), sql), id)));
    }

    /// Throws unless the tables are those of this store.
    ///
    /// @param asWorker whether the user must also have the rights to claim calls
    public void check(boolean asWorker) {
        var _ = database.read(sql -> {
            Schema.check(sql, id, database.name());
            if (asWorker) {
                Schema.checkRights(sql);
            }
            return true;
        });
    }

    /// Waits for SQLite's one write lock. A transaction that reads before that fails if another one writes meanwhile.
    public void lockForWriting() {
        var _ = database.single(
                sql -> sql.dialect() instanceof SqliteDialect ? sql.update("DELETE FROM $pokes WHERE 0") : 0);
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

    public Searches searches() {
        return new Searches(database);
    }

    public MarkedOrders markedOrders() {
        return new MarkedOrders(database);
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

    public Inbox inbox() {
        return new Inbox(database);
    }

    public Answers answers() {
        return new Answers(database);
    }

    public Parking parking() {
        return new Parking(database);
    }

    public Compensations compensations() {
        return new Compensations(database);
    }

    public History history() {
        return new History(database);
    }

    public DeletedCalls deletedCalls() {
        return new DeletedCalls(database);
    }

    public Undoing undoing() {
        return new Undoing(database);
    }

    public Replies replies() {
        return new Replies(database);
    }

    public PublishedValues publishedValues() {
        return new PublishedValues(database);
    }

    public Continuations continuations() {
        return new Continuations(database);
    }

    public Successors successors() {
        return new Successors(database, id);
    }

    public LentKeys lentKeys() {
        return new LentKeys(database);
    }

    public UnreadMessages unreadMessages() {
        return new UnreadMessages(database);
    }

    public Retries retries() {
        return new Retries(database);
    }

    public Exports exports() {
        return new Exports(database);
    }

    public Timelines timelines() {
        return new Timelines(database);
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

    public Owners owners() {
        return new Owners(database);
    }

    public SignalSenders signalSenders() {
        return new SignalSenders(database);
    }

    public Queries queries() {
        return new Queries(database);
    }

    /// The store's clock, in milliseconds.
    public long now() {
        return database.read(Sql::now);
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
