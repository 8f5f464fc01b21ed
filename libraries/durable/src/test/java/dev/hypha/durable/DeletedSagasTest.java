package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.core.NodeOptions;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A saga that is deleted before it is undone frees its id, while its compensations and its key go on as before.
@Timeout(180)
class DeletedSagasTest extends WithWorkers {
    private static final Start KEYED = Start.NOW.limitedBy("customer", "17");

    private void startWithKey() {
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withCancelGrace(ofHours(1))));
        durable.limit("customer", Limit.running(1));
        scripts.define("saga", () -> {
            Durable.current().compensate("release", once("release"));
            Durable.current().compensate("refund", once("refund"));
            return step("hold") + signal("paid");
        });
        scripts.define(
                "outer",
                () -> Durable.current().step("inner", repeatable("saga"), KEYED).join());
    }

    private List<String> effects() {
        return scripts.starts().stream()
                .filter(each -> !Set.of("saga", "outer").contains(each))
                .toList();
    }

    private void awaitRemoval() {
        Await.until(() -> database.count("$calls WHERE parent = 0") + database.count("$waits WHERE seq = 0") == 0);
    }

    private static void assertUnknown(Executable request) {
        assertEquals(
                DurableException.Kind.NOT_FOUND,
                assertThrows(DurableException.class, request).kind());
    }

    @ParameterizedTest
    @CsvSource({"saga, false", "saga, true", "outer, false", "outer, true"})
    void theIdIsFreeAndTheKeyWaits(String script, boolean fails) throws Exception {
        startWithKey();
        CountDownLatch refund = hold("refund");
        Start start = script.equals("saga") ? KEYED : Start.NOW;
        if (fails) {
            failAlways("hold");
        }
        Submitted<String> first = durable.submit("booking", repeatable(script), start);
        awaitStarts("hold", 1);
        if (!fails) {
            first.cancel();
        }
        first.outcome();

        durable.operator().delete("booking");
        assertEquals(Optional.empty(), durable.operator().describe("booking"));
        assertUnknown(first::retry);
        assertUnknown(() -> durable.operator().delete("booking"));
        CallQuery ended = CallQuery.ALL.in(CallState.CANCELLED, CallState.FAILED);
        assertEquals(List.of(), durable.operator().list(ended).calls());
        assertEquals(
                List.of(),
                durable.operator()
                        .list(CallQuery.ALL.startingWith("hypha:ended"))
                        .calls());

        // The same steps and compensations, under the same names.
        scripts.define("hold", () -> "held");
        Submitted<String> second = durable.submit("booking", repeatable(script), start);
        durable.submit("other", once("other"), KEYED);
        awaitReason("other", "until its compensations have run");
        awaitStarts("refund", 1);
        passTurn();
        assertEquals(List.of("hold", "refund"), effects());

        refund.countDown();
        awaitStarts("hold", 2);
        second.cancel();
        awaitStarts("release", 2);
        join("other");
        awaitRemoval();
        assertEquals(
                List.of("hold", "refund", "release", "hold", "refund", "release"),
                effects().stream().filter(each -> !each.equals("other")).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void compensationsThatWaitForAStepStillRunInTheirOrder(boolean isNested) throws Exception {
        startWithKey();
        CompletableFuture<String> bank = new CompletableFuture<>();
        scripts.define("hold", bank::join);
        scripts.define("outer", () -> {
            Durable.current().compensate("oldest", once("oldest"));
            return Durable.current().step("inner", repeatable("saga")).join();
        });
        Submitted<String> first = durable.submit("booking", repeatable(isNested ? "outer" : "saga"));
        awaitStarts("hold", 1);
        first.cancel();
        first.outcome();
        if (isNested) {
            String inner = describe("booking").steps().getFirst().status().id();
            awaitState(inner, CallState.CANCELLED);
            assertHas(assertRefused("HYP-DUR-008", () -> durable.operator().delete(inner)), "have not begun");
        }

        durable.operator().delete("booking");
        assertEquals("again done", durable.submit("booking", once("again")).join());
        bank.complete("charged");

        awaitStarts(isNested ? "oldest" : "release", 1);
        awaitRemoval();
        assertEquals(List.of("hold", "again", "refund", "release", "oldest").subList(0, isNested ? 5 : 4), effects());
        assertEquals("again done", join("booking"));
    }

    @Test
    void theKeyWaitsForADeadLetterBeyondTheRetentionAndACrash() throws Exception {
        startWithKey();
        failAlways("refund");
        durable.submit("booking", repeatable("saga"), KEYED);
        awaitRest("booking", "'paid'");
        durable.cancel("booking");
        CallStatus refund = Await.value(
                        () -> durable.operator()
                                .list(CallQuery.ALL.in(CallState.FAILED))
                                .calls(),
                        all -> !all.isEmpty())
                .getFirst();
        durable.operator().delete("booking");
        durable.submit("booking", once("again"), KEYED);
        passTurn();
        crashAndRestart();
        advance(ofDays(8));
        Await.until(() -> database.count("$calls WHERE function_name = 'test.fill'") == 0);

        String kept = describe(refund.id()).status().parent().orElseThrow();
        assertHas(describe("booking").status().reason(), "'" + kept + "' until its compensations have run");
        assertHas(describe(kept).status().reason(), refund.id() + "', which has failed");
        assertHas(assertRefused("HYP-DUR-008", () -> durable.operator().forceRetry(kept)), "is deleted");
        assertHas(assertRefused("HYP-DUR-008", () -> durable.operator().delete(kept)), "is deleted");

        durable.operator().delete(refund.id());
        assertEquals("again done", join("booking"));
        awaitRemoval();
        assertEquals(List.of("hold", "refund", "release", "again"), effects());
        assertEquals(0, database.count("$calls WHERE parent IS NOT NULL"));
    }

    @Test
    void aRetryReplacesADeletedStepWhenThatIsUndone() throws Exception {
        startWithKey();
        CountDownLatch refund = hold("refund");
        failAlways("hold");
        Submitted<String> booking = durable.submit("booking", repeatable("outer"));
        booking.outcome();
        String inner = describe("booking").steps().getFirst().status().id();

        durable.operator().delete(inner);
        assertEquals(List.of(), describe("booking").steps());
        scripts.define("hold", () -> "held");
        booking.retry();
        Await.until(() -> durable.operator().describe(inner).isPresent());
        awaitReason(inner, "until its compensations have run");
        durable.signal(inner, "paid", "!");
        refund.countDown();

        assertEquals("held!", booking.join());
        awaitRemoval();
        assertEquals(List.of("hold", "refund", "release", "hold"), effects());
    }

    @Test
    void aSagaWaitsForTheUndoingOfItsDeletedCompensation() throws Exception {
        startWithKey();
        CountDownLatch refund = hold("refund");
        failAlways("hold");
        scripts.define("outer", () -> {
            Durable.current().compensate("undo", repeatable("saga"));
            throw new IllegalStateException("sold out");
        });
        durable.submit("booking", repeatable("outer"), KEYED).outcome();
        durable.operator().delete("booking");
        durable.submit("booking", once("again"), KEYED);
        awaitStarts("refund", 1);

        durable.operator()
                .delete(durable.operator()
                        .list(CallQuery.ALL.in(CallState.FAILED))
                        .calls()
                        .getFirst()
                        .id());
        assertEquals(0, database.count("$outcomes WHERE step = 0 AND state = 'FAILED'"));
        try (DurableStore store = database.open()) {
            var _ = store.undoing().advanceWaiting();
        }
        assertHas(describe("booking").status().reason(), "until its compensations have run");
        refund.countDown();

        join("booking");
        awaitRemoval();
        assertEquals(List.of("hold", "refund", "release", "again"), effects());
    }
}
