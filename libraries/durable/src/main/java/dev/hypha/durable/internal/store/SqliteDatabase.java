package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Errors;
import dev.hypha.spi.internal.NativeLibraries;
import dev.hypha.spi.internal.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteJDBCLoader;

/// One connection that writes a SQLite file, and one that reads it. The threads of this process wait in a line for
/// each, because SQLite's own lock is found by polling.
final class SqliteDatabase extends Database {
    private static final Duration OPEN_PAUSE = Duration.ofMillis(20);
    private static final String SQLITE_MODE = "rw-r--r--";
    private static final int STATEMENTS_KEPT = 256;

    private final Guarded writer;
    private final Guarded reader;

    private record Guarded(Connection connection, Statements statements, ReentrantLock lock) {
        Guarded(Connection connection) {
            this(connection, new Statements(connection, STATEMENTS_KEPT), new ReentrantLock(true));
        }
    }

    private SqliteDatabase(String name, Connection writer, Connection reader) {
        super(name);
        this.writer = new Guarded(writer);
        this.reader = new Guarded(reader);
    }

    /// @param setsUp false leaves the journal mode, which the file keeps
    static SqliteDatabase open(Path file, boolean setsUp) {
        Optional<String> problem = NativeLibraries.load("SQLite", SQLiteJDBCLoader::initialize);
        if (problem.isPresent()) {
            throw Errors.unavailable(problem.get());
        }
        Path absolute = file.toAbsolutePath();
        try {
            @Nullable Path folder = absolute.getParent();
            if (folder != null && !Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            createIfMissing(absolute);
            Connection writer = connect(absolute, setsUp);
            try {
                return new SqliteDatabase(absolute.toString(), writer, connect(absolute, setsUp));
            } catch (SQLException e) {
                writer.close();
                throw e;
            }
        } catch (IOException e) {
            throw Errors.unavailable("the folder of " + absolute + " cannot be created (" + e + ")");
        } catch (SQLException e) {
            throw SqlErrors.of(absolute.toString(), e);
        }
    }

    /// SQLite would let all users read a new file. It gives `-wal` and `-shm` the mode of the file.
    ///
    /// Synchronized, because closing the file would release the locks of another thread's connection.
    private static synchronized void createIfMissing(Path file) {
        if (Files.notExists(file)) {
            try {
                Files.newByteChannel(
                                file,
                                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                                StoreFiles.attributes(file, SQLITE_MODE))
                        .close();
            } catch (IOException e) {
                // SQLite cannot create it either, and reports that.
            }
        }
    }

    private static Connection connect(Path file, boolean setsUp) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout((int) TIMEOUT.toMillis());
        config.setGetGeneratedKeys(false);
        Connection connection = config.createConnection("jdbc:sqlite:" + file.toUri());
        if (!setsUp) {
            return connection;
        }
        long until = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("PRAGMA journal_mode = WAL");
                statement.execute("PRAGMA synchronous = FULL");
                statement.execute("PRAGMA fullfsync = ON"); // on macOS, fsync does not reach the disk
                return connection;
            } catch (SQLException e) {
                // When two connections change a new file to WAL, one fails without waiting.
                if (!SqlErrors.isBusy(e) || System.nanoTime() - until > 0) {
                    connection.close();
                    throw e;
                }
                LockSupport.parkNanos(OPEN_PAUSE.toNanos());
            }
        }
    }

    @Override
    <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
        Guarded used = mode == Mode.READ ? reader : writer;
        acquire(used.lock());
        try {
            Sql sql = new Sql(used.connection(), used.statements(), SqliteDialect.INSTANCE);
            return mode == Mode.READ ? work.run(sql) : inTransaction(sql, work);
        } finally {
            used.lock().unlock();
        }
    }

    private void acquire(ReentrantLock lock) {
        try {
            if (!lock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw Errors.unavailable(name() + " is locked by another transaction; keep those short");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Errors.unavailable("the thread was interrupted while it waited for " + name());
        }
    }

    private static <T> T inTransaction(Sql sql, Work<T> work) throws SQLException {
        sql.update("BEGIN IMMEDIATE");
        try {
            T result = work.run(sql);
            sql.update("COMMIT");
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            try {
                sql.update("ROLLBACK");
            } catch (SQLException rolledBack) {
                e.addSuppressed(rolledBack); // a full disk ends the transaction itself
            }
            throw e;
        }
    }

    @Override
    public void close() {
        for (Guarded each : List.of(reader, writer)) {
            each.lock().lock();
            try {
                each.connection().close();
            } catch (SQLException _) {
                // All that was committed is in the file or its log.
            } finally {
                each.lock().unlock();
            }
        }
    }
}
