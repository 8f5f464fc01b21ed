package dev.hypha.bench.durable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/// A queue of empty tasks in PostgreSQL, whose emptying [DurableSpeed] measures.
interface Backlog {
    /// Stores tasks without running them.
    void fill(int tasks) throws Exception;

    /// Runs all tasks, and returns when their ends are committed.
    void work() throws Exception;

    /// Stops working, and empties the tables.
    void reset() throws Exception;

    static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    static long number(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /// Waits for the last commits, after the last task has run.
    static void awaitEmpty(DataSource database, String table) throws SQLException, InterruptedException {
        while (number(database, "SELECT count(*) FROM (SELECT 1 FROM " + table + " LIMIT 1) one") > 0) {
            Thread.sleep(2);
        }
    }
}
