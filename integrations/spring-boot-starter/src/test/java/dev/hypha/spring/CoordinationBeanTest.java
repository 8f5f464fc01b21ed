package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spring.internal.CoordinationAutoConfiguration;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Timeout(120)
class CoordinationBeanTest {
    private static final Duration HOUR = Duration.ofHours(1);

    static final class Stock {
        final Registers<Long> counts;

        Stock(Coordination coordination) {
            counts = coordination.registers("shop", Long.class);
        }
    }

    private static ApplicationContextRunner application(String... properties) {
        return Apps.bare(properties).withConfiguration(AutoConfigurations.of(CoordinationAutoConfiguration.class));
    }

    @Test
    void aConstructorGetsRegistersThatWorkOnceTheNodeRuns() {
        application().withBean(Stock.class).run(context -> {
            try (Hold hold = context.getBean(Coordination.class).lock("shop/stock", HOUR, HOUR)) {
                context.getBean(Stock.class).counts.put("apples", 12L, hold.condition());
            }

            assertEquals(
                    12L,
                    Coordination.of(context.getBean(HyphaRuntime.class))
                            .registers("shop", Long.class)
                            .get("apples")
                            .orElseThrow()
                            .value());
        });
    }

    @Test
    void theApplicationsOwnBeanStays() {
        try (LocalRuntime own = LocalRuntime.start()) {
            application()
                    .withBean(Coordination.class, () -> Coordination.of(own))
                    .run(context -> assertSame(Coordination.of(own), context.getBean(Coordination.class)));
        }
    }

    @Test
    void membersWithoutANetworkGetNoLockAndAModeWarns() {
        String[] raft = {
            "hypha.coordination.algorithm=raft",
            "hypha.coordination.expect=3",
            "hypha.coordination.folder=target/unused"
        };
        application(raft)
                .run(context -> assertHas(
                        assertThrows(
                                IllegalStateException.class,
                                () -> context.getBean(Coordination.class).tryLock("office", HOUR)),
                        "set listen, and peers or discovery"));

        try (Warnings warnings = new Warnings()) {
            application(raft)
                    .withPropertyValues("hypha.mode=local", "hypha.client=true")
                    .run(context -> context.getBean(Coordination.class)
                            .lock("office", HOUR, HOUR)
                            .close());

            assertHas(warnings.text(), "in the memory of this process, and not in raft", "does not use client");
        }
    }
}
