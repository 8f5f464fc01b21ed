package dev.hypha.durable;

import static dev.hypha.durable.DemandingCalls.huge;
import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Durable calls share the processors and the memory of their workers, and wait in the store for them.
@Timeout(120)
class SchedulingTest extends WithWorkers {
    /// Until the worker knows the function, one call begins on each carrier.
    private static final int BATCH = Runtime.getRuntime().availableProcessors() + 10;

    private final Set<String> computingNodes = ConcurrentHashMap.newKeySet();
    private volatile boolean finished;

    @AfterEach
    void finish() {
        finished = true;
    }

    private void startWorker(String name) {
        startWorker(name, true);
    }

    private void startWorker(String name, boolean slowStart) {
        start(
                50,
                builder -> builder.functions(new DemandingCatalogue())
                        .bind(Demanding.class, new Demanding(scripts))
                        .slowStart(slowStart)
                        .node(name, node -> node.resource("hypha.processors", 1).resource("hypha.memory", 100 << 20)));
    }

    private String compute() {
        computingNodes.add(TaskContext.current().node().name());
        while (!finished && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
        return "attempt " + TaskContext.current().attempt();
    }

    /// Lets the worker claim a whole batch of a function that it does not know yet, and waits until it has handed
    /// back what it could not begin.
    private void startBatch() {
        startWorker("first", false); // else it claims one by one, and may claim again after the wait below
        durable.operator().pause(DurableOperator.ALL_FUNCTIONS);
        for (int i = 0; i < BATCH; i++) {
            scripts.define("c" + i, this::compute);
            durable.submit("c" + i, once("c" + i));
        }
        durable.operator().resume(DurableOperator.ALL_FUNCTIONS);
        Await.until("the return of the calls that have not begun", () -> {
            long claimed = database.count("$queue WHERE state = 'running'");
            return claimed > 0 && claimed < BATCH && claimed == scripts.starts().size();
        });
    }

    @Test
    void aWorkerThatJoinsLateSharesABatch() throws Exception {
        startBatch();
        startWorker("late");
        Await.until("a call on the late worker", () -> computingNodes.contains("late"));
        finish();
        for (int i = 0; i < BATCH; i++) {
            assertEquals("attempt 1", join("c" + i));
        }
        assertEquals(BATCH, scripts.starts().size());
    }

    @Test
    void aKilledWorkerLosesOnlyTheCallsThatHadBegun() throws Exception {
        startBatch();
        List<String> begun = scripts.starts();
        crashAndRestart();
        finish();
        for (int i = 0; i < BATCH; i++) {
            if (begun.contains("c" + i)) {
                assertInstanceOf(Failure.Lost.class, failureOf("c" + i));
            } else {
                assertEquals("attempt 1", join("c" + i));
            }
        }
    }

    @Test
    void aFullWorkerClaimsNothingUntilAnOrdinaryCallFreesItsProcessor() throws Exception {
        startWorker("full");
        scripts.define("ordinary", this::compute);
        JoinHandle<String> ordinary = runtime.spawn(once("ordinary").processors(1));
        awaitStarts("ordinary", 1);
        durable.submit("stored", once("stored").processors(1));
        passTurn();
        assertEquals(List.of("0"), database.sql("SELECT token FROM $queue"), "it was never claimed");
        finish();
        ordinary.join();
        assertEquals("stored done", join("stored"));
    }

    @Test
    void callsThatCrashedBesideABadOneAreNotPoisonedWithIt() throws Exception {
        start();
        List<String> ids = List.of("bad", "good", "fine");
        List<CountDownLatch> gates = ids.stream().map(this::hold).toList();
        ids.forEach(id -> durable.submit(id, repeatable(id)));
        for (int run = 1; run <= 2; run++) {
            for (String id : ids) {
                awaitStarts(id, run);
            }
            crashAndRestart();
        }
        awaitStarts("bad", 3);
        crashAndRestart();
        gates.forEach(CountDownLatch::countDown);
        assertInstanceOf(Failure.Poisoned.class, failureOf("bad"));
        assertEquals("good done", join("good"));
        assertEquals("fine done", join("fine"));
    }

    @Test
    void aStepThatNeedsWhatItsParentHoldsIsReported() throws Exception {
        startWorker("small");
        scripts.define(
                "parent",
                () -> Durable.current()
                        .step("step", once("step").memory("60MB"))
                        .join());
        try (Warnings log = new Warnings()) {
            durable.submit("parent", repeatable("parent").memory("60MB"));
            log.await("HYP-PLACE-004 node small: the step test.once needs 60 MB");
        }
    }

    @Test
    void needsAreStoredWithTheCall() throws Exception {
        startWorker("small");
        durable.submit("declared", huge("declared"));
        awaitReason("declared", "small has 100 MB of memory for calls, but the call needs 900 TB of memory");

        CountDownLatch gate = hold("first");
        durable.submit("first", huge("first").memory("60MB"));
        durable.submit("second", huge("second").memory("60MB"));
        awaitStarts("first", 1);
        passTurn();
        awaitReason("second", "waits for a free slot and 60 MB of memory");
        gate.countDown();
        assertEquals("second done", join("second"));
    }

    @Test
    void callsThatWaitForEachOtherAreAllClaimed() throws Exception {
        startWorker("single");
        int calls = 30;
        CountDownLatch all = new CountDownLatch(calls);
        for (int i = 0; i < calls; i++) {
            scripts.define("c" + i, () -> {
                all.countDown();
                all.await();
                return "met";
            });
            durable.submit("c" + i, once("c" + i));
        }
        for (int i = 0; i < calls; i++) {
            assertEquals("met", join("c" + i));
        }
    }

    @Test
    void pooledCallsShareAThreadAndKnowTheirOwnSteps() throws Exception {
        startWorker("pooled");
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        for (String id : List.of("first", "second")) {
            scripts.define(id, () -> {
                threads.add(Thread.currentThread());
                return Durable.current().step("step", once("step of " + id)).join();
            });
            assertEquals(
                    "step of " + id + " done",
                    durable.submit(id, DemandingCalls.pooled(id)).join());
        }
        assertEquals(1, threads.size());
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aProgramEndsWithItsCall() throws Exception {
        startWorker("converter");
        CompletableFuture<Process> program = new CompletableFuture<>();
        scripts.define("convert", () -> {
            program.complete(TaskContext.current().start(new ProcessBuilder("sleep", "600")));
            return "exit " + program.get().waitFor();
        });
        Submitted<String> call = durable.submit("convert", once("convert"));
        Process started = program.get();
        call.cancel();
        Await.until("the end of the program", () -> !started.isAlive());
    }
}
