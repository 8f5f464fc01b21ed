package dev.hypha.durable.internal.store;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/// Uses an application's data source on a thread of Hypha. One that routes by the tenant or the transaction of its
/// thread then gives every request the connections that it gives the worker.
final class OwnThread {
    /// Of the platform, because functions that compute can occupy all carriers of virtual threads.
    private static final ExecutorService THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform()
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .name("hypha-durable-connect")
                    .factory());

    interface Use<T> {
        T of(DataSource source) throws SQLException;
    }

    private OwnThread() {}

    static Connection connectionOf(DataSource source) throws SQLException {
        return source instanceof HikariDataSource ? source.getConnection() : use(source, OwnThread::connect);
    }

    /// A lazy proxy chooses its target only at the first use.
    private static Connection connect(DataSource source) throws SQLException {
        Connection connection = source.getConnection();
        try {
            var _ = connection.getMetaData();
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    static <T> T use(DataSource source, Use<T> use) throws SQLException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Future<?> task = THREADS.submit(() -> complete(result, source, use));
        while (true) {
            try {
                return result.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                if (result.cancel(false)) {
                    task.cancel(true);
                    throw new SQLException("the thread was interrupted while it waited for a connection", e);
                }
            } catch (ExecutionException e) {
                if (e.getCause() instanceof SQLException refused) {
                    throw refused;
                }
                return use.of(source); // it has no target for a thread without a tenant
            }
        }
    }

    private static <T> void complete(CompletableFuture<T> result, DataSource source, Use<T> use) {
        try {
            T made = use.of(source);
            if (!result.complete(made) && made instanceof Connection unused) {
                unused.close();
            }
        } catch (SQLException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }
}
