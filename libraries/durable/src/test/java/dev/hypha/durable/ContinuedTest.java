package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForcedCancelOfARunThatCannotBeginUndoesAllInOrder(boolean forcesParent) throws Exception {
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

        String rental = describe("id").steps().getFirst().status().id();
        if (!forcesParent) {
            assertTrue(durable.cancel("id"));
            awaitReason(rental, "it is cancelled, and runs once more");
        }

        assertTrue(durable.operator().forceCancel(forcesParent ? "id" : rental));
        assertEquals(List.of("undo disk", "undo machine", "undo account"), undone());
    }

    /// Begins a rental whose next run stores only one of two compensations again, after it has passed a gate.
    private void rent(Callable<?> month, Callable<?> gate) {
        scripts.define("next", () -> {
            var _ = gate.call();
            durable.compensate("machine", once("undo new machine"));
            return step("use");
        });
        submitParent("id", () -> {
            undo("machine");
            undo("disk");
            var _ = month.call();
            return durable.continueAsNew(repeatable("next"));
        });
        awaitStarts("id", 1);
    }

    private void assertOnlyTheNewCompensationRuns() {
        awaitState("id", CallState.CANCELLED);
        assertEquals(List.of("undo new machine"), undone());
        assertEquals(0, scripts.starts("use"));
    }

    private void awaitDeliveredCancel() {
        Await.until(() -> database.count("$notices") == 0);
    }

    @Test
    void aCancelLetsTheQueuedRunStoreItsCompensationsAgain() {
        start();
        CompletableFuture<String> isPaused = new CompletableFuture<>();
        rent(isPaused::get, () -> "");
        durable.operator().pause("*");
        isPaused.complete("");
        Await.until(() -> database.count("$waits WHERE kind = 'continued'") == 1);

        assertTrue(durable.cancel("id"));
        durable.operator().resume("*");
        assertOnlyTheNewCompensationRuns();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelWaitsForARunThatHasNotBegunAStep(boolean crashes) throws Exception {
        start();
        CompletableFuture<String> gate = new CompletableFuture<>();
        rent(() -> "", gate::get);
        awaitStarts("next", 1);

        assertTrue(durable.cancel("id"));
        awaitDeliveredCancel();
        if (crashes) {
            crashAndRestart();
            awaitStarts("next", 2);
        }
        gate.complete("");
        assertOnlyTheNewCompensationRuns();
    }

    @Test
    void aCancelDoesNotWaitForEver() {
        configure("durable.cancel-delay", "100ms");
        start();
        rent(() -> "", new CompletableFuture<String>()::get);
        awaitStarts("next", 1);

        try (Warnings log = new Warnings()) {
            assertTrue(durable.cancel("id"));
            awaitState("id", CallState.CANCELLED);
            assertHas(log.text(), "HYP-DUR-047 the workflow 'id'", "100ms", "durable.cancel-delay");
        }
        assertEquals(List.of(), undone());
    }

    private void configure(String key, String value) {
        settings = _ -> {
            Map<String, String> keys = new HashMap<>(database.keys());
            keys.put(key, value);
            return DurableOptions.of(keys);
        };
    }

    /// The options with which a call in the office, and with retries, continues.
    private String continuedAs(UnaryOperator<Call<String>> next) {
        start(
                10,
                nodes -> nodes.node(
                        "office", node -> node.label("site", "office").resource("scanner", 1)));
        scripts.define("first", () -> durable.continueAsNew(next.apply(repeatable("second"))));
        scripts.define("second", () -> signal("go"));
        durable.submit(
                "id",
                repeatable("first")
                        .on(Placement.selecting("site=office").requiring("scanner", 1))
                        .maxPerNode(7)
                        .named("ann")
                        .retrying(RetryPolicy.upTo(4)));
        awaitRest("id", "'go'");
        return describe("id").options();
    }

    @Test
    void aNeutralOptionCountsAsSet() {
        String options = continuedAs(next -> next.on(Placement.ANY).retrying(RetryPolicy.NEVER));

        assertHas(options, "named ann", "7");
        assertFalse(options.matches(".*(office|scanner|attempts).*"), options);
    }

    @Test
    void aWorkerMayKeepOnlyTheRetries() {
        configure("durable.keep-options", "false");
        String options = continuedAs(next -> next);

        assertHas(options, "4 attempts");
        assertFalse(options.matches(".*(office|scanner|ann|7).*"), options);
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
