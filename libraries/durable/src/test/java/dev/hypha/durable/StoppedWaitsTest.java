package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.TaskContext;
import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cancel or a deadline reaches a parent in the wait where it is. [AlwaysParkedTest] repeats this outside memory.
@Timeout(180)
class StoppedWaitsTest extends WithWorkers {
    private final List<String> seen = new CopyOnWriteArrayList<>();

    private String trial(WaitKind kind) throws InterruptedException {
        Submitted<String> withdrawn = Durable.current().step("offer", once("offer"), Start.after(FOR_EVER));
        withdrawn.cancel();
        withdrawn.outcome();
        try {
            kind.await("trial");
        } catch (InterruptedException e) {
            seen.add(kind + " " + TaskContext.current().cancellation().reason().orElseThrow());
            throw e;
        }
        seen.add(kind + " goes on");
        return Durable.current().submit("charge", once("charge")).id();
    }

    private String trialAfterSlowSteps(CountDownLatch hurry) throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            Durable.current().step("step " + i, once("step"), Start.after(FOR_EVER));
            boolean unusedHurries = hurry.await(300, TimeUnit.MILLISECONDS);
        }
        return trial(WaitKind.SLEEP);
    }

    private CountDownLatch takeTheSlot() {
        CountDownLatch busy = hold("busy");
        durable.submit("busy", once("busy"));
        awaitStarts("busy", 1);
        return busy;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelInABacklogCountsWheneverTheWaitEnds(boolean endsFirst) throws Exception {
        start(1, _ -> {});
        List<WaitKind> kinds = List.of(WaitKind.values());
        kinds.forEach(kind -> submitParent(kind.name(), () -> trial(kind)));
        kinds.forEach(kind -> awaitRest(kind.name(), "trial'"));
        CountDownLatch busy = takeTheSlot();

        advance(ofDays(endsFirst ? 2 : 0));
        for (WaitKind kind : kinds) {
            assertTrue(durable.cancel(kind.name()));
            kind.answer(durable, kind.name(), "trial");
        }
        Await.until(() -> database.count("$queue WHERE state = 'running'") == 1);
        advance(ofDays(2));
        busy.countDown();

        for (WaitKind kind : kinds) {
            assertInstanceOf(Failure.Cancelled.class, failureOf(kind.name()));
        }
        assertEquals(
                kinds.stream().map(kind -> kind + " CANCELLED").sorted().toList(),
                seen.stream().sorted().toList());
        assertEquals(Optional.empty(), durable.operator().describe("charge"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelledParentWhoseNewCodeLacksTheWaitDoesNothingNew(boolean submits) throws Exception {
        start();
        submitParent("parent", () -> trial(WaitKind.SLEEP));
        awaitRest("parent", "trial'");
        scripts.define(
                "parent",
                () -> submits
                        ? Durable.current().submit("charge", once("charge")).id()
                        : "free");
        deploy();
        passTurn();

        assertTrue(durable.cancel("parent"));

        assertInstanceOf(Failure.Cancelled.class, failureOf("parent"));
        assertEquals(Optional.empty(), durable.operator().describe("charge"));
    }

    @Test
    void aCancelThatComesWhileTheParentRunsAgainWaitsUntilItIsBack() throws Exception {
        start();
        submitParent("parent", () -> trialAfterSlowSteps(new CountDownLatch(0)));
        awaitRest("parent", "trial'");
        deploy();
        CountDownLatch replay = new CountDownLatch(1);
        scripts.define("parent", () -> trialAfterSlowSteps(replay));
        seen.clear();
        int starts = scripts.starts("parent");
        advance(ofDays(2));
        awaitStarts("parent", starts + 1);

        assertTrue(durable.cancel("parent"));
        Await.until(() -> database.count("$notices") == 0);
        passTurn();
        replay.countDown();

        assertInstanceOf(Failure.Cancelled.class, failureOf("parent"));
        assertEquals(List.of("SLEEP CANCELLED"), seen);
    }

    @Test
    void aCancelThatComesWhileTheParentLeavesMemoryReachesItsWait() throws Exception {
        waitingBytes = 0;
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withCancelGrace(ofHours(1))));
        CompletableFuture<Boolean> leaving = new CompletableFuture<>();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        submitParent("parent", () -> {
            try {
                return trial(WaitKind.SLEEP);
            } finally {
                leaving.complete(true);
                cancelled.join();
            }
        });
        leaving.get();

        cancelled.complete(durable.cancel("parent"));

        assertInstanceOf(Failure.Cancelled.class, failureOf("parent"));
        assertEquals(List.of("SLEEP CANCELLED"), seen);
    }

    @Test
    void theActionOfACancellationRunsOnlyAtTheCancel() throws Exception {
        start();
        submitParent("parent", () -> {
            TaskContext.current().cancellation().onRequest(() -> seen.add("abort"));
            return step("start") + signal("end");
        });
        awaitRest("parent", "'end'");
        assertEquals(List.of(), seen);

        durable.cancel("parent");

        awaitState("parent", CallState.CANCELLED);
        assertEquals(List.of("abort"), seen);
    }

    @Test
    void aWokenParentThatSkipsItsWaitGetsItsCancel() throws Exception {
        start();
        submitParent("parent", () -> trial(WaitKind.SLEEP));
        awaitRest("parent", "trial'");
        deploy();
        var _ = hold("parent");
        int starts = scripts.starts("parent");
        advance(ofDays(2));
        awaitStarts("parent", starts + 1);

        assertTrue(durable.cancel("parent"));

        assertInstanceOf(Failure.Cancelled.class, failureOf("parent"));
    }

    @Test
    void theDeadlineOfAParkedParentAlsoLimitsItsWorkAfterTheWait() throws Exception {
        waitingBytes = 0;
        start();
        scripts.define("parent", () -> {
            seen.add(signal("go"));
            return new CompletableFuture<String>().get();
        });
        durable.submit("parent", repeatable("parent").within(ofHours(1)));
        awaitRest("parent", "'go'");
        durable.signal("parent", "go", "now");
        Await.until(() -> !seen.isEmpty());

        advance(ofHours(2));

        assertInstanceOf(Failure.TimedOut.class, failureOf("parent"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDeadlineOfAParkedParentInterruptsItsWait(boolean signalFollows) throws Exception {
        waitingBytes = 0;
        start(1, _ -> {});
        scripts.define("parent", () -> trial(WaitKind.SIGNAL));
        durable.submit("parent", repeatable("parent").within(ofHours(1)));
        awaitRest("parent", "trial'");
        CountDownLatch busy = takeTheSlot();

        advance(ofHours(2));
        durable.signal("parent", signalFollows ? "trial" : "other", "yes");
        busy.countDown();

        assertInstanceOf(Failure.TimedOut.class, failureOf("parent"));
        assertEquals(List.of("SIGNAL DEADLINE"), seen);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimeLimitEndsAtMostThatLongAfterARestart(boolean crashes) throws Exception {
        start();
        scripts.define("parent", () -> signal("never"));
        durable.submit("parent", repeatable("parent").within(ofHours(25)));
        awaitRest("parent", "'never'");
        waitingBytes = 0; // only outside memory does the limit follow the store's clock
        if (crashes) {
            crashAndRestart();
        } else {
            deploy();
        }
        Await.until(() -> database.count("$waits WHERE name = 'within'") == 1);

        advance(ofHours(26));

        assertInstanceOf(Failure.TimedOut.class, failureOf("parent"));
    }

    /// Each parent has random waits, and is cancelled in the last.
    @Test
    void randomParentsSeeWhatHappenedUntilTheirCancel() throws Exception {
        start();
        Random random = new Random(Trial.SEED);
        int rounds = 4;
        Map<String, List<WaitKind>> waits = new TreeMap<>();
        Map<String, List<Object>> expected = new TreeMap<>();
        Map<String, List<Object>> actual = new ConcurrentHashMap<>();
        for (int i = 0; i < 20; i++) {
            String id = "p" + i;
            List<WaitKind> kinds = random.ints(1L + random.nextInt(rounds), 0, WaitKind.values().length)
                    .mapToObj(List.of(WaitKind.values())::get)
                    .toList();
            waits.put(id, kinds);
            expected.put(id, new ArrayList<>());
            submitParent(id, () -> {
                List<Object> got = new ArrayList<>();
                try {
                    for (WaitKind kind : kinds) {
                        got.add(kind.await("wait " + got.size()));
                    }
                } catch (InterruptedException e) {
                    actual.put(id, got);
                    throw e;
                }
                return "not cancelled";
            });
        }
        for (int round = 0; round < rounds; round++) {
            String name = "wait " + round;
            waits.keySet().forEach(id -> awaitRest(id, name + "'"));
            List<String> cancelled = new ArrayList<>();
            for (var each : waits.entrySet()) {
                if (round == each.getValue().size() - 1) {
                    durable.cancel(each.getKey());
                    cancelled.add(each.getKey());
                } else {
                    expected.get(each.getKey()).add(each.getValue().get(round).unanswered(name));
                }
            }
            cancelled.forEach(id -> awaitState(id, CallState.CANCELLED));
            cancelled.forEach(waits::remove);
            advance(ofDays(2));
        }
        assertEquals(expected, actual);
    }
}
