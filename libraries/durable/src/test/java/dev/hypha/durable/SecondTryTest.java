package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.TaskContext;
import dev.hypha.durable.internal.data.Names;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A parent runs a failed saga again under a new name.
@Timeout(180)
class SecondTryTest extends WithWorkers {
    private static final String WAIT = "awaits the compensations of a failed step, to begin 'second'";

    private void submitTenant(boolean hasCheckpoint) {
        scripts.define("try", () -> {
            if (scripts.starts("detach") > 0) {
                return "second done";
            }
            Durable.current().compensate("drop", once("drop"));
            Durable.current().compensate("detach", once("detach"));
            throw new IllegalStateException("no capacity");
        });
        submitParent("tenant", () -> {
            Durable own = Durable.current();
            if (TaskContext.current().restored(Scripts.Position.class).isEmpty()) {
                var _ = own.step("first", repeatable("try")).outcome();
                own.step("alert", ScriptsCalls.fill(1)).join();
            }
            if (hasCheckpoint) {
                TaskContext.current().checkpoint(new Scripts.Position(1));
            }
            return own.step("second", repeatable("try")).join();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itWaitsUntilTheFirstIsUndoneButOtherStepsDoNot(boolean hasCheckpoint) throws Exception {
        start();
        durable.operator().pause("test.once");
        submitTenant(hasCheckpoint);
        awaitRest("tenant", WAIT);
        runtime.close();
        database.sql("UPDATE $queue SET due = 0 WHERE waiting IS NOT NULL");
        int runs = scripts.starts("tenant");
        start();
        awaitStarts("tenant", runs + 1);
        awaitRest("tenant", WAIT);
        durable.operator().resume("test.once");

        assertEquals("second done", join("tenant"));
        assertEquals(
                List.of("try", "detach", "drop", "try"),
                scripts.starts().stream().filter(each -> !each.equals("tenant")).toList());
    }

    /// The first step fails, and its compensation cannot run.
    private void submitTwo(String secondCompensation) {
        start();
        durable.operator().pause("test.once");
        scripts.define("a", () -> {
            Durable.current().compensate("undo", once("drop a"));
            throw new IllegalStateException("no capacity");
        });
        scripts.define("b", () -> {
            Durable.current().compensate("undo", once(secondCompensation));
            return Durable.current().step("second", repeatable("create")).join();
        });
        submitParent("both", () -> {
            var _ = Durable.current().step("a", repeatable("a")).outcome();
            return Durable.current().step("b", repeatable("b")).join();
        });
    }

    @Test
    void theNextItemOfABatchOnlyGetsAWarning() throws Exception {
        try (Warnings log = new Warnings()) {
            submitTwo("drop b");
            assertEquals("create done", join("both"));
            assertHas(log.text(), "HYP-DUR-036", "with other arguments");
        }
    }

    @Test
    void aStepWithTheSameCompensationWaits() throws Exception {
        submitTwo("drop a");
        awaitStarts("b", 1);
        awaitRest(Names.stepId(1, "b"), WAIT);
        durable.operator().resume("test.once");
        assertEquals("create done", join("both"));
        List<String> workflows = List.of("both", "a", "b"); // these start again whenever they were unloaded
        assertEquals(
                List.of("drop a", "create"),
                scripts.starts().stream().filter(it -> !workflows.contains(it)).toList());
    }

    @Test
    void aDeadLetterDoesNotStopIt() throws Exception {
        start();
        CountDownLatch gate = new CountDownLatch(1);
        scripts.define("detach", () -> {
            gate.await();
            throw new IllegalStateException("busy");
        });
        try (Warnings log = new Warnings()) {
            submitTenant(false);
            awaitRest("tenant", WAIT);
            gate.countDown();
            assertEquals("second done", join("tenant"));
            assertHas(log.text(), "HYP-DUR-036");
        }
    }
}
