package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOptions;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/// Durable calls in the application's PostgreSQL, whose pool commits nothing by itself.
@Timeout(180)
@Tag("process")
class DurableCallsTest {
    private final ApplicationContextRunner bare = Apps.bare("hypha.durable.lease=1m")
            .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class));
    private final ApplicationContextRunner application = bare.withPropertyValues(
                    "spring.datasource.url=" + OutsideSessions.URL, "spring.datasource.hikari.auto-commit=false")
            .withConfiguration(AutoConfigurations.of(
                    AopAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class))
            .withBean(Reports.class);

    record Requested(String id) {}

    static class Reports {
        private final Durable durable;
        private final JdbcTemplate database;
        private final ApplicationEventPublisher events;

        Reports(Durable durable, JdbcTemplate database, ApplicationEventPublisher events) {
            this.durable = durable;
            this.database = database;
            this.events = events;
        }

        @Transactional
        void request(String id, boolean fails) {
            database.update("insert into report values (?)", id);
            durable.submit(id, DurableCallsTest_ReportsCalls.count(id));
            events.publishEvent(new Requested(id));
            if (fails) {
                throw new IllegalStateException("declined");
            }
        }

        @TransactionalEventListener
        void requested(Requested report) {
            durable.submit("after/" + report.id(), DurableCallsTest_ReportsCalls.count(report.id()));
        }

        @DistributedFunction(idempotent = true)
        int count(String id) {
            return database.queryForObject("select count(*) from report where id = ?", Integer.class, id);
        }
    }

    @Test
    void aCallRunsExactlyIfItsTransactionCommits() {
        OutsideSessions.JDBC.execute("create table report (id text)");
        application.run(context -> {
            Reports reports = context.getBean(Reports.class);
            Durable durable = context.getBean(Durable.class);

            assertThrows(IllegalStateException.class, () -> reports.request("undone", true));
            reports.request("kept", false);

            assertEquals(1, durable.find("kept", Integer.class).orElseThrow().join());
            assertEquals(
                    1, durable.find("after/kept", Integer.class).orElseThrow().join());
            assertEquals(Optional.empty(), durable.find("undone", Integer.class));
        });
        application.run(context -> assertEquals(
                1,
                context.getBean(Durable.class)
                        .find("kept", Integer.class)
                        .orElseThrow()
                        .join()));
    }

    @Test
    void aStoreInThePropertiesComesBeforeTheDataSource(@TempDir Path folder) {
        application
                .withPropertyValues("hypha.durable.path=" + folder.resolve("calls.db"))
                .run(context -> {
                    assertEquals(
                            Optional.empty(), context.getBean(Durable.class).find("any", Integer.class));
                    assertTrue(Files.exists(folder.resolve("calls.db")));
                });
    }

    @Test
    void optionsForTheApplicationsDatabaseJoinIfAskedAndWarnOtherwise() {
        ApplicationContextRunner tuned = application.withBean(
                DurableOptions.class,
                () -> DurableOptions.dataSource(new DriverManagerDataSource(OutsideSessions.URL))
                        .schema("tuned"));
        try (Warnings log = new Warnings()) {
            tuned.run(_ -> Await.until(log::text, () -> log.text().contains("HYP-BOOT-010")));
        }

        tuned.withPropertyValues("hypha.join-transactions=true").run(context -> {
            Durable durable = context.getBean(Durable.class);
            context.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                durable.submit("rolled-back", DurableCallsTest_ReportsCalls.count(""));
                transaction.setRollbackOnly();
            });
            assertEquals(Optional.empty(), durable.find("rolled-back", Integer.class));
        });
    }

    @Test
    void twoDataSourcesAreRefusedUnlessNoneIsUsed() {
        ApplicationContextRunner undecided = bare.withBean(
                        "one", DataSource.class, () -> new DriverManagerDataSource(OutsideSessions.URL))
                .withBean("two", DataSource.class, () -> new DriverManagerDataSource(OutsideSessions.URL));

        assertHas(Apps.refusal(undecided), "HYP-BOOT-008", "@Primary");
        undecided
                .withPropertyValues("hypha.use-data-source=false")
                .run(context -> assertEquals(
                        "HYP-DUR-001",
                        assertThrows(
                                        DurableException.class,
                                        () -> context.getBean(Durable.class).find("any", Integer.class))
                                .code()));
    }
}
