package dev.hypha.spring;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcTemplate;

/// A real PostgreSQL on loopback. All test classes share it, and it ends with the JVM.
final class Postgres {
    private static final EmbeddedPostgres SERVER = start();

    /// Its connections are not those of an application.
    static final JdbcTemplate OUTSIDE = new JdbcTemplate(SERVER.getPostgresDatabase());

    static final String URL = "jdbc:postgresql://127.0.0.1:" + SERVER.getPort() + "/postgres?user=postgres";

    private Postgres() {}

    private static EmbeddedPostgres start() {
        try {
            return EmbeddedPostgres.builder()
                    .setPGStartupWait(Duration.ofSeconds(60))
                    .setServerConfig("listen_addresses", "127.0.0.1")
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The number of sessions that wait for an event, such as `PgSleep`.
    static int waitingFor(String event) {
        return OUTSIDE.queryForObject(
                "select count(*) from pg_stat_activity where wait_event = ?", Integer.class, event);
    }
}
