package dev.hypha.stream.jdbc;

import dev.hypha.stream.View;
import dev.hypha.testkit.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A real PostgreSQL on loopback, for all tests. It ends with the JVM. Only the user `postgres` needs no password.
final class Postgres {
    private static final EmbeddedPostgres SERVER = start();

    private Postgres() {}

    /// Starts a further server.
    static EmbeddedPostgres start() {
        try {
            Path rules = Files.createTempFile("hypha-postgres", ".conf");
            rules.toFile().deleteOnExit();
            Files.writeString(rules, "host all postgres 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n");
            return EmbeddedPostgres.builder()
                    .setPGStartupWait(Duration.ofSeconds(60))
                    .setPort(FreePorts.next())
                    .setServerConfig("listen_addresses", "127.0.0.1")
                    .setServerConfig("hba_file", rules.toString())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static int port() {
        return SERVER.getPort();
    }

    static PostgresDatabase at(int port) {
        return PostgresDatabase.at("jdbc:postgresql://127.0.0.1:" + port + "/postgres?sslmode=disable")
                .username("postgres");
    }

    static PostgresDatabase database() {
        return at(port());
    }

    /// Leaves only an empty table `views`.
    static void reset() throws SQLException {
        sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE views"
                + " (page text, \"user\" bigint, at timestamptz)");
    }

    /// Runs statements, and returns the first column of a query.
    static List<String> sql(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = SERVER.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    static List<View> views() throws SQLException {
        return sql("SELECT concat_ws(' ', \"user\", extract(epoch FROM at)::bigint, page) FROM views").stream()
                .map(row -> row.split(" ", 3))
                .map(row -> View.of(row[2], Long.parseLong(row[0]), Long.parseLong(row[1])))
                .toList();
    }
}
