package dev.hypha.durable;

import dev.hypha.checkpoint.jdbc.Postgres;
import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;

/// An empty database for one test: a SQLite file, or a schema of the shared PostgreSQL.
///
/// @param source opens a new connection each time
/// @param reusing may lend a session of an earlier test instead
public record TestDatabase(DataSource source, DataSource reusing, Map<String, String> keys) {
    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private static final class BorrowedSessions extends PGSimpleDataSource {
        private static final long serialVersionUID = 1;

        private final String schema;

        BorrowedSessions(String schema) {
            this.schema = schema;
        }

        @Override
        public Connection getConnection() throws SQLException {
            return Postgres.shared().borrowSession(schema);
        }
    }

    private static final class SqliteFile extends SQLiteDataSource {
        private final ReadWriteLock opening = new ReentrantReadWriteLock();
        private boolean refuses;

        @Override
        public SQLiteConnection getConnection(String user, String password) throws SQLException {
            opening.readLock().lock();
            try {
                if (refuses) {
                    throw new SQLException("the test has ended");
                }
                return super.getConnection(user, password);
            } finally {
                opening.readLock().unlock();
            }
        }

        void refuse() {
            opening.writeLock().lock();
            try {
                refuses = true;
            } finally {
                opening.writeLock().unlock();
            }
        }
    }

    public static TestDatabase sqlite(Path file) {
        SQLiteDataSource source = new SqliteFile();
        source.setUrl("jdbc:sqlite:" + file);
        source.setBusyTimeout(60_000);
        return new TestDatabase(source, source, Map.of("durable.path", file.toString()));
    }

    public static TestDatabase postgres() throws IOException, SQLException {
        String schema = "test_" + SCHEMAS.incrementAndGet();
        Postgres.shared().execute("CREATE SCHEMA " + schema);
        TestDatabase direct = postgres(Postgres.shared().url() + "?currentSchema=" + schema);
        return new TestDatabase(direct.source, new BorrowedSessions(schema), direct.keys);
    }

    public static TestDatabase postgres(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        source.setUser("postgres");
        return new TestDatabase(source, source, Map.of("durable.url", url, "durable.username", "postgres"));
    }

    /// A killed node may still be connecting, and would create the file again while JUnit deletes its folder.
    void refuseConnections() {
        if (source instanceof SqliteFile file) {
            file.refuse();
        }
    }

    public boolean isSqlite() {
        return keys.containsKey("durable.path");
    }

    public DurableStore open() {
        return DurableStore.open(
                isSqlite()
                        ? Database.sqlite(Path.of(keys.get("durable.path")))
                        : Database.postgres(keys.get("durable.url"), Optional.of("postgres"), Optional::empty));
    }

    /// Runs a statement in which `$calls` stands for `hypha_durable_calls`, and returns the first column.
    public List<String> sql(String text) throws SQLException {
        try (Connection connection = reusing.getConnection()) {
            return sql(connection, text);
        }
    }

    public static List<String> sql(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            List<String> column = new ArrayList<>();
            if (statement.execute(text.replaceAll("\\$(?=[a-z])", "hypha_durable_"))) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        column.add(rows.getString(1));
                    }
                }
            }
            return column;
        }
    }

    /// Lets PostgreSQL answer each write as it does when its disk is full.
    void refuseWritesAsFull() throws SQLException {
        sql("CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS"
                + " 'BEGIN RAISE disk_full USING MESSAGE = ''No space left on device''; END'");
        for (String table : List.of("calls", "queue", "outcomes", "leases")) {
            sql("CREATE TRIGGER full_disk BEFORE INSERT OR UPDATE ON $" + table + " EXECUTE FUNCTION full_disk()");
        }
    }

    public long count(String rows) throws SQLException {
        return Long.parseLong(sql("SELECT count(*) FROM " + rows).getFirst());
    }
}
