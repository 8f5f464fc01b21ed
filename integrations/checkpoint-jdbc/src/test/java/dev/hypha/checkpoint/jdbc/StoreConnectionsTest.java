package dev.hypha.checkpoint.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.checkpoint.jdbc.internal.PostgresPool;
import dev.hypha.checkpoint.jdbc.internal.PostgresSettings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

class StoreConnectionsTest extends PostgresClientContract {
    @Override
    protected Client open(String url) {
        CheckpointStore store = CheckpointStores.open(
                "jdbc",
                Map.of("url", url, "username", user, "password-file", passwordFile.toString(), "timeout", "5s"));
        return new Client() {
            @Override
            public void write(int number) {
                store.save(new CheckpointKey("job", number, "state"), ByteBuffer.allocate(10));
            }

            @Override
            public void close() {
                store.close();
            }
        };
    }

    @Override
    protected String table() {
        return JdbcCheckpointStore.DEFAULT_TABLE;
    }

    private static PostgresSettings settings(String url) {
        Duration timeout = Duration.ofMinutes(1);
        return new PostgresSettings(
                "test", url, Optional.of("postgres"), Optional::empty, timeout, timeout, PostgresSettings.Tls.WARN);
    }

    @Test
    void aPoolThatClosesWhileItLendsAConnectionThrowsAnSqlException() {
        HikariDataSource pool = PostgresPool.open(settings(server.url()), 1);
        pool.setMetricsTrackerFactory((_, _) -> new IMetricsTracker() {
            @Override
            public void recordConnectionAcquiredNanos(long nanos) {
                pool.close();
            }
        });

        assertThrows(SQLException.class, () -> pool.getConnection().getAutoCommit());
    }

    @Test
    void withoutAPoolerStatementsArePrepared() throws SQLException {
        try (Connection connection = settings(server.url()).connect()) {
            assertTrue(connection.unwrap(PGConnection.class).getPrepareThreshold() > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "off", "on", "require"})
    void aValueOfSslThatOlderDriversIgnoreStillConnects(String value) throws SQLException {
        try (Connection connection = settings(server.url() + "?ssl=" + value).connect()) {
            assertTrue(connection.isValid(0));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "db/one, true,",
        "db/two?sslmode=prefer, false,",
        "db/three?ssl=true, false,",
        "localhost/four, false,",
        "db/five?ssl=require, true, prefer"
    })
    void aServerThatIsNotVerifiedGetsAWarningUnlessTheUrlAsksForIt(String address, boolean warns, String addedMode) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            assertEquals(
                    addedMode,
                    settings("jdbc:postgresql://" + address).properties().getProperty("sslmode"));
        } finally {
            System.setErr(before);
        }
        assertEquals(warns, log.toString(UTF_8).contains("sslmode=verify-full"));
    }
}
