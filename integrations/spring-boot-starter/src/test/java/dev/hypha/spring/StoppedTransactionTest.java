package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Taint;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.coordination.Eventually;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// The transaction of a call that is stopped rolls back, on PostgreSQL.
@Timeout(180)
@Tag("process")
class StoppedTransactionTest {
    private final Accounts.Steps steps = new Accounts.Steps();
    private final ApplicationContextRunner application = Apps.bare(
                    "spring.datasource.url=" + OutsideSessions.URL, "spring.datasource.hikari.maximum-pool-size=1")
            .withConfiguration(AutoConfigurations.of(
                    AopAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class))
            .withUserConfiguration(WithAsync.class)
            .withBean(Accounts.Steps.class, () -> steps)
            .withBean(Accounts.class);
    private final ApplicationContextRunner worker =
            application.withPropertyValues("hypha.listen=tcp://127.0.0.1:0", "hypha.node=app");

    @EnableAsync
    static class WithAsync {}

    static class OwnManagers {
        @Bean
        PlatformTransactionManager manager(DataSource source) {
            var manager = new DataSourceTransactionManager(source);
            manager.setTransactionExecutionListeners(List.of());
            return manager;
        }

        @Bean
        TransactionTemplate template(DataSource source) {
            return new TransactionTemplate(new DataSourceTransactionManager(source));
        }
    }

    @BeforeEach
    void createTable() {
        OutsideSessions.JDBC.execute("drop table if exists entry; create table entry (cents int)");
    }

    /// The lock waits for the end of the function's transaction.
    private static List<Integer> entries() {
        OutsideSessions.JDBC.execute("begin; lock table entry; commit");
        return OutsideSessions.JDBC.queryForList("select cents from entry", Integer.class);
    }

    private JoinHandle<?> debited(ApplicationContext context, Call<?> call) throws InterruptedException {
        JoinHandle<?> handle = context.getBean(HyphaRuntime.class).spawn(call);
        steps.debited.await();
        return handle;
    }

    private static Failure failure(JoinHandle<?> handle) {
        return assertThrows(CallFailedException.class, handle::join).failure();
    }

    private void assertCancelLeaves(List<Integer> rows, ApplicationContextRunner runner, Call<?> call) {
        runner.run(context -> {
            JoinHandle<?> handle = debited(context, call);
            handle.cancel();
            assertEquals(new Failure.Cancelled(true, false), failure(handle));
            assertEquals(rows, entries());
        });
    }

