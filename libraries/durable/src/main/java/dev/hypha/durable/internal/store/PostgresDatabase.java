package dev.hypha.durable.internal.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.hypha.checkpoint.jdbc.internal.PostgresPool;
import dev.hypha.checkpoint.jdbc.internal.PostgresSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Connections to PostgreSQL, from a pool of its own or of the application. It leaves no setting on them, and so works
/// behind a pooler too.
final class PostgresDatabase extends Database {
    private static final int CONNECTIONS_MAX = 10;
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(4);

    /// A queue grows from nothing to a million rows between two updates of its statistics. A plan that was right for
    /// the empty table would then read all of it for each claim. Every statement here has an index to use.
    private static final String PLANS = """
            SELECT set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
                set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
                set_config('plan_cache_mode', 'force_generic_plan', true), set_config('jit', 'off', true)""";

    private static final String SINGLE_PRELUDE = PLANS + ";";

    /// Without the timeout, a process that is stopped within a transaction would keep its locks.
    private static final String TRANSACTION_PRELUDE = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;" + PLANS
            + ", set_config('idle_in_transaction_session_timeout', '5s', true);";

    private final DataSource source;
    private final Runnable closing;
    private final List<Reserved> reserved = new CopyOnWriteArrayList<>();

    PostgresDatabase(String name, DataSource source, Runnable closing) {
        super(name);
        this.source = source;
        this.closing = closing;
    }

    static PostgresDatabase open(String url, Optional<String> username, Supplier<Optional<String>> password) {
        PostgresSettings settings = new PostgresSettings(
                "hypha-durable", url, username, password, CONNECTION_TIMEOUT, TIMEOUT, PostgresSettings.Tls.WARN);
        HikariDataSource pool = PostgresPool.open(settings, CONNECTIONS_MAX);
        return new PostgresDatabase(settings.address(), pool, pool::close);
    }

    @Override
    <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return runOn(connection, mode, work);
        }
    }

    private <T> T runOn(Connection connection, Mode mode, Work<T> work) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        int timeout = connection.getNetworkTimeout();
        connection.setAutoCommit(true);
        if (timeout == 0) {
            connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
        }
        try {
            Dialect dialect = PostgresDialect.INSTANCE;
            return switch (mode) {
                case INSERT -> work.run(new Sql(connection, dialect));
                case READ, SINGLE -> work.run(new Sql(connection, dialect, SINGLE_PRELUDE, true));
                case TRANSACTION ->
                    inTransaction(connection, new Sql(connection, dialect, TRANSACTION_PRELUDE, false), work);
            };
        } catch (SQLException e) {
            PostgresPool.renewAfterFailover(source, e);
            throw e;
        } finally {
            try {
                connection.setAutoCommit(autoCommit);
                if (timeout == 0) {
                    connection.setNetworkTimeout(Runnable::run, 0);
                }
            } catch (SQLException _) {
                // The connection has ended, which the work has reported if it mattered.
            }
        }
    }

    /// @param connection one that commits automatically, as it does again afterwards
    static <T> T inTransaction(Connection connection, Sql sql, Work<T> work) throws SQLException {
        connection.setAutoCommit(false);
        T result;
        try {
            result = work.run(sql);
            connection.commit();
        } catch (SQLException | RuntimeException | Error e) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (SQLException | RuntimeException | Error unusable) {
                // Restoring the automatic commit would commit half of the work.
                connection.abort(Runnable::run);
            }
            throw e;
        }
        connection.setAutoCommit(true);
        return result;
    }

    @Override
    Database reserved() {
        Reserved one = new Reserved();
        reserved.add(one);
        return one;
    }

    @Override
    public void close() {
        reserved.forEach(Reserved::close);
        closing.run();
    }

    /// Keeps one connection until it fails.
    private final class Reserved extends Database {
        private final AtomicReference<@Nullable Connection> idle = new AtomicReference<>();
        private volatile boolean closed;

        Reserved() {
            super(PostgresDatabase.this.name());
        }

        @Override
        <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
            @Nullable Connection kept = idle.getAndSet(null);
            Connection connection = kept == null ? source.getConnection() : kept;
            boolean usable = false;
            try {
                T result = runOn(connection, mode, work);
                usable = true;
                return result;
            } finally {
                idle.set(connection);
                if (!usable || closed) {
                    release();
                }
            }
        }

        @Override
        Database reserved() {
            return this;
        }

        @Override
        public void close() {
            closed = true;
            release();
        }

        private void release() {
            @Nullable Connection connection = idle.getAndSet(null);
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (SQLException _) {
                // It has ended already.
            }
        }
    }
}
