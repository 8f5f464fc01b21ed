package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableSchedule;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.spring.internal.ScheduleWarnings;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// A schedule that will never run, or that a process removes, is reported.
@Timeout(180)
class ScheduleWarningsTest {
    @TempDir
    Path folder;

    static class Ticks {
        @DistributedFunction(idempotent = true)
        @DurableSchedule(name = "cleanup", cron = "${cron:@yearly}")
        void tick() {}
    }

    static final class NoBean {
        private NoBean() {}

        @DistributedFunction(idempotent = true)
        @DurableSchedule(name = "forgotten", cron = "@yearly")
        static void tick() {}
    }

    @ImportAutoConfiguration({HyphaAutoConfiguration.class, DurableAutoConfiguration.class, ScheduleWarnings.class})
    static class Worker {
        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Worker.class, Ticks.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
        }
    }

    private ApplicationContextRunner application(String... properties) {
        return Apps.bare(properties)
                .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class, ScheduleWarnings.class))
                .withBean(Ticks.class);
    }

    private String store() {
        return "hypha.durable.path=" + folder.resolve("calls.db");
    }

    private static void assertWarns(ApplicationContextRunner application, String warning) {
        try (Warnings log = new Warnings()) {
            application.run(context -> {
                assertNull(context.getStartupFailure());
                Await.until(log::text, () -> log.text().contains(warning));
            });
        }
    }

    @Test
    void withoutTheStartersRuntimeOrWithoutABean() {
        assertWarns(
                application()
                        .withBean(
                                DistributedRuntime.class,
                                () -> LocalRuntime.builder().start()),
                "Ticks.tick is not stored, because the application has its own DistributedRuntime");
        assertWarns(application(store()), "NoBean.tick is not stored, because its class is no bean");
    }

    @Test
    void withoutTheBeanOfAnInstanceMethodUnlessAnotherApplicationHasStoredIt() {
        String warning = "Ticks.tick is not stored, because its class is no bean";
        ApplicationContextRunner withoutBean = Apps.bare(store())
                .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class, ScheduleWarnings.class));
        assertWarns(withoutBean, warning);
        application(store())
                .run(context -> Await.until(() ->
                        context.getBean(Durable.class).operator().schedules().size() == 1));

        try (Warnings log = new Warnings()) {
            withoutBean.run(context -> assertNull(context.getStartupFailure()));
            assertFalse(log.text().contains(warning), log::text);
        }
    }

    @Test
    void withADatabaseThatCannotBeAStore() {
        ApplicationContextRunner onH2 =
                application().withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:shop"));

        assertWarns(onH2, "durable.path to a SQLite file; in Spring Boot these keys begin with 'hypha.'. The schedule");
        onH2.withPropertyValues(store())
                .run(context -> Await.until(() ->
                        context.getBean(Durable.class).operator().schedules().size() == 1));
    }

    @Test
    void whenAProfileRemovesIt() {
        application(store())
                .run(context -> Await.until(() ->
                        context.getBean(Durable.class).operator().schedules().size() == 1));

        assertWarns(application(store(), "cron=-"), "'cleanup' is removed for all processes");
    }

    @Test
    @Tag("process")
    void whenTheProcessEndsWithItsMainMethod() throws Exception {
        try (ChildJvm worker = JvmCommand.of(Worker.class, "--" + store()).start()) {
            assertHas(worker.endsWith(0), "set spring.main.keep-alive=true");
        }
    }
}