    static Stream<Call<?>> calls() {
        return Stream.of(
                AccountsCalls.waits(),
                AccountsCalls.joins(),
                AccountsCalls.catches(),
                AccountsCalls.keepsTheInterrupt(),
                AccountsCalls.keepsTheInterruptAndThrows(),
                AccountsCalls.polls(),
                AccountsCalls.catchesOnAnExecutor(),
                AccountsCalls.catchesInATemplate(),
                AccountsCalls.hidesTheRollback());
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aCancelledCallRollsBackWithoutAnErrorInTheLog(Call<?> call) {
        try (Warnings log = new Warnings()) {
            assertCancelLeaves(List.of(), application, call);
            assertFalse(log.text().contains("overridden"), log.text());
            assertFalse(log.text().contains("marked as broken"), log.text());
        }
    }

    @Test
    void theApplicationsOwnManagerRollsBack() {
        assertCancelLeaves(List.of(), application.withUserConfiguration(OwnManagers.class), AccountsCalls.catches());
    }

    @Test
    void aManagerThatIsNoBeanRollsBackInATemplateThatIsOne() {
        assertCancelLeaves(
                List.of(), application.withUserConfiguration(OwnManagers.class), AccountsCalls.catchesInATemplate());
    }

    @Test
    void aTransactionThatBeginsAfterTheStopCommits() {
        assertCancelLeaves(List.of(0), application, AccountsCalls.recordsItsStop());
    }

    @Test
    void springsRulesApplyToACallThatIsNotStopped() {
        application.run(context -> {
            assertInstanceOf(Failure.Threw.class, failure(debited(context, AccountsCalls.throwsAChecked())));
            assertEquals(List.of(-100), entries());
        });
    }

    @Test
    void aCallThatTimesOutRollsBack() {
        application.run(context -> {
            // Longer each time, until the function has come far enough before its deadline.
            for (long millis = 200; steps.debited.getCount() > 0; millis *= 2) {
                var call = AccountsCalls.joins().within(Duration.ofMillis(millis));
                assertInstanceOf(
                        Failure.TimedOut.class,
                        failure(context.getBean(HyphaRuntime.class).spawn(call)));
            }
            assertEquals(List.of(), entries());
        });
    }

    @Test
    void anAbandonedCallRollsBackWhenItEnds() {
        application.withPropertyValues("hypha.cancel-grace=10ms").run(context -> {
            JoinHandle<?> handle = debited(context, AccountsCalls.endsWhenReleased());
            handle.cancel();
            assertEquals(new Failure.Cancelled(true, true), failure(handle));
            steps.released.complete(true);
            assertEquals(List.of(), entries());
        });
    }

    @Test
    void anEvictedCallRollsBack() {
        worker.run(context -> {
            JoinHandle<?> handle = debited(context, AccountsCalls.catches());
            Apps.node(context).taints(List.of(Taint.noExecute("repair")));
            assertInstanceOf(Failure.Evicted.class, failure(handle));
            assertEquals(List.of(), entries());
        });
    }

    @Test
    void aCallThatOutlastsTheDrainRollsBack() {
        worker.run(context -> {
            JoinHandle<?> handle = debited(context, AccountsCalls.catches());
            var unusedReport = Apps.node(context).drain(Duration.ofMillis(10));
            var unusedFailure = failure(handle);
            assertEquals(List.of(), entries());
        });
    }

    @Test
    void aCallWhoseCallerIsLostRollsBack() {
        worker.run(context -> {
            try (ClusterRuntime client = Apps.clientOf(context)) {
                var unusedHandle = client.spawn(AccountsCalls.catches());
                steps.debited.await();
                client.kill();
                assertEquals(List.of(), entries());
            }
        });
    }

    @Test
    void aMovedCallRollsBack() {
        worker.run(context -> {
            String peer = Apps.node(context).endpoint().orElseThrow().toString();
            try (ClusterRuntime client = Apps.clientOf(context)) {
                var handle = client.spawn(AccountsCalls.moves());
                steps.debited.await();
                try (ClusterRuntime _ = Apps.worker()
                        .peers(peer)
                        .bind(Accounts.class, new Accounts(null, null, steps))
                        .start()) {
                    Eventually.await(() -> Stream.of(client, Apps.node(context))
                            .allMatch(each -> each.nodes().stream()
                                    .anyMatch(node -> node.id().name().equals("worker"))));
                    var report = Apps.node(context).drain(Duration.ofMinutes(1));
                    handle.join();
                    assertEquals(List.of(), entries(), report::toString);
                }
            }
        });
    }

    @Test
    void aCallThatIsCancelledWhileItCommitsSucceeds() {
        OutsideSessions.JDBC.execute("""
                create or replace function hold() returns trigger language plpgsql
                    as 'begin perform pg_advisory_xact_lock(1); return null; end';
                create constraint trigger at_commit after insert on entry initially deferred
                    for each row execute function hold()""");
        application.run(context -> {
            JoinHandle<?> handle;
            try (Connection holder = OutsideSessions.JDBC.getDataSource().getConnection();
                    Statement lock = holder.createStatement()) {
                lock.execute("select pg_advisory_lock(1)");
                handle = debited(context, AccountsCalls.commits());
                Eventually.await(() -> OutsideSessions.waitingFor("advisory") == 1);
                handle.cancel();
                steps.stopping.await();
            }
            handle.join();
            assertEquals(List.of(-100), entries());
        });
    }
}
