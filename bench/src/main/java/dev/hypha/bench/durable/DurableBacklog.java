package dev.hypha.bench.durable;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Start;
import dev.hypha.local.LocalRuntime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Durable calls on two workers in this JVM.
public final class DurableBacklog implements Backlog {
    private static final int KEYS = 1_000;

    private final DataSource database;
    private final Map<String, String> keys;
    private final int concurrency;
    private final boolean limited;
    private volatile CountDownLatch left = new CountDownLatch(0);
    private @Nullable LocalRuntime runtime;

    /// @param keys those of the configuration that name the database
    DurableBacklog(DataSource database, Map<String, String> keys, int concurrency, boolean limited) {
        this.database = database;
        this.keys = keys;
        this.concurrency = concurrency;
        this.limited = limited;
    }

    /// Does nothing but count.
    @DistributedFunction
    public void empty(long number) {
        left.countDown();
    }

    private LocalRuntime nodes(int count) {
        return LocalRuntime.builder()
                .nodes(count)
                .functions(new DurableBacklogCatalogue())
                .bind(DurableBacklog.class, this)
                .start();
    }

    LocalRuntime start(int workers, int slots) {
        LocalRuntime started = nodes(workers);
        var _ = Durable.start(started, DurableOptions.of(keys).concurrency(slots));
        return started;
    }

    @Override
    public void fill(int tasks) throws SQLException {
        left = new CountDownLatch(tasks);
        // Without workers, which would let limited calls join their lines before the measurement begins.
        try (LocalRuntime submitter = start(1, 0);
                Connection connection = database.getConnection()) {
            Durable durable = Durable.of(submitter);
            durable.limit("tenant", Limit.running(2));
            connection.setAutoCommit(false);
            for (int i = 0; i < tasks; i++) {
                Start start = limited ? Start.NOW.limitedBy("tenant", "tenant-" + i % KEYS) : Start.NOW;
                var _ = durable.in(connection).submit("task/" + i, DurableBacklogCalls.empty(i), start);
            }
            connection.commit();
        }
        runtime = nodes(2);
    }

    @Override
    public void work() throws SQLException, InterruptedException {
        var _ = Durable.start(
                Objects.requireNonNull(runtime), DurableOptions.of(keys).concurrency(concurrency));
        left.await();
        Backlog.awaitEmpty(database, "hypha_durable_queue");
    }

    @Override
    public void reset() throws SQLException {
        if (runtime != null) {
            runtime.close();
        }
        Backlog.execute(database, "TRUNCATE hypha_durable_calls, hypha_durable_queue, hypha_durable_outcomes");
    }
}
