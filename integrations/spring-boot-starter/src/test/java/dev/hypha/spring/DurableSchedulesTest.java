package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableSchedule;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.support.CronExpression;

/// Schedules as Spring users write them.
@Timeout(180)
class DurableSchedulesTest {
    static class Reports {
        final CountDownLatch ran = new CountDownLatch(1);

        @DistributedFunction(idempotent = true)
        @DurableSchedule(name = "often", every = "1s", retryFor = "1h")
        void often() {
            ran.countDown();
        }

        @DistributedFunction
        @DurableSchedule(name = "monthly", cron = "${monthly}", zone = "Europe/Berlin")
        void monthly() {}
    }

    @Test
    void annotationsDefineAndRemoveSchedules(@TempDir Path folder) {
        ApplicationContextRunner application = Apps.bare("hypha.durable.path=" + folder.resolve("calls.db"))
                .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class))
                .withBean(Reports.class);
        application.withPropertyValues("monthly=0 0 18 L * *").run(context -> {
            context.getBean(Reports.class).ran.await();
            assertHas(
                    context.getBean(Durable.class).operator().schedules().toString(), "0 0 18 L * *", "Europe/Berlin");
        });
        application
                .withPropertyValues("monthly=-")
                .run(context -> Await.until(() ->
                        context.getBean(Durable.class).operator().schedules().size() == 1));
        assertHas(
                Apps.refusal(application.withPropertyValues("monthly=soon")),
                "Reports.monthly",
                "'soon' is no cron expression");
    }

    @Test
    void aPauseOutlastsARestartWithOtherTimes(@TempDir Path folder) {
        ApplicationContextRunner application = Apps.bare("hypha.durable.path=" + folder.resolve("calls.db"))
                .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class))
                .withBean(Reports.class);
        application.withPropertyValues("monthly=@monthly").run(context -> {
            DurableOperator operator = context.getBean(Durable.class).operator();
            Await.until(() -> operator.schedules().size() == 2);
            operator.pauseSchedule("monthly");
        });
        application.withPropertyValues("monthly=@yearly").run(context -> {
            DurableOperator operator = context.getBean(Durable.class).operator();
            Await.until(() -> operator.schedules().getFirst().expression().equals("@yearly"));
            assertEquals(
                    List.of("monthly"), List.copyOf(operator.pausedSchedules().keySet()));
        });
    }

    @Test
    @Tag("large")
    void sixFieldsMeanWhatTheyMeanToSpring() {
        for (String time : List.of("0 0 9", "10/45 5-40/30 */24")) {
            for (String days : List.of(
                    "* * *",
                    "L * *",
                    "L-3 * ?",
                    "LW * *",
                    "15W * *",
                    "1W * *",
                    "1,L FEB-apr *",
                    "*/10 */5 *",
                    "31 * *",
                    "13 * FRI",
                    "1-7 * SUN",
                    "? * SUN-THU",
                    "* * SAT-SUN",
                    "* * 0",
                    "* * */2",
                    "* * 5L",
                    "* * SUNL",
                    "? * MON#2",
                    "? * 0#1",
                    "29 2 MON")) {
                String expression = time + " " + days;
                ZonedDateTime at = ZonedDateTime.parse("2027-01-01T00:00:00Z");
                Cron cron = Cron.of(expression, ZoneOffset.UTC);
                for (int i = 0; i < 14; i++) {
                    Instant ours = cron.next(at.toInstant());
                    at = CronExpression.parse(expression).next(at);
                    assertEquals(at.toInstant(), ours, expression);
                }
            }
        }
    }
}
