package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.durable.Scripts.Position;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Code that would rewrite the past of a workflow is blocked, and harmless changes are not.
@Timeout(180)
class ReplayCheckTest extends WithWorkers {
    private static int restored() {
        return TaskContext.current()
                .restored(Position.class)
                .map(Position::done)
                .orElse(0);
    }

    /// Adds up the messages of some turns, and publishes the sum.
    private static int sum(String wait, int from, int turns, int floor) throws InterruptedException {
        Durable own = Durable.current();
        int sum = 0;
        for (int i = from; i < turns; i++) {
            Message<Integer> next =
                    own.nextMessage(wait + i, "book", Integer.class, FOR_EVER).orElseThrow();
            if (sum + next.value() < floor) {
                next.refuse("the sum is " + sum);
            } else {
                sum += next.value();
                own.publish("sum", sum);
                next.reply(sum);
            }
        }
        return sum;
    }

    private static String continueWith(Object state) throws InterruptedException {
        return Durable.current().continueAsNew(repeatable("state " + state));
    }

    private int book(String key, int amount) throws InterruptedException {
        return durable.ask("id", "book", key, amount, Integer.class, FOR_EVER).orElseThrow();
    }

    /// Deploys code, and lets the workflow run with it.
    private void release(Callable<String> code) throws Exception {
        runtime.close();
        scripts.define("id", code);
        database.sql("UPDATE $queue SET due = 0 WHERE waiting IS NOT NULL");
        start();
    }

    private void assertBlocked(String... parts) {
        awaitReason("id", "is blocked: HYP-DUR-021");
        for (String each : parts) {
            awaitReason("id", each);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"continues", "ends", "renames"})
    void takenMessagesAreNotLeftBehind(String change) throws Exception {
        start();
        Callable<String> first = () -> continueWith(sum("turn ", 0, 4, 0));
        submitParent("id", first);
        for (String key : List.of("a", "b", "c")) {
            book(key, 100);
        }
        awaitRest("id", "'turn 3'");

        release(() -> switch (change) {
            case "continues" -> continueWith(sum("turn ", 0, 2, 0));
            case "ends" -> "" + sum("turn ", 0, 2, 0);
            default -> "" + sum("turn ", 0, 2, 0) + sum("entry ", 2, 4, 0);
        });
        assertBlocked("the message 'c' of 'book', which it has taken as 'turn 2'", "Durable.patched");
        assertEquals(Optional.of(300), durable.query("id", "sum", Integer.class));

        release(() -> continueWith(sum("turn ", 0, Durable.current().patched("shorter") ? 2 : 4, 0)));
        assertEquals(400, book("d", 100));
        assertEquals("state 400 done", join("id"));
    }

