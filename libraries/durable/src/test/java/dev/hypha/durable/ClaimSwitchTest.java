package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.worker.ClaimSwitch;
import dev.hypha.testkit.internal.Await;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a worker claims while its application starts or closes.
@Timeout(180)
class ClaimSwitchTest extends WithWorkers {
    private volatile ClaimSwitch.State state = ClaimSwitch.State.STOPPING;

    @BeforeEach
    void startWithACallOfAnother() {
        start(4, node -> node.bind(ClaimSwitch.class, new ClaimSwitch(() -> state)));
        durable.submit("other", ScriptsCalls.once("other").priority(100));
    }

    @Test
    void itClaimsOnlyWhatTheProcessWaitsForUntilItIsReady() throws Exception {
        assertEquals("ship done", submitParent("order", () -> step("ship")).join());
        assertEquals(0, scripts.starts("other"));

        state = ClaimSwitch.State.READY;

        awaitState("other", CallState.SUCCEEDED);
    }

    @Test
    void whileItStartsItAlsoClaimsWhatItHasSubmitted() {
        state = ClaimSwitch.State.STARTING;

        var _ = submitParent("seed", () -> step("first") + step("second"));

        awaitState("seed", CallState.SUCCEEDED);
        assertEquals(0, scripts.starts("other"));
    }

    @Test
    void whileItStartsItAlsoUndoesWhatItHasSubmitted() {
        state = ClaimSwitch.State.STARTING;

        var _ = submitParent("saga", () -> {
            Durable.current().compensate("first", ScriptsCalls.once("undo first"));
            Durable.current().compensate("second", ScriptsCalls.once("undo second"));
            throw new IllegalStateException("sold out");
        });

        awaitStarts("undo first", 1);
        assertEquals(0, scripts.starts("other"));
    }

    @Test
    void aWorkflowThatRunsWhenItBeginsToCloseLeavesItsNextStep() throws Exception {
        state = ClaimSwitch.State.READY;
        CountDownLatch first = hold("first");
        var _ = submitParent("order", () -> step("first") + step("second"));
        awaitStarts("first", 1);

        state = ClaimSwitch.State.STOPPING;
        first.countDown();
        Await.until(() -> database.count("$calls WHERE id LIKE '%/second'") == 1);
        passTurn();

        assertEquals(0, scripts.starts("second"));
    }

    @Test
    void itClaimsWhatItsOwnWorkflowWaitsFor() throws Exception {
        Submitted<String> order = submitParent(
                "order",
                () -> Durable.current()
                        .submit("child", ScriptsCalls.once("child"))
                        .join());

        assertEquals("child done", order.join());
        assertEquals(0, scripts.starts("other"));
    }

    @Test
    void itClaimsTheCallsThatStandBeforeAnAwaitedOneUnderItsLimit() throws Exception {
        durable.limit("one", Limit.running(1));
        Start limited = Start.NOW.limitedBy("one", "key");
        durable.submit("first", ScriptsCalls.once("first"), limited);
        durable.submit("second", ScriptsCalls.once("second"), limited);

        assertEquals(
                "third done",
                durable.submit("third", ScriptsCalls.once("third"), limited).join());
        assertEquals(0, scripts.starts("other"));
    }
}
