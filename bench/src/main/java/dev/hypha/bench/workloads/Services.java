package dev.hypha.bench.workloads;

import com.zaxxer.hikari.HikariDataSource;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.Size;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Functions that only wait: for a connection, or without any limit.
final class Services {
    /// The system property with the JDBC URL of a PostgreSQL.
    static final String DATABASE = "hypha.bench.database";

    // HikariCP's defaults are 10 connections and 30 s. These batches are ten times as quick.
    private static final int CONNECTIONS = 10;
    private static final int TIMEOUT_MILLIS = Size.of(3_000, 30_000);

    private static final Semaphore FREE_CONNECTIONS = new Semaphore(CONNECTIONS, true);

    private Services() {}

    @DistributedFunction
    static long connectionPool(int input) throws Exception {
        return Concurrency.count("connection-pool", () -> {
            if (!FREE_CONNECTIONS.tryAcquire(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new SQLTransientConnectionException("no connection within " + TIMEOUT_MILLIS + " ms");
            }
            try {
                Thread.sleep(20);
                return 1L;
            } finally {
                FREE_CONNECTIONS.release();
            }
        });
    }

    @DistributedFunction
    static long query(int input) throws Exception {
        return Concurrency.count("postgres", () -> {
            try (Connection connection = Hikari.POOL.getConnection();
                    PreparedStatement query = connection.prepareStatement("SELECT 2 * ? FROM pg_sleep(0.02)")) {
                query.setInt(1, input);
                try (ResultSet rows = query.executeQuery()) {
                    rows.next();
                    return rows.getLong(1);
                }
            }
        });
    }

    @DistributedFunction
    static long onlyWaits(int input) throws Exception {
        return Concurrency.count("only-waits", () -> {
            Thread.sleep(Size.of(4_000, 2_000));
            return 1L;
        });
    }

    private static final class Hikari {
        static final HikariDataSource POOL = new HikariDataSource();

        static {
            POOL.setJdbcUrl(System.getProperty(DATABASE));
            POOL.setMaximumPoolSize(CONNECTIONS);
            POOL.setConnectionTimeout(TIMEOUT_MILLIS);
        }

        private Hikari() {}
    }
}