    private static String bills(int months, int checkpointAt) throws InterruptedException {
        int month = restored();
        for (; month < months; month++) {
            if (month == checkpointAt) {
                TaskContext.current().checkpoint(new Position(month));
            }
            step("bill " + month);
            Durable.current().sleep("month " + month, ofDays(month < 3 ? 0 : 30));
        }
        return continueWith(month);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void finishedStepsAreNotDeletedUnseen(int checkpointAt) throws Exception {
        start();
        submitParent("id", () -> bills(5, checkpointAt));
        awaitRest("id", "'month 3'");

        release(() -> bills(2, checkpointAt));
        assertBlocked("continues as new before the step 'bill 2'");

        release(() -> bills(4, checkpointAt));
        advance(ofDays(30));
        assertEquals("state 4 done", join("id"));
        assertEquals(1, scripts.starts("bill 2"));
    }

    /// Leaves the workflow at the step `mail`, which runs until the latch is opened.
    private CountDownLatch standAtMail() {
        start();
        CountDownLatch mail = new CountDownLatch(1);
        scripts.define("send", () -> {
            TaskContext.current().checkpoint(new Position(0)); // so that a drain hands it back at once
            mail.await();
            return "";
        });
        submitParent("id", () -> {
            step("bill");
            step("archive");
            Durable.current().step("mail", repeatable("send")).join();
            return continueWith("old");
        });
        awaitStarts("send", 1);
        return mail;
    }

    @Test
    void theLastStepBeforeContinuingMayBeRemoved() throws Exception {
        CountDownLatch mail = standAtMail();
        release(() -> continueWith(step("bill")));
        assertBlocked("continues as new before the step 'archive'");
        try (Warnings log = new Warnings()) {
            release(() -> continueWith(step("bill") + ", " + step("archive")));
            log.await("has come to its end without the step 'mail'");
        }
        mail.countDown();
        assertEquals("state bill done, archive done done", join("id"));
    }

    @Test
    void strictReplayBlocksBeforeTheLastStepToo() throws Exception {
        settings = DurableOptions::strictReplay;
        CountDownLatch mail = standAtMail();
        release(() -> continueWith(step("bill") + step("archive")));
        mail.countDown();
        assertBlocked("continues as new before the step 'mail'");
    }

    @Test
    void aCheckpointStandsForAllBeforeIt() throws Exception {
        start();
        submitParent("id", () -> {
            int sum = sum("turn ", 0, 1, 0);
            TaskContext.current().checkpoint(new Position(sum));
            return "" + sum("turn ", 1, 2, 0);
        });
        book("a", 100);
        awaitRest("id", "'turn 1'");
        try (Warnings log = new Warnings()) {
            release(() -> continueWith(restored() + sum("turn ", 1, 2, 0)));
            book("b", 1);
            assertEquals("state 101 done", join("id"));
            assertFalse(log.text().contains("HYP-DUR-034"), log::text);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRemovedStepOrTopicOnlyGetsAWarning(boolean isStep, boolean continues) throws Exception {
        start();
        submitParent("id", () -> (isStep ? step("mail") : sum("turn ", 0, 1, 0)) + signal("go"));
        durable.send("id", "book", "a", 1);
        awaitRest("id", "'go'");
        try (Warnings log = new Warnings()) {
            release(() -> continues ? continueWith(signal("go")) : signal("go"));
            durable.signal("id", "go", "on");
            assertEquals(continues ? "state on done" : "on", join("id"));
            assertHas(log.text(), "HYP-DUR-034", isStep ? "the step 'mail'" : "the message 'a'");
        }
    }

    @Test
    void aLaterAttemptMayUseOtherNames() throws Exception {
        start();
        scripts.define("id", () -> {
            int attempt = TaskContext.current().attempt();
            int code = durable.receive("code " + attempt, "code", Integer.class, FOR_EVER)
                    .orElseThrow();
            step("check " + attempt);
            if (code != 42) {
                throw new IllegalStateException("wrong code");
            }
            return continueWith(code);
        });
        durable.submit("id", repeatable("id").retrying(RetryPolicy.upTo(2)));
        durable.send("id", "code", "a", 41);
        durable.send("id", "code", "b", 42);
        assertEquals("state 42 done", join("id"));
    }

    @ParameterizedTest
    @CsvSource({
        "-500, refused the message 'b', accepts",
        "150, replied to the message 'a', refuses",
    })
    void anotherDecisionBlocks(int floor, String stored, String given) throws Exception {
        start();
        Callable<String> first = () -> "" + sum("turn ", 0, 3, 0);
        submitParent("id", first);
        book("a", 100);
        assertRefused(Message.REFUSED, () -> book("b", -400));
        awaitRest("id", "'turn 2'");

        release(() -> "" + sum("turn ", 0, 3, floor));
        assertBlocked(stored, "which this code " + given);
        assertEquals(Optional.of(100), durable.query("id", "sum", Integer.class));

        release(first);
        assertEquals(101, book("c", 1));
    }

    private static String replying(Object reply) throws InterruptedException {
        TaskContext.current().checkpoint(new Position(0));
        Durable.current()
                .nextMessage("order", "order", String.class, FOR_EVER)
                .orElseThrow()
                .reply(reply);
        return signal("go");
    }

    @Test
    void anotherReplyOnlyGetsAWarning() throws Exception {
        record Offer(int number, String word, boolean isCached, List<String> items) {}
        Offer first = new Offer(5, "heads", false, List.of());
        start();
        submitParent("id", () -> replying(first));
        durable.send("id", "order", "a", "tea");
        awaitRest("id", "'go'");

        try (Warnings log = new Warnings()) {
            release(() -> replying(new Offer(6, "tails", true, List.of("tea"))));
            log.await("HYP-DUR-035");
        }
        assertEquals(Optional.of(first), durable.ask("id", "order", "a", "tea", Offer.class, FOR_EVER));
        durable.signal("id", "go", "on");
        assertEquals("on", join("id"));
    }

    @Test
    void strictReplayBlocksAnotherReply() throws Exception {
        settings = DurableOptions::strictReplay;
        start();
        submitParent("id", () -> replying(List.of(5, 6)));
        durable.send("id", "order", "a", "tea");
        awaitRest("id", "'go'");

        release(() -> replying(List.of(5, 7)));
        assertBlocked("replied to the message 'a', which this code answers differently");

        release(() -> replying(List.of(6, 5)));
        durable.signal("id", "go", "on");
        assertEquals("on", join("id"));
    }

    private static String order(boolean hasCheckpoint, Callable<Boolean> isNewBank) throws Exception {
        if (hasCheckpoint) {
            TaskContext.current().checkpoint(new Position(0));
        }
        boolean newBank = isNewBank.call();
        step("reserve");
        return step(newBank ? "new bank" : "old bank") + signal("go");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackIsBlockedWhereverItMeetsTheNewBranch(boolean hasCheckpoint) throws Exception {
        start();
        submitParent("id", () -> order(hasCheckpoint, () -> Durable.current().patched("bank")));
        awaitRest("id", "'go'");

        release(() -> order(hasCheckpoint, () -> false));
        assertBlocked("the marker 'bank' and gone on to the step 'new bank', where this code has the step 'old bank'");

        release(() -> order(hasCheckpoint, () -> true));
        durable.signal("id", "go", "!");
        assertEquals("new bank done!", join("id"));
        assertEquals(0, scripts.starts("old bank"));
    }

    @Test
    void aMarkerThatWasRolledBackDoesNotRunItsBranchInThePast() throws Exception {
        start();
        submitParent("id", () -> paying("bank"));
        awaitRest("id", "'pay'");
        release(() -> signal("pay") + step("old bank") + signal("go"));
        durable.signal("id", "pay", "");
        awaitRest("id", "'go'");

        release(() -> paying("bank"));
        assertBlocked("code without the marker 'bank' has gone on to the step 'old bank'");

        release(() -> paying("bank again"));
        durable.signal("id", "go", "!");
        assertEquals("old bank done!", join("id"));
        assertEquals(0, scripts.starts("new bank"));
    }

    static String paying(String marker) throws InterruptedException {
        boolean newBank = Durable.current().patched(marker);
        return signal("pay") + step(newBank ? "new bank" : "old bank") + signal("go");
    }

    private static String plan(boolean hasFee) throws InterruptedException {
        for (int month = restored(); ; month++) {
            Durable.current().sleep("month " + month, ofDays(30));
            step("bill " + month);
            if (hasFee && Durable.current().patched("fee")) {
                step("fee " + month);
            }
            TaskContext.current().checkpoint(new Position(month + 1));
        }
    }

    /// The fifth release stores no positions of checkpoints.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMarkerIsFalseBeforeItsPlace(boolean hasPositions) throws Exception {
        start();
        failAlways("bill 3");
        submitParent("id", () -> plan(false));
        for (int month = 0; month < 4; month++) {
            awaitRest("id", "'month " + month + "'");
            if (month == 2) {
                release(() -> plan(true));
            }
            advance(ofDays(30));
        }
        awaitState("id", CallState.FAILED);
        if (!hasPositions) {
            database.sql("UPDATE $waits SET expires = NULL, value = NULL WHERE name LIKE 'checkpoint %'");
        }
        scripts.define("bill 3", () -> "");
        durable.operator().retry("id");
        awaitRest("id", "'month 4'");
        assertEquals(
                List.of("fee 2", "fee 3"),
                scripts.starts().stream().filter(each -> each.startsWith("fee")).toList());
    }

    @Test
    void aRequestThatAnAttemptAsksAnewIsNoNewCode() throws Exception {
        start();
        scripts.define("id", () -> {
            Durable own = Durable.current();
            var _ = own.submit("mail", repeatable("mail"));
            if (own.patched("refund")) {
                own.compensate("refund", repeatable("refund"));
            }
            return "" + 1 / (TaskContext.current().attempt() - 1);
        });
        try (Warnings log = new Warnings()) {
            var _ = durable.submit("id", repeatable("id").retrying(RetryPolicy.upTo(2)));
            assertEquals("1", join("id"));
            assertFalse(log.text().contains("HYP-DUR-028"), log::text);
        }
    }

    @Test
    void aMarkerThatHasMovedUpStaysTrue() throws Exception {
        start();
        submitParent("id", () -> step("reserve") + Durable.current().patched("bank") + step("charge") + signal("go"));
        awaitRest("id", "'go'");
        release(() -> Durable.current().patched("bank") + " " + step("reserve") + ", " + step("charge") + signal("go"));
        durable.signal("id", "go", "!");
        assertEquals("true reserve done, charge done!", join("id"));
    }
}
