package dev.hypha.checkpoint.jdbc.internal;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Makes pools of connections by [PostgresSettings].
public final class PostgresPool {
    private static final long TIMEOUT_MIN_MILLIS = 250; // Hikari's own minimum
    private static final String READ_ONLY = "25006";

    private PostgresPool() {}

    /// Opens an empty pool, so the first statement reports if the server cannot be reached.
    public static HikariDataSource open(PostgresSettings settings, int connectionsMax) {
        long millis = settings.connectTimeout().toMillis();
        HikariConfig config = new HikariConfig();
        config.setPoolName(settings.application());
        config.setDataSource(new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return settings.connect();
            }
        });
        config.setMaximumPoolSize(connectionsMax);
        config.setMinimumIdle(0);
        config.setConnectionTimeout(Math.max(TIMEOUT_MIN_MILLIS, millis));
        config.setValidationTimeout(Math.max(TIMEOUT_MIN_MILLIS, millis / 2));
        config.setInitializationFailTimeout(-1);
        return new ClosingPool(config);
    }

    /// Hikari empties its entries when it closes. A thread that has just taken one gets a connection whose methods
    /// all throw a `NullPointerException`.
    private static final class ClosingPool extends HikariDataSource {
        ClosingPool(HikariConfig config) {
            super(config);
        }

        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            if (isClosed()) { // so it ends all connections by itself
                throw new SQLException("the pool " + getPoolName() + " has been closed");
            }
            return connection;
        }
    }

    /// Drops the connections of a pool if a failure shows that their server has become a standby, or that the way
    /// to it is cut. Testing each of them would take seconds, and new ones find the primary.
    public static void renewAfterFailover(DataSource source, SQLException failure) {
        boolean isStale =
                READ_ONLY.equals(failure.getSQLState()) || failure.getCause() instanceof SocketTimeoutException;
        if (isStale && source instanceof HikariDataSource pool && pool.isRunning()) {
            pool.getHikariPoolMXBean().softEvictConnections();
        }
    }
}
