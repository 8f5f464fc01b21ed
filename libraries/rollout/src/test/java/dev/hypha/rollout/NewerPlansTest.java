package dev.hypha.rollout;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.annotations.DistributedFunction;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// An old plan gets an order after a newer one has overtaken it.
class NewerPlansTest extends LocalDriver {
    private static final String CALL =
            "type: call, function: dev.hypha.rollout.NewerPlansTest.deploy, arguments: {to: '${version}'}";

    @DistributedFunction(idempotent = true)
    static void deploy(int to) {}

    private Rollout submit(int version, String step, String tenants) throws InterruptedException {
        return rollouts.submit(new Plan("""
                name: p
                settings: {health: none, version: %d}
                stages: [{name: s, steps: [{%s}, {type: probe, label: "${tenant}"}]}]
                tenants: [%s]
                """.formatted(version, step, tenants)));
    }

    private static String set(String keys) {
        return "type: set-configuration, target: '${folder}/${tenant}.properties', set: {" + keys + "}";
    }

    private String big() throws Exception {
        return Files.readString(folder.resolve("big.properties"));
    }

    private Rollout failedBeforeBig(String step) throws InterruptedException {
        failAt("canary");
        Rollout old = submit(2, step, "canary, {name: big, wave: 2}");
        assertEnds(RolloutState.FAILED, old);
        return old;
    }

    @Test
    void retryUndoesANewerPlanOnlyOnOrder() throws Exception {
        Rollout old = failedBeforeBig(set("v: 2"));
        Rollout newer = submit(3, set("v: 3"), "big");
        assertEnds(RolloutState.COMPLETED, newer);
        old.retry(Retry.FROM_CHECKPOINT);
        assertHas(old.await().task("big").detail(), "HYP-ROLL-004 the newer plan " + newer.id(), "version 3");
        assertEquals("v=3\n", big());
        old.overwriting().retry(Retry.FROM_CHECKPOINT);
        assertEquals(Optional.of("2"), old.await().task("big").lastGoodVersion());
        assertEquals("v=2\n", big());
    }

    @Test
    void newerPlanThatSetsOtherKeysOrWasRolledBackIsNoConflict() throws Exception {
        Rollout old = failedBeforeBig(set("v: 2, same: 1"));
        assertEnds(RolloutState.COMPLETED, submit(3, set("same: 1, colour: red"), "big"));
        Rollout undone = submit(4, set("v: 4"), "big");
        assertEnds(RolloutState.COMPLETED, undone);
        undone.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, undone);
        old.retry(Retry.FROM_CHECKPOINT);
        assertEnds(RolloutState.COMPLETED, old);
        assertEquals("same=1\ncolour=red\nv=2\n", big());
    }

    @Test
    void callWithAnOlderVersionIsAConflictToo() throws Exception {
        Rollout old = failedBeforeBig(CALL);
        Rollout newer = submit(3, CALL, "big");
        assertEnds(RolloutState.COMPLETED, newer);
        old.retry(Retry.FROM_CHECKPOINT);
        assertHas(old.await().task("big").detail(), "the newer plan " + newer.id());
    }

    @Test
    void rollbackNamesTheNewerPlanAndWithdrawsItsVersion() throws Exception {
        assertEnds(RolloutState.COMPLETED, submit(1, set("v: 1"), "big"));
        Rollout old = submit(2, set("v: 2"), "big");
        Rollout newer = submit(3, set("v: 3"), "big");
        assertEnds(RolloutState.COMPLETED, newer);
        old.rollBack();
        assertHas(assertEnds(RolloutState.ROLLBACK_FAILED, old).detail(), "the newer plan " + newer.id());
        old.overwriting().rollBack();
        assertEquals(Optional.of("1"), assertEnds(RolloutState.ROLLED_BACK, old).lastGoodVersion());
        assertEquals("v=1\n", big());
    }
}
