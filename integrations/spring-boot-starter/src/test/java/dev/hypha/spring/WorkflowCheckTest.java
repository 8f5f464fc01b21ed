package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.WorkflowCheck;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.spring.test.AutoConfigureWorkflowCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/// Stored workflows are replayed on the beans of an application.
@Timeout(180)
class WorkflowCheckTest {
    private static final Duration LONG = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    @AutoConfigureWorkflowCheck
    static class Checking {}

    static class Refunds {
        final AtomicInteger bills = new AtomicInteger();
        volatile int cents = 500;
        volatile String reply = "thanks";

        @Autowired
        Durable durable;

        @DistributedFunction(idempotent = true)
        int bill(int amount) {
            bills.incrementAndGet();
            return amount;
        }

        @DistributedFunction(idempotent = true)
        void refund() throws InterruptedException {
            durable.step("bill", WorkflowCheckTest_RefundsCalls.bill(cents)).join();
            durable.nextMessage("approval", "approve", String.class, LONG)
                    .orElseThrow()
                    .reply(reply);
        }
    }

    private ApplicationContextRunner application(String store, String... properties) {
        return Apps.bare(properties)
                .withPropertyValues("hypha.durable.path=" + folder.resolve(store))
                .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class))
                .withBean(Refunds.class);
    }

    @Test
    void theCheckHasTheBeansAndTheStrictnessOfTheApplicationButNotItsStoreOrCluster() {
        Path export = folder.resolve("refund.json");
        application("calls.db").run(context -> {
            Durable durable = context.getBean(Durable.class);
            Submitted<Void> refund = durable.submit("refund/1", WorkflowCheckTest_RefundsCalls.refund());
            assertEquals(Optional.of("thanks"), durable.ask("refund/1", "approve", "1", "ann", String.class, LONG));
            refund.join();
            Files.writeString(export, durable.operator().export("refund/1"));
        });

        application("production.db", "hypha.security.directory=/of/production", "hypha.durable.strict-replay=true")
                .withUserConfiguration(Checking.class)
                .run(context -> {
                    WorkflowCheck check = context.getBean(WorkflowCheck.class);
                    Refunds refunds = context.getBean(Refunds.class);
                    assertEquals(1, check.assertFit(export).size());
                    refunds.reply = "at last";
                    assertHas(misfits(check, export), "BLOCKED 'refund/1'", "durable.strict-replay");
                    refunds.cents = 501;
                    assertHas(misfits(check, export), "BLOCKED 'refund/1'", "HYP-DUR-021 the step 'bill'");
                    assertEquals(0, refunds.bills.get());
                });

        assertFalse(Files.exists(folder.resolve("production.db")));
    }

    @Test
    void aRuntimeOrAStoreOfTheApplicationItselfIsRefusedBeforeItStarts() {
        for (Class<?> own : List.of(DistributedRuntime.class, Durable.class)) {
            application("production.db")
                    .withBean("own", own, () -> fail("it has started"))
                    .withUserConfiguration(Checking.class)
                    .run(context -> assertHas(
                            context.getStartupFailure().getMessage(),
                            "@AutoConfigureWorkflowCheck needs the starter's",
                            "@Profile"));
        }
    }

    private static String misfits(WorkflowCheck check, Path export) {
        return assertThrows(AssertionError.class, () -> check.assertFit(export)).getMessage();
    }
}
