package dev.hypha.stream.jdbc;

import dev.hypha.checkpoint.jdbc.Postgres;
import dev.hypha.stream.View;
import java.sql.SQLException;
import java.util.List;

/// The table into which the tests write, in the shared [Postgres].
final class ViewsTable {

    private ViewsTable() {}

    static PostgresDatabase at(int port) {
        return PostgresDatabase.at("jdbc:postgresql://127.0.0.1:" + port + "/postgres?sslmode=disable")
                .username("postgres");
    }

    static PostgresDatabase database() {
        return at(Postgres.shared().port());
    }

    /// Leaves only an empty table `views`.
    static void reset() throws SQLException {
        sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE views"
                + " (page text, \"user\" bigint, at timestamptz)");
    }

    /// Runs statements, and returns the first column of a query.
    static List<String> sql(String sql) throws SQLException {
        return Postgres.shared().execute(sql);
    }

    static List<View> views() throws SQLException {
        return sql("SELECT concat_ws(' ', \"user\", extract(epoch FROM at)::bigint, page) FROM views").stream()
                .map(row -> row.split(" ", 3))
                .map(row -> View.of(row[2], Long.parseLong(row[0]), Long.parseLong(row[1])))
                .toList();
    }
}
