package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Errors;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

/// The connections to one database. Thread safe. Every method throws `DurableException` instead of an `SQLException`.
public abstract class Database implements AutoCloseable {
    /// How long a statement may take, or wait for a lock.
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int TRIES_MAX = 5;

    private final String name;

    /// Statements. They may be run again, so they must change nothing but the database.
    interface Work<T> {
        T run(Sql sql) throws SQLException;
    }

    /// How the statements of a [Work] are grouped.
    enum Mode {
        /// They only read, each by itself.
        READ,
        /// PostgreSQL needs one writing statement, whose plan is fixed.
        INSERT,
        /// PostgreSQL needs one writing statement.
        SINGLE,
        /// They are one transaction.
        TRANSACTION,
        /// Like `SINGLE`, but it gives up within moments if an application's transaction has locked a row.
        BRIEF_SINGLE,
        /// The same for `TRANSACTION`.
        BRIEF_TRANSACTION;

        boolean isTransaction() {
            return this == TRANSACTION || this == BRIEF_TRANSACTION;
        }

        boolean isBrief() {
            return this == BRIEF_SINGLE || this == BRIEF_TRANSACTION;
        }
    }

    Database(String name) {
        this.name = name;
    }

    /// Opens a SQLite file, and creates it if necessary.
    public static Database sqlite(Path file) {
        return SqliteDatabase.open(file, true);
    }

    /// Opens a SQLite file that exists, and is only to be read.
    public static Database sqliteAsItIs(Path file) {
        return SqliteDatabase.open(file, false);
    }

    /// Opens a pool of connections to PostgreSQL.
    public static Database postgres(String url, Optional<String> username, Supplier<Optional<String>> password) {
        return postgres(url, username, password, Optional.empty());
    }

    /// The same for a store whose schema may be chosen.
    ///
    /// @param schema that of the tables; without it, they are looked for on the search path
    public static Database postgres(
            String url, Optional<String> username, Supplier<Optional<String>> password, Optional<String> schema) {
        return PostgresDatabase.open(url, username, password, schema);
    }

    /// Uses the database of an application. Of SQLite only the file is taken, because its writers must be in one line.
    public static Database of(DataSource source, Optional<String> schema) {
        String file;
        try (Connection connection = OwnThread.connectionOf(source)) {
            Dialect dialect = Dialect.of(connection);
            if (dialect instanceof PostgresDialect) {
                return PostgresDatabase.ofApplication(source, schema);
            }
            file = new Sql(connection, dialect)
                    .texts("SELECT COALESCE(file, '') FROM pragma_database_list WHERE name = 'main'")
                    .getFirst();
        } catch (SQLException e) {
            throw SqlErrors.of("the application's database", e);
        }
        if (file.isEmpty()) {
            throw Errors.unsupported("a SQLite database that is only in memory", "give it a file");
        }
        return sqlite(Path.of(file));
    }

    /// Where the database is, without secrets.
    public final String name() {
        return name;
    }

    /// The schema that its statements name, once one has run.
    Optional<String> schema() {
        return Optional.empty();
    }

    final <T> T read(Work<T> work) {
        return run(Mode.READ, true, work);
    }

    final <T> T single(Work<T> work) {
        return run(Mode.SINGLE, false, work);
    }

    final <T> T transaction(Work<T> work) {
        return run(Mode.TRANSACTION, false, work);
    }

    /// A [Mode#BRIEF_TRANSACTION].
    final <T> T briefly(Work<T> work) {
        return run(Mode.BRIEF_TRANSACTION, false, work);
    }

    /// @param repeatable whether the work may be done again if it is unknown whether it has committed
    <T> T run(Mode mode, boolean repeatable, Work<T> work) {
        for (int tries = 1; ; tries++) {
            try {
                return runOnce(mode, work);
            } catch (SQLException e) {
                boolean again = SqlErrors.isConflict(e) || (repeatable && SqlErrors.isCutOff(e));
                if (!again || tries == TRIES_MAX || Thread.currentThread().isInterrupted()) {
                    throw SqlErrors.of(name, e);
                }
            }
        }
    }

    abstract <T> T runOnce(Mode mode, Work<T> work) throws SQLException;

    /// Returns access for one thread that does not wait for the connections of others. It is closed with this one.
    Database reserved() {
        return this;
    }

    /// Lets [#reserved] access replace its connection when that has been silent for so long.
    void expectAnswersWithin(Duration time) {}

    @Override
    public abstract void close();
}
