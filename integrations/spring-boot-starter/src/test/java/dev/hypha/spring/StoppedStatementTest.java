package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.coordination.Eventually;
import dev.hypha.testkit.internal.Checkout;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/// With the recipes of the guide, PostgreSQL ends the statement of a call that is stopped.
@Timeout(180)
@Tag("process")
class StoppedStatementTest {
    private static final String SLEEP = "select pg_sleep(600)";
    private static final String CHECK = "set client_connection_check_interval = 500";

    record Reports(JdbcTemplate database) {
        @DistributedFunction
        void slow() {
            database.execute(SLEEP);
        }
    }

    @DistributedFunction
    static void checked() throws SQLException {
        try (Connection connection = DriverManager.getConnection(OutsideSessions.URL);
                Statement statement = connection.createStatement()) {
            statement.execute(CHECK);
            statement.execute(SLEEP);
        }
    }

    @DistributedFunction
    static void cancelling() throws SQLException {
        try (Connection connection = DriverManager.getConnection(OutsideSessions.URL);
                Statement statement = connection.createStatement()) {
            TaskContext.current().cancellation().onRequest(() -> {
                try {
                    statement.cancel();
                } catch (SQLException e) {
                    // it is closed already
                }
            });
            statement.execute(SLEEP);
        }
    }

    static Stream<Call<?>> withoutSpring() {
        return Stream.of(StoppedStatementTestCalls.checked(), StoppedStatementTestCalls.cancelling());
    }

    @ParameterizedTest
    @MethodSource("withoutSpring")
    void aStatementEndsWithItsCancelledCall(Call<?> call) throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            var handle = runtime.spawn(call);
            Eventually.await(() -> OutsideSessions.waitingFor("PgSleep") == 1);
            handle.cancel();
            assertEquals(
                    new Failure.Cancelled(true, false),
                    assertThrows(CallFailedException.class, handle::join).failure());
            Eventually.await(() -> OutsideSessions.waitingFor("PgSleep") == 0);
        }
    }

    @Test
    void aStatementEndsAtTheDeadlineAndThePoolRecovers() throws Exception {
        String property = "spring.datasource.hikari.connection-init-sql=" + CHECK;
        assertHas(Files.readString(Checkout.file("docs/spring-boot.md")), property);
        Apps.bare(
                        "spring.datasource.url=" + OutsideSessions.URL,
                        "spring.datasource.hikari.maximum-pool-size=1",
                        property)
                .withConfiguration(
                        AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class))
                .withBean(Reports.class)
                .run(context -> {
                    boolean ran = false;
                    for (long millis = 300; !ran; millis *= 2) {
                        var handle = context.getBean(HyphaRuntime.class)
                                .spawn(StoppedStatementTest_ReportsCalls.slow().within(Duration.ofMillis(millis)));
                        while (!ran && !handle.isDone()) {
                            ran = OutsideSessions.waitingFor("PgSleep") == 1;
                        }
                        assertInstanceOf(
                                Failure.TimedOut.class,
                                assertThrows(CallFailedException.class, handle::join)
                                        .failure());
                        Eventually.await(() -> OutsideSessions.waitingFor("PgSleep") == 0);
                    }
                    assertEquals(1, context.getBean(JdbcTemplate.class).queryForObject("select 1", Integer.class));
                });
    }
}
