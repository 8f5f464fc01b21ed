package dev.hypha.bench.durable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/// The least that a queue in PostgreSQL can do: two loops claim batches with `SKIP LOCKED`, and keep their outcomes.
final class BareBacklog implements Backlog {
    static final int BATCH = 100;

    private static final String CLAIM = """
            UPDATE bare_tasks SET claimed = true WHERE seq = ANY(ARRAY(
                SELECT seq FROM bare_tasks WHERE NOT claimed ORDER BY seq LIMIT ? FOR UPDATE SKIP LOCKED))
            RETURNING seq, arguments
            """;
    private static final String FINISH = """
            WITH ended AS (DELETE FROM bare_tasks WHERE seq = ANY(?) RETURNING id)
            INSERT INTO bare_outcomes SELECT id, '', now() FROM ended
            """;

    private final DataSource database;

    BareBacklog(DataSource database) throws SQLException {
        this.database = database;
        Backlog.execute(database, """
                CREATE TABLE bare_tasks (seq bigserial PRIMARY KEY, id text NOT NULL UNIQUE, arguments bytea NOT NULL,
                    claimed boolean NOT NULL DEFAULT false);
                CREATE INDEX ON bare_tasks (seq) WHERE NOT claimed;
                CREATE TABLE bare_outcomes (id text PRIMARY KEY, result bytea NOT NULL, ended timestamptz NOT NULL)
                """);
    }

    /// One insert, and its commit.
    void insert(String id) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO bare_tasks (id, arguments) VALUES (?, ?)")) {
            insert.setString(1, id);
            insert.setBytes(2, new byte[Long.BYTES]);
            insert.executeUpdate();
        }
    }

    @Override
    public void fill(int tasks) throws SQLException {
        Backlog.execute(
                database,
                "INSERT INTO bare_tasks (id, arguments) SELECT 'task/' || n, '12345678' FROM generate_series(1, "
                        + tasks + ") n");
    }

    @Override
    public void work() throws InterruptedException, ExecutionException {
        try (ExecutorService loops = Executors.newFixedThreadPool(2)) {
            for (Future<Boolean> each : loops.invokeAll(Collections.<Callable<Boolean>>nCopies(2, this::loop))) {
                each.get();
            }
        }
    }

    private boolean loop() throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement claim = connection.prepareStatement(CLAIM);
                PreparedStatement finish = connection.prepareStatement(FINISH)) {
            claim.setInt(1, BATCH);
            while (true) {
                long[] seqs = new long[BATCH];
                int count = 0;
                try (ResultSet rows = claim.executeQuery()) {
                    while (rows.next()) {
                        seqs[count++] = rows.getLong(1);
                    }
                }
                if (count == 0) {
                    return true;
                }
                finish.setObject(1, Arrays.copyOf(seqs, count));
                finish.executeUpdate();
            }
        }
    }

    @Override
    public void reset() throws SQLException {
        Backlog.execute(database, "TRUNCATE bare_tasks, bare_outcomes");
    }
}
