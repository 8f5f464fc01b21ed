package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What belongs to a workflow outlasts `continueAsNew`.
@Timeout(180)
class ContinuedTest extends WithWorkers {
    /// No worker has this label, so a call with it stays in the queue.
    static final Placement NOWHERE = Placement.inZone("nowhere");

    private void undo(String name) throws InterruptedException {
        Durable.current().compensate(name, once("undo " + name));
    }

    private List<String> undone() {
        Await.until(() ->
                database.count("(SELECT seq FROM $queue UNION ALL SELECT seq FROM $waits WHERE seq = 0) work") == 0);
        return scripts.starts().stream().filter(each -> each.startsWith("undo")).toList();
    }

    @Test
    void aRefusalOfCancelsHoldsUntilTheCallEnds() throws Exception {
        start();
        scripts.define("ship", () -> {
            durable.refuseCancel();
            return durable.continueAsNew(repeatable("track"));
        });
        scripts.define("track", () -> durable.continueAsNew(repeatable("deliver")));
        scripts.define("deliver", () -> durable.patched("new") + signal("go"));
        submitParent("sale", () -> durable.step("delivery", repeatable("ship")).join());
        awaitStarts("deliver", 1);

        assertFalse(durable.cancel("sale"));
        durable.signal(describe("sale").steps().getFirst().status().id(), "go", "!");
        assertEquals("true!", join("sale"));
    }

    @Test
    void aCancelOfTheQueuedRunUndoesAllInOrder() throws Exception {
        start();
        scripts.define("rental", () -> {
            undo("machine");
            undo("deposit");
            undo("disk");
            durable.withdrawCompensation("deposit");
            return durable.continueAsNew(repeatable("next").on(NOWHERE));
        });
        submitParent("id", () -> {
            undo("account");
            return durable.step("rental", repeatable("rental")).join();
        });
        Await.until(() -> database.count("$waits WHERE kind = 'continued'") == 1);

        assertTrue(durable.cancel("id"));
        assertEquals(List.of("undo disk", "undo machine", "undo account"), undone());
    }

    @Test
    void aCompensationThatIsStoredAgainRunsOnceAndInItsPlace() throws Exception {
        start();
        CountDownLatch isHalfway = new CountDownLatch(1);
        scripts.define("next", () -> {
            durable.compensate("machine", once("undo new machine"));
            isHalfway.countDown();
            return new CompletableFuture<String>().get();
        });
        submitParent("id", () -> {
            undo("machine");
            undo("disk");
            return durable.continueAsNew(repeatable("next"));
        });
        isHalfway.await();

        assertTrue(durable.cancel("id"));
        assertEquals(List.of("undo disk", "undo new machine"), undone());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void compensationsLapseWhenTheNextRunGoesOnWithoutThem(boolean fails) throws Exception {
        start();
        scripts.define("next", () -> fails ? "".substring(1) : signal("go"));
        submitParent("id", () -> {
            undo("charge");
            return durable.continueAsNew(repeatable("next"));
        });
        if (fails) {
            awaitState("id", CallState.FAILED);
        } else {
            awaitRest("id", "'go'");
        }

        assertTrue(durable.cancel("id"));
        assertEquals(List.of(), undone());
    }

    @Test
    void optionsStayUnlessTheNextCallSetsThem() throws Exception {
        start();
        scripts.define("first", () -> signal("first") + durable.continueAsNew(repeatable("second")));
        scripts.define(
                "second",
                () -> signal("second")
                        + durable.continueAsNew(repeatable("third")
                                .maxPerNode(9)
                                .priority(0)
                                .named("ben")
                                .timeLimit(ofDays(1))));
        scripts.define(
                "third",
                () -> signal("third")
                        + durable.continueAsNew(repeatable("fourth").on(NOWHERE)));
        durable.submit(
                "id",
                repeatable("first")
                        .on(Placement.ANY.tolerating("spot"))
                        .maxPerNode(7)
                        .priority(3)
                        .named("ann")
                        .within(ofDays(2))
                        .timeLimit(ofDays(3))
                        .retrying(RetryPolicy.upTo(4)));
        String stored = "SELECT priority || placement || options FROM $calls";
        List<String> submitted = database.sql(stored);

        durable.signal("id", "first", "");
        awaitRest("id", "'second'");
        assertEquals(submitted, database.sql(stored));

        durable.signal("id", "second", "");
        awaitRest("id", "'third'");
        assertHas(describe("id").options(), "named ben", "spot", "9", "within PT24H", "4 attempts");
        assertFalse(describe("id").options().contains("priority"));

        durable.signal("id", "third", "");
        String options = Await.value(() -> describe("id").options(), it -> it.contains("nowhere"));
        assertFalse(options.contains("spot"), options);
        assertHas(options, "named ben", "9");
    }
}
