package dev.hypha.durable.internal.store;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Keeps one connection of the application's pool. Threads may hold all the others while they wait for Hypha: for a
/// status, with JPA's open-in-view, or for the result of a call. Thread safe.
public final class SpareConnection {
    /// A smaller pool would have too little left, as the lease keeps a connection too.
    private static final int POOL_MIN = 5;

    private static final long TRUSTED_NANOS = Duration.ofMillis(500).toNanos();
    private static final int TEST_SECONDS = 2;
    private static final long LOOK_MILLIS = 20;

    private final DataSource source;
    private final HikariDataSource pool;
    private final ReentrantLock lock = new ReentrantLock(true);
    private @Nullable Connection kept;
    private long usedNanos;
    private volatile boolean closed;

    interface Use<T> {
        T of(Connection connection) throws SQLException;
    }

    private SpareConnection(DataSource source, HikariDataSource pool) {
        this.source = source;
        this.pool = pool;
    }

    static Optional<SpareConnection> of(DataSource source) {
        return poolOf(source)
                .filter(pool -> pool.getMaximumPoolSize() >= POOL_MIN)
                .map(pool -> new SpareConnection(source, pool));
    }

    /// The pool behind a data source, if it is of the kind that tells its size.
    public static Optional<HikariDataSource> poolOf(DataSource source) {
        try {
            return OwnThread.use(
                    source,
                    it -> it.isWrapperFor(HikariDataSource.class)
                            ? Optional.of(it.unwrap(HikariDataSource.class))
                            : Optional.<HikariDataSource>empty());
        } catch (SQLException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// Waits for this connection as long as the pool has none to spare.
    ///
    /// @return false if the caller should ask the pool; else it must call [#useAndReturn]
    boolean take() {
        long until = System.nanoTime() + Database.TIMEOUT.toNanos();
        try {
            boolean taken = lock.tryLock();
            while (!taken && isPoolShort() && System.nanoTime() - until < 0) {
                taken = lock.tryLock(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            }
            return taken;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isPoolShort() {
        @Nullable HikariPoolMXBean state = pool.getHikariPoolMXBean();
        return state != null
                && state.getActiveConnections() + state.getThreadsAwaitingConnection() + 1 >= pool.getMaximumPoolSize();
    }

    <T> T useAndReturn(Use<T> use) throws SQLException {
        try {
            if (kept != null
                    && (kept.isClosed()
                            || (System.nanoTime() - usedNanos > TRUSTED_NANOS && !kept.isValid(TEST_SECONDS)))) {
                release();
            }
            if (kept == null) {
                kept = OwnThread.connectionOf(source);
            }
            return use.of(kept);
        } catch (SQLException e) {
            if (SqlErrors.isReadOnly(e) || SqlErrors.isCutOff(e)) {
                release();
            }
            throw e;
        } finally {
            usedNanos = System.nanoTime();
            lock.unlock();
            if (closed) {
                close();
            }
        }
    }

    private void release() {
        try (var _ = kept) {
            kept = null;
        } catch (SQLException _) {
            // It has ended already.
        }
    }

    /// If the connection is in use, its user returns it to the pool.
    void close() {
        closed = true;
        if (lock.tryLock()) {
            try {
                release();
            } finally {
                lock.unlock();
            }
        }
    }
}
