package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.durable.Scripts.Position;
import dev.hypha.testkit.internal.ChildJvm;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What only a failed attempt has done never blocks. What the current attempt has done or repeated does.
@Timeout(180)
class FailedAttemptsTest extends WithWorkers {
    private void submitRetrying(Callable<String> code) {
        scripts.define("id", code);
        var _ = durable.submit("id", repeatable("id").retrying(RetryPolicy.upTo(2)));
    }

    private void release(Callable<String> code) throws Exception {
        runtime.close();
        scripts.define("id", code);
        database.sql("UPDATE $queue SET due = 0 WHERE waiting IS NOT NULL");
        start();
    }

    private static int take(String wait) throws InterruptedException {
        return Durable.current().receive(wait, "book", Integer.class, FOR_EVER).orElseThrow();
    }

    private static void failFirstAttempt() {
        if (TaskContext.current().attempt() == 1) {
            throw new IllegalStateException("once");
        }
    }

    private static String account(String wait, int failingTurn) throws InterruptedException {
        int sum = 0;
        for (int i = 0; i < 2; i++) {
            if (i == failingTurn) {
                failFirstAttempt();
            }
            sum += take(wait + i);
            Durable.current().publish("sum", sum);
        }
        return "" + sum;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRetryDoesNotExcuseTheMessagesOfTheCurrentAttempt(int failingTurn) throws Exception {
        start();
        submitRetrying(() -> account("booking ", failingTurn));
        durable.send("id", "book", "a", 300);
        awaitRest("id", "'booking 1'");

        release(() -> account("entry ", failingTurn));
        awaitReason("id", "goes on without the message 'a' of 'book'");
        assertEquals(Optional.of(300), durable.query("id", "sum", Integer.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAttemptFromACheckpointMayLeaveOutAMarkerUnlessReplaysAreStrict(boolean isStrict) throws Exception {
        settings = given -> isStrict ? given.strictReplay() : given;
        start();
        failAlways("fast");
        submitRetrying(() -> {
            TaskContext context = TaskContext.current();
            if (context.restored(Position.class).isEmpty()) {
                step("prepare");
                context.checkpoint(new Position(1));
            }
            return step(context.attempt() == 1 && Durable.current().patched("fast") ? "fast" : "fallback");
        });
        if (isStrict) {
            awaitReason("id", "Deploy code that has the marker");
        } else {
            assertEquals("fallback done", join("id"));
        }
    }

    private static String alerting(boolean asksFirst, AtomicBoolean isBroken) throws InterruptedException {
        step("reserve");
        if (asksFirst) {
            var _ = Durable.current().patched("alert");
        }
        if (isBroken.getAndSet(false) && Durable.current().patched("alert")) {
            step("alert");
            throw new IllegalStateException("broken");
        }
        return step("ship");
    }

    /// The history is that of a rollback, after which both branches would run.
    @Test
    void aRetryFromTheTopMustAskForTheMarkerOfTheFailedBranch() throws Exception {
        settings = DurableOptions::strictReplay; // UnchangedCodeTest has the warning
        start();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        submitRetrying(() -> alerting(false, isBroken));
        awaitReason("id", "the new branch of the marker 'alert'");

        release(() -> alerting(true, isBroken));
        assertEquals("ship done", join("id"));
    }

    private static String payments(boolean isEdited) throws InterruptedException {
        for (int i = TaskContext.current()
                                .restored(Position.class)
                                .map(Position::done)
                                .orElse(0)
                        % 100;
                i < 3;
                i++) {
            if (i == 2) {
                signal("go");
            }
            step((isEdited && Durable.current().patched("v2") ? "new pay " : "pay ") + i);
            TaskContext.current().checkpoint(new Position(i + (isEdited ? 101 : 1)));
        }
        return step("end");
    }

    @Test
    void otherCheckpointsDoNotMoveAMarkerInASecondRetry() throws Exception {
        start();
        failAlways("end");
        var _ = submitParent("id", () -> payments(false));
        awaitRest("id", "'go'");
        release(() -> payments(true));
        durable.signal("id", "go", "");
        for (int i = 0; i < 2; i++) {
            awaitState("id", CallState.FAILED);
            durable.operator().retry("id");
        }
        awaitState("id", CallState.FAILED);
        assertEquals(
                List.of("pay 0", "pay 1", "new pay 2"),
                scripts.starts().stream().filter(each -> each.contains("pay")).toList());
    }

    private static void handleFailure(String by) throws InterruptedException {
        Durable own = Durable.current();
        if (by.equals("request")) {
            var _ = own.submit("note", repeatable("note"));
        } else if (by.equals("message")) {
            var _ = take("drain");
        } else {
            step("alert");
            if (by.equals("steps") || own.patched("ticket")) {
                step("ticket");
            }
        }
    }

    private static String order(String handling, AtomicBoolean isBroken) throws InterruptedException {
        int amount = take("first");
        if (isBroken.getAndSet(false)) {
            handleFailure(handling);
            throw new IllegalStateException("broken");
        }
        if (handling.equals("marker")) {
            step("ship");
        }
        return Durable.current().continueAsNew(repeatable("state " + amount));
    }

    @ParameterizedTest
    @CsvSource({
        "request, false", "steps, false", "message, false", "marker, false",
        "request, true", "steps, true", "message, true", "marker, true"
    })
    void aFailedBranchDoesNotBlockUnchangedCode(String handling, boolean byOperator) throws Exception {
        start();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        scripts.define("id", () -> order(handling, isBroken));
        var _ = durable.submit("id", repeatable("id").retrying(RetryPolicy.upTo(byOperator ? 1 : 2)));
        durable.send("id", "book", "a", 1);
        durable.send("id", "book", "b", 2);
        if (byOperator) {
            awaitState("id", CallState.FAILED);
            durable.operator().retry("id");
        }
        assertEquals("state 1 done", join("id"));
    }

    /// Retries the call, and runs none.
    static final class Released {
        private Released() {}

        public static void main(String[] keys) throws InterruptedException {
            ReleasedJvm.work(
                    Stream.concat(Stream.of(keys), Stream.of("durable.concurrency=0"))
                            .toArray(String[]::new),
                    new Scripts(),
                    durable -> List.of("request", "steps", "message").forEach(durable.operator()::retry));
        }
    }

    @Test
    @Tag("process")
    void aRetryByTheFifthReleaseBeginsAnAttemptToo() throws Exception {
        start();
        List<String> ids = List.of("request", "steps", "message");
        for (String id : ids) {
            AtomicBoolean isBroken = new AtomicBoolean(true);
            var _ = submitParent(id, () -> order(id, isBroken));
            durable.send(id, "book", "a", 1);
            durable.send(id, "book", "b", 2);
            awaitState(id, CallState.FAILED);
        }
        try (ChildJvm released = ReleasedJvm.start("21c5e9d", Released.class, database)) {
            for (String id : ids) {
                assertEquals("state 1 done", join(id));
            }
            released.terminateAndWait();
        }
    }

    /// Fails once after two steps, and then waits.
    static final class ReleasedWorker {
        private ReleasedWorker() {}

        public static void main(String[] keys) throws InterruptedException {
            Scripts scripts = new Scripts();
            AtomicBoolean isBroken = new AtomicBoolean(true);
            scripts.define("id", () -> order(isBroken));
            ReleasedJvm.work(keys, scripts, _ -> {});
        }

        static String order(AtomicBoolean isBroken) throws InterruptedException {
            Durable own = Durable.current();
            if (isBroken.getAndSet(false)) {
                own.step("alert", repeatable("alert")).join();
                own.step("ticket", repeatable("ticket")).join();
                throw new IllegalStateException("broken");
            }
            own.step("ship", repeatable("ship")).join();
            return own.continueAsNew(
                    repeatable(own.await("go", String.class, ofDays(9)).orElseThrow()));
        }
    }

    @Test
    @Tag("process")
    void whatTheFifthReleaseHasRetriedAndRunGoesOn() throws Exception {
        try (ChildJvm released = ReleasedJvm.start("21c5e9d", ReleasedWorker.class, database)) {
            start(0, _ -> {});
            var _ = durable.submit("id", repeatable("id"));
            awaitState("id", CallState.FAILED);
            durable.operator().retry("id");
            awaitReason("id", "'go'");
            released.terminateAndWait();
        }
        database.sql("DELETE FROM $waits WHERE kind = 'attempt'"); // as that release would have retried it
        release(() -> ReleasedWorker.order(new AtomicBoolean()));
        durable.signal("id", "go", "next");
        assertEquals("next done", join("id"));
    }

    @Test
    void aSkippedRequestIsNamedByTheEntryBeforeIt() throws Exception {
        start();
        submitParent("id", () -> {
            step("bill");
            handleFailure("request");
            return signal("go");
        });
        awaitRest("id", "'go'");
        release(() -> Durable.current().continueAsNew(repeatable(step("bill"))));
        awaitReason("id", "before a request (such as submit, send or cancel) after the step 'bill'");
    }
}
