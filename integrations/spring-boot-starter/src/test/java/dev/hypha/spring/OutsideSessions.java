package dev.hypha.spring;

import dev.hypha.checkpoint.jdbc.Postgres;
import org.springframework.jdbc.core.JdbcTemplate;

/// The test's own access to the shared [Postgres].
final class OutsideSessions {

    /// Its connections are not those of an application.
    static final JdbcTemplate JDBC = new JdbcTemplate(Postgres.shared().connections());

    static final String URL = Postgres.shared().url() + "?user=postgres";

    private OutsideSessions() {}

    /// The number of sessions that wait for an event, such as `PgSleep`.
    static int waitingFor(String event) {
        return JDBC.queryForObject("select count(*) from pg_stat_activity where wait_event = ?", Integer.class, event);
    }
}
