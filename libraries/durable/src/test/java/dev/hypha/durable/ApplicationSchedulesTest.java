package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.durable.internal.ApplicationSchedules;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Applications that share a store, and the name of a schedule.
@Timeout(180)
class ApplicationSchedulesTest extends WithWorkers {
    private static final Cron YEARLY = Cron.of("@yearly", ZoneOffset.UTC);
    private static final Call<?> OF_ORDERS = ScriptsCalls.once("orders");
    private static final Call<?> OF_BILLING = ScriptsCalls.repeatable("billing");

    @BeforeEach
    void startNode() {
        start(0, _ -> {});
    }

    private ApplicationSchedules of(String application) {
        return new ApplicationSchedules(runtime, Optional.of(application));
    }

    private void assertStored(Map<String, Call<?>> expected) {
        assertEquals(
                expected.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                each -> each.getValue().function().name())),
                durable.operator().schedules().stream()
                        .collect(Collectors.toMap(DurableOperator.Schedule::name, DurableOperator.Schedule::function)));
    }

    @Test
    void eachKeepsItsOwnThroughRestartsAndRemovals() {
        for (int start = 0; start < 2; start++) {
            of("orders").define("cleanup", YEARLY, OF_ORDERS);
            of("billing").define("cleanup", YEARLY, OF_BILLING);
            of("billing-worker").define("cleanup", YEARLY, OF_BILLING);
            assertStored(Map.of("cleanup", OF_ORDERS, "cleanup--billing", OF_BILLING));
        }

        for (int start = 0; start < 2; start++) {
            of("billing").remove("cleanup", OF_BILLING);
            assertStored(Map.of("cleanup", OF_ORDERS));
        }
    }

    @Test
    void aReleasedScheduleAndARenamedApplicationOrFunctionStayOne() throws Exception {
        durable.schedule("cleanup", YEARLY, OF_ORDERS);

        of("orders").define("cleanup", YEARLY, OF_ORDERS);
        of("shop").define("cleanup", YEARLY, OF_ORDERS);
        of("shop").define("cleanup", YEARLY, OF_BILLING);

        assertStored(Map.of("cleanup", OF_BILLING));
        assertHas(database.sql("SELECT definition FROM $schedules").getFirst(), "{\\\"application\\\":\\\"shop\\\"}");
    }

    @Test
    void aRenamedFunctionThatAnotherApplicationOfTheSameCodeStoresFirstStaysOne() {
        of("shop-web").define("cleanup", YEARLY, OF_ORDERS);

        of("shop-worker").define("cleanup", YEARLY, OF_BILLING);
        of("shop-web").define("cleanup", YEARLY, OF_BILLING);

        assertStored(Map.of("cleanup", OF_BILLING));
        assertEquals(Set.of(), paused());

        of("shop-worker").define("cleanup", YEARLY, OF_BILLING);
        assertStored(Map.of("cleanup", OF_BILLING));
    }

    @Test
    void aPauseHoldsWhileApplicationsOfTheSameCodeGetARenamedFunction() {
        of("shop-web").define("cleanup", YEARLY, OF_ORDERS);
        assertTrue(durable.operator().pauseSchedule("cleanup"));

        of("shop-worker").define("cleanup", YEARLY, OF_BILLING);
        assertEquals(Set.of("cleanup", "cleanup--shop-worker"), paused());

        of("shop-web").define("cleanup", YEARLY, OF_BILLING);
        assertEquals(Set.of("cleanup"), paused());
    }

    @Test
    void aPauseBetweenTheirStartsHoldsToo() {
        of("shop-web").define("cleanup", YEARLY, OF_ORDERS);
        of("shop-worker").define("cleanup", YEARLY, OF_BILLING);
        assertTrue(durable.operator().pauseSchedule("cleanup--shop-worker"));

        of("shop-web").define("cleanup", YEARLY, OF_BILLING);

        assertEquals(Set.of("cleanup"), paused());
    }

    @Test
    void aPauseOfWhatAReleaseHasStoredMeanwhileHoldsToo() {
        of("orders").define("cleanup", YEARLY, OF_ORDERS);
        of("billing").define("cleanup", YEARLY, OF_BILLING);
        durable.schedule("cleanup", YEARLY, OF_BILLING);
        assertTrue(durable.operator().pauseSchedule("cleanup"));

        of("billing").define("cleanup", YEARLY, OF_BILLING);

        assertEquals(Set.of("cleanup--billing"), paused());
    }

    @Test
    void aRemovalBetweenTheirStartsTakesBothNames() {
        of("shop-web").define("cleanup", YEARLY, OF_ORDERS);
        of("shop-worker").define("cleanup", YEARLY, OF_BILLING);

        of("shop-web").remove("cleanup", OF_BILLING);

        assertStored(Map.of());
    }

    private Set<String> paused() {
        return durable.operator().pausedSchedules().keySet();
    }

    @Test
    void oneThatLostTheNameAtItsStartFindsThatOut() {
        of("orders").define("cleanup", YEARLY, OF_ORDERS);
        assertFalse(of("orders").isReplaced("cleanup", OF_ORDERS));

        durable.unschedule("cleanup");
        of("billing").define("cleanup", YEARLY, OF_BILLING);

        assertTrue(of("orders").isReplaced("cleanup", OF_ORDERS));
    }

    @Test
    void aReleaseThatHasStartedMeanwhileLeavesNoSecondSchedule() {
        of("orders").define("cleanup", YEARLY, OF_ORDERS);
        of("billing").define("cleanup", YEARLY, OF_BILLING);
        durable.schedule("cleanup", YEARLY, OF_BILLING);

        of("billing").define("cleanup", YEARLY, OF_BILLING);

        assertStored(Map.of("cleanup--billing", OF_BILLING));
    }
}
