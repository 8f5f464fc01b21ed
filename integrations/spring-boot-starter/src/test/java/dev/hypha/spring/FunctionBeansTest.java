package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@Timeout(180)
class FunctionBeansTest {
    private final ApplicationContextRunner application = Apps.bare()
            .withConfiguration(AutoConfigurations.of(
                    AopAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    static class Ledger implements Supplier<List<Integer>> {
        @Autowired
        JdbcTemplate database;

        @Transactional
        @DistributedFunction
        void book(int amount) {
            database.update("insert into ledger values (?)", amount);
            if (amount < 0) {
                throw new IllegalArgumentException("overdrawn");
            }
        }

        @Override
        public List<Integer> get() {
            return database.queryForList("select amount from ledger", Integer.class);
        }
    }

    @Transactional
    static class Vault {
        @Autowired
        JdbcTemplate database;

        @DistributedFunction(name = "another.name")
        final int open() {
            return database.getMaxRows();
        }
    }

    record Relay(DistributedRuntime runtime) {
        @DistributedFunction
        String ask() throws InterruptedException {
            return runtime.spawn(DeskCalls.where()).join();
        }
    }

    @Test
    void aTransactionalFunctionCommitsAndRollsBackForAnotherNode() {
        application
                .withPropertyValues("hypha.listen=tcp://127.0.0.1:0")
                .withBean(Ledger.class)
                .run(context -> {
                    context.getBean(JdbcTemplate.class).execute("create table ledger (amount int)");
                    String endpoint = context.getBean(HyphaRuntime.class)
                            .cluster()
                            .orElseThrow()
                            .endpoint()
                            .orElseThrow()
                            .toString();
                    try (ClusterRuntime client =
                            ClusterRuntime.builder().client().peers(endpoint).start()) {
                        client.spawn(FunctionBeansTest_LedgerCalls.book(5)).join();
                        var refused = client.spawn(FunctionBeansTest_LedgerCalls.book(-1));
                        assertHas(
                                assertThrows(CallFailedException.class, refused::join)
                                        .getMessage(),
                                "overdrawn");
                    }
                    assertEquals(List.of(5), context.getBean(Ledger.class).get());
                });
    }

    @Test
    void aFinalFunctionOfAProxyIsRefused() {
        assertHas(
                Apps.refusal(application.withBean(Vault.class)), "HYP-BOOT-002", "Vault", "override open", "not final");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProxyOfInterfacesIsRefused(boolean lazy) {
        assertHas(
                Apps.refusal(application
                        .withPropertyValues("spring.aop.proxy-target-class=false")
                        .withBean("books", Ledger.class, Ledger::new, bean -> bean.setLazyInit(lazy))),
                "HYP-BOOT-002",
                "'books'",
                "proxy-target-class=true");
    }

    @Test
    void ofTwoBeansOneMustBePrimary() {
        ApplicationContextRunner one = Apps.bare().withBean("left", Desk.class, Desk::new);
        assertHas(Apps.refusal(one.withBean("right", Desk.class, Desk::new)), "left", "right", "@Primary");
        one.withBean("right", Desk.class, Desk::new, bean -> bean.setPrimary(true))
                .run(context -> {
                    context.getBean("right", Desk.class).released.countDown();
                    assertEquals(
                            "local",
                            context.getBean(DistributedRuntime.class)
                                    .spawn(DeskCalls.hold())
                                    .join());
                });
    }

    @Test
    void aBeanWithFunctionsMayInjectTheRuntime() {
        Apps.bare()
                .withBean(Relay.class)
                .run(context -> assertEquals(
                        "local",
                        context.getBean(DistributedRuntime.class)
                                .spawn(FunctionBeansTest_RelayCalls.ask())
                                .join()));
    }

    @Test
    void functionsThatTheProcessorHasNotSeenAreRefused(@TempDir Path folder) throws Exception {
        Path source = Files.writeString(folder.resolve("Unseen.java"), """
                package shop;
                public class Unseen {
                    @dev.hypha.annotations.DistributedFunction static void run() {}
                }
                """);
        Path annotations = Path.of(DistributedFunction.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-cp",
                                annotations.toString(),
                                "-d",
                                folder.toString(),
                                source.toString()));
        try (var loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            ApplicationContextRunner shop = Apps.bare().withClassLoader(loader);
            var asABean = shop.withBean(loader.loadClass("shop.Unseen"));
            var inItsPackage = shop.withInitializer(
                    context -> AutoConfigurationPackages.register((BeanDefinitionRegistry) context, "shop"));
            for (var each : List.of(asABean, inItsPackage)) {
                assertHas(Apps.refusal(each), "HYP-BOOT-001", "shop.Unseen", "annotationProcessorPaths");
            }
        }
    }
}
