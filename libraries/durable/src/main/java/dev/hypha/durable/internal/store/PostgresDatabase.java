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
import java.util.concurrent.atomic.AtomicInteger;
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

    /// How long a brief statement waits for a lock. Hypha's own transactions seldom hold one longer.
    private static final int BRIEF_MILLIS = 100;

    private final DataSource source;
    private final Runnable closing;
    private final Optional<SpareConnection> spare;
    private final List<Reserved> reserved = new CopyOnWriteArrayList<>();
    private final Optional<String> chosenSchema;
    private volatile @Nullable PostgresDialect dialect;

    private PostgresDatabase(
            String name,
            DataSource source,
            Optional<String> schema,
            Optional<SpareConnection> spare,
            Runnable closing) {
        super(name);
        this.chosenSchema = schema;
        this.spare = spare;
        this.source = source;
        this.closing = closing;
    }

    static PostgresDatabase open(
            String url, Optional<String> username, Supplier<Optional<String>> password, Optional<String> schema) {
        PostgresSettings settings = new PostgresSettings(
                "hypha-durable", url, username, password, CONNECTION_TIMEOUT, TIMEOUT, PostgresSettings.Tls.WARN);
        HikariDataSource pool = PostgresPool.open(settings, CONNECTIONS_MAX);
        return new PostgresDatabase(settings.address(), pool, schema, Optional.empty(), pool::close);
    }

    static PostgresDatabase ofApplication(DataSource source, Optional<String> schema) {
        Optional<SpareConnection> spare = SpareConnection.of(source);
        return new PostgresDatabase(
                "the application's database", source, schema, spare, () -> spare.ifPresent(SpareConnection::close));
    }

    @Override
    <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
        if (spare.isPresent() && spare.get().take()) {
            return spare.get().useAndReturn(connection -> runOn(connection, mode, Integer.MAX_VALUE, work));
        }
        try (Connection connection = OwnThread.connectionOf(source)) {
            return runOn(connection, mode, Integer.MAX_VALUE, work);
        }
    }

    /// The server ends a statement before the client gives up. Otherwise its session would go on waiting.
    private static String prelude(Mode mode, int timeoutMillis) {
        String limit = "set_config('statement_timeout', '" + timeoutMillis / 10 * 9 + "', true)";
        if (mode == Mode.INSERT) {
            return "SELECT " + limit + ";";
        }
        String settings = PLANS + ", " + limit
                + (mode.isBrief() ? ", set_config('lock_timeout', '" + BRIEF_MILLIS + "', true)" : "");
        // Without the last timeout, a process that is stopped within a transaction would keep its locks.
        return mode.isTransaction()
                ? "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;" + settings
                        + ", set_config('idle_in_transaction_session_timeout', '5s', true);"
                : settings + ";";
    }

    private <T> T runOn(Connection connection, Mode mode, int millisMax, Work<T> work) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        int timeout = connection.getNetworkTimeout();
        int wanted = Math.min(millisMax, timeout == 0 ? (int) TIMEOUT.toMillis() : timeout);
        connection.setAutoCommit(true);
        if (wanted != timeout) {
            connection.setNetworkTimeout(Runnable::run, wanted);
        }
        try {
            Sql sql = new Sql(connection, dialectOn(connection), prelude(mode, wanted), !mode.isTransaction());
            return mode.isTransaction() ? inTransaction(connection, sql, work) : work.run(sql);
        } catch (SQLException e) {
            PostgresPool.renewAfterFailover(source, e);
            throw e;
        } finally {
            try {
                connection.setAutoCommit(autoCommit);
                if (wanted != timeout) {
                    connection.setNetworkTimeout(Runnable::run, timeout);
                }
            } catch (SQLException _) {
                // The connection has ended, which the work has reported if it mattered.
            }
        }
    }

    private PostgresDialect dialectOn(Connection connection) throws SQLException {
        @Nullable PostgresDialect known = dialect;
        if (known == null) {
            known = StoreSchema.find(connection, chosenSchema);
            dialect = known;
        }
        return known;
    }

    @Override
    Optional<String> schema() {
        return Optional.ofNullable(dialect).flatMap(PostgresDialect::schema);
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
        private static final int DOUBLINGS_MAX = 4;

        private final AtomicReference<@Nullable Connection> idle = new AtomicReference<>();
        private final AtomicInteger failures = new AtomicInteger();
        private volatile long patienceMillis = Integer.MAX_VALUE;
        private volatile boolean closed;

        Reserved() {
            super(PostgresDatabase.this.name());
        }

        @Override
        <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
            @Nullable Connection kept = idle.getAndSet(null);
            Connection connection = kept == null ? OwnThread.connectionOf(source) : kept;
            boolean usable = false;
            try {
                // Twice as long after each failure, in case the server is only slow.
                T result = runOn(
                        connection, mode, (int) Math.min(Integer.MAX_VALUE, patienceMillis << failures.get()), work);
                usable = true;
                return result;
            } finally {
                failures.set(usable ? 0 : Math.min(failures.get() + 1, DOUBLINGS_MAX));
                idle.set(connection);
                if (!usable || closed) {
                    release();
                }
            }
        }

        @Override
        void expectAnswersWithin(Duration time) {
            patienceMillis = time.toMillis();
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
