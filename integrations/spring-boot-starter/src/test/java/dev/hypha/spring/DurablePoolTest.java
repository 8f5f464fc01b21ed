package dev.hypha.spring;

import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.checkpoint.jdbc.PgBouncer;
import dev.hypha.checkpoint.jdbc.Postgres;
import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.internal.store.Schema;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.spring.internal.RollbackAutoConfiguration;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.PortClaims;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Durable calls in an application with JPA and Boot's ten connections.
@Timeout(180)
@Tag("process")
class DurablePoolTest {
    static class Shop {
        @Bean
        LocalContainerEntityManagerFactoryBean entities(DataSource source) {
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(source);
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setPackagesToScan("shop.entities");
            return factory;
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }
    }

    @DistributedFunction(idempotent = true)
    static int twice(int number) {
        return 2 * number;
    }

    private static ApplicationContextRunner application(String user, String url, String... more) {
        return Apps.bare(more)
                .withPropertyValues(
                        "hypha.durable.lease=1m",
                        "spring.datasource.url=" + url,
                        "spring.datasource.username=" + user,
                        "spring.datasource.password=sesame")
                .withUserConfiguration(Shop.class)
                .withConfiguration(AutoConfigurations.of(
                        DurableAutoConfiguration.class,
                        RollbackAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        TransactionAutoConfiguration.class));
    }

    private static ApplicationContextRunner ownedBy(String user, String... more) {
        OutsideSessions.JDBC.execute("CREATE USER " + user + " PASSWORD 'sesame'; CREATE SCHEMA AUTHORIZATION " + user);
        return application(user, Postgres.shared().url() + "?currentSchema=" + user, more);
    }

    @Test
    void requestsThatHoldTheWholePoolGetTheirAnswers() {
        ownedBy("crowded").run(context -> {
            Durable durable = context.getBean(Durable.class);
            EntityManagerFactory entities = context.getBean(EntityManagerFactory.class);
            TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
            durable.submit("order", DurablePoolTestCalls.twice(1)).join();
            CountDownLatch exhausted = new CountDownLatch(8);
            // As with open-in-view, each keeps its connection after its transaction.
            Callable<Integer> request = () -> {
                try (EntityManager view = entities.createEntityManager()) {
                    TransactionSynchronizationManager.bindResource(entities, new EntityManagerHolder(view));
                    view.createNativeQuery("select 1").getSingleResult();
                    exhausted.countDown();
                    exhausted.await();
                    Submitted<Integer> order =
                            durable.find("order", Integer.class).orElseThrow();
                    assertEquals(order.status(), transaction.execute(_ -> order.status()));
                    return durable.submit(UUID.randomUUID().toString(), DurablePoolTestCalls.twice(21))
                            .join();
                }
            };
            try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
                for (Future<Integer> each : requests.invokeAll(Collections.nCopies(30, request))) {
                    assertEquals(42, each.get());
                }
            }
        });
    }

    @Test
    void aSubmissionAfterTheCommitIsStoredAndACancelRollsBack() {
        ownedBy("manual", "spring.datasource.hikari.auto-commit=false", "hypha.durable.fit-to-pool=true")
                .run(context -> {
                    Durable durable = context.getBean(Durable.class);
                    TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
                    transaction.executeWithoutResult(_ ->
                            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                                @Override
                                public void afterCommit() {
                                    durable.submit("mail", DurablePoolTestCalls.twice(1), Start.after(ofDays(1)));
                                }
                            }));
                    Submitted<Integer> mail =
                            durable.find("mail", Integer.class).orElseThrow();
                    transaction.executeWithoutResult(status -> {
                        assertTrue(mail.cancel());
                        assertThrows(CallFailedException.class, mail::join);
                        status.setRollbackOnly();
                    });
                    assertEquals(CallState.DELAYED, mail.status().state());
                });
    }

    @Test
    void aRoleThatMayNotCreateTablesIsNotReadyUntilTheScriptHasRunAlsoBehindAPooler(@TempDir Path folder)
            throws Exception {
        OutsideSessions.JDBC.execute(
                "CREATE USER modest PASSWORD 'sesame'; CREATE SCHEMA modest; GRANT USAGE ON SCHEMA modest TO modest; ALTER USER modest SET search_path = modest");
        int port = PortClaims.next();
        try (var _ = PgBouncer.start(folder, port, "modest")) {
            application("modest", "jdbc:postgresql://127.0.0.1:" + port + "/postgres?prepareThreshold=0")
                    .run(context -> {
                        HyphaRuntime runtime = context.getBean(HyphaRuntime.class);
                        HealthIndicator health = context.getBean("hyphaHealthIndicator", HealthIndicator.class);
                        Await.value(runtime::whyNotReady, why -> why.orElse("").contains("hypha durable schema"));
                        assertEquals(Status.OUT_OF_SERVICE, health.health().getStatus());
                        String script = "SET search_path = modest;" + Schema.script(List.of("modest"));
                        OutsideSessions.JDBC.execute(script.replaceFirst("GRANT USAGE ON SEQUENCE.*", ""));
                        Await.value(runtime::whyNotReady, why -> why.orElse("").contains("USAGE on the sequence"));
                        OutsideSessions.JDBC.execute(script);
                        Await.until(() -> health.health().getStatus().equals(Status.UP));
                        for (int i = 0; i < 10; i++) {
                            assertEquals(
                                    2 * i,
                                    context.getBean(Durable.class)
                                            .submit("call " + i, DurablePoolTestCalls.twice(i))
                                            .join());
                        }
                    });
        }
    }
}
