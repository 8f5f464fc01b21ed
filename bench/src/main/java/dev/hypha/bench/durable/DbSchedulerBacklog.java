package dev.hypha.bench.durable;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// db-scheduler with its quicker way of polling, lock-and-fetch, and a thread for each slot of durable calls. It keeps
/// no outcomes.
final class DbSchedulerBacklog implements Backlog {
    private final DataSource database;
    private volatile CountDownLatch left = new CountDownLatch(0);
    private @Nullable Scheduler scheduler;

    DbSchedulerBacklog(DataSource database) throws SQLException {
        this.database = database;
        Backlog.execute(database, """
                CREATE TABLE scheduled_tasks (task_name text NOT NULL, task_instance text NOT NULL, task_data bytea,
                    execution_time timestamptz NOT NULL, picked boolean NOT NULL, picked_by text,
                    last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                    last_heartbeat timestamptz, version bigint NOT NULL, priority smallint,
                    PRIMARY KEY (task_name, task_instance));
                CREATE INDEX ON scheduled_tasks (execution_time);
                CREATE INDEX ON scheduled_tasks (last_heartbeat)
                """);
    }

    @Override
    public void fill(int tasks) throws SQLException {
        Backlog.execute(
                database,
                "INSERT INTO scheduled_tasks (task_name, task_instance, execution_time, picked, version)"
                        + " SELECT 'empty', 'task/' || n, clock_timestamp(), false, 1 FROM generate_series(1, " + tasks
                        + ") n");
        left = new CountDownLatch(tasks);
        OneTimeTask<Void> task = Tasks.oneTime("empty").execute((_, _) -> left.countDown());
        scheduler = Scheduler.create(database, task)
                .threads(200)
                .pollUsingLockAndFetch(1.0, 5.0)
                .pollingInterval(Duration.ofMillis(100))
                .build();
    }

    @Override
    public void work() throws SQLException, InterruptedException {
        Objects.requireNonNull(scheduler).start();
        left.await();
        Backlog.awaitEmpty(database, "scheduled_tasks");
    }

    @Override
    public void reset() throws SQLException {
        Objects.requireNonNull(scheduler).stop();
        Backlog.execute(database, "TRUNCATE scheduled_tasks");
    }
}
