package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.NeedResources;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node with two processors, in virtual time. The first letter of a call's name is its caller.
class ProcessorTurnsTest extends IgnoredEffects<String> {
    private final CallQueue<String> queue = new CallQueue<>(
            new CallQueue.Capacity(10_000, 10_000, 2, Map.of()), this, new SimulatedWorker(2), _ -> true);
    private final Map<Character, Caller> callers = new HashMap<>();
    private final Map<String, Ticket<String>> tickets = new HashMap<>();
    private final List<String> running = new ArrayList<>();
    private final List<String> reported = new ArrayList<>();
    private final List<Object> offers = new ArrayList<>();
    private final Queue<String> asked = new ArrayDeque<>();
    private Function<String, Activity> activities = _ -> Activity.COMPUTES;
    private long now = -MILLISECONDS.toNanos(5_000);
    private final FunctionProfile render = taking(500, 0);

    @BeforeEach
    void leaveOutTheLimitsOfFunctions() {
        queue.limits.slowStart(false);
    }

    @Override
    public void start(String call) {
        running.add(call);
        tickets.get(call).begins(now);
    }

    @Override
    public void reportQueued(String call, boolean isFull) {
        reported.add(call);
    }

    @Override
    public void ask(String call) {
        if (!call.startsWith("x")) { // this caller hangs
            asked.add(call);
        }
    }

    @Override
    public void offerProcessor(Object caller) {
        offers.add(caller);
    }

    private FunctionProfile taking(long millis, long afterWait) {
        FunctionProfile function = new FunctionProfile("work", false, false);
        function.expectComputing();
        for (int i = 0; i < 3; i++) {
            function.ended(MILLISECONDS.toNanos(millis), MILLISECONDS.toNanos(afterWait), now, now);
        }
        return function;
    }

    private Ticket<String> ticket(String call, FunctionProfile function, int priority, int declared) {
        tickets.put(
                call,
                Tickets.ofRoot(
                        call,
                        function,
                        callers.computeIfAbsent(call.charAt(0), id -> new Caller(id, Caller.Kind.PEER, id)),
                        priority,
                        tickets.size(),
                        declared == 0 ? Needs.SLOT : Needs.of(Map.of(NeedResources.PROCESSORS, (long) declared))));
        return tickets.get(call);
    }

    private void arrive(Ticket<String> ticket) {
        queue.enter(ticket, false, now);
        advance();
    }

    private void arrive(String caller, int calls, FunctionProfile function) {
        for (int i = 1; i <= calls; i++) {
            arrive(ticket(caller + i, function, 0, 0));
        }
    }

    private void advance() {
        for (queue.advance(now); !asked.isEmpty(); queue.advance(now)) {
            queue.consented(tickets.get(asked.remove()), now);
        }
    }

    private void pass(long millis) {
        for (long i = 0; i < millis; i += 20) {
            now += MILLISECONDS.toNanos(20);
            queue.tick(activities, true, now);
            advance();
        }
    }

    private String endOldest() {
        String call = running.removeFirst();
        queue.leave(tickets.get(call), now);
        advance();
        return call;
    }

    /// The callers `b`, `c` and `d` are workers that send the nested calls of one program.
    @Test
    void programsTakeTurnsHoweverManyNodesSendTheirCalls() {
        arrive("a", 20, render);
        for (char worker : "bcd".toCharArray()) {
            Caller caller = new Caller(worker, Caller.Kind.PEER, worker);
            for (int i = 1; i <= 6; i++) {
                String call = "" + worker + i;
                tickets.put(call, new Ticket<>(call, render, caller, new TreePlace(7, 1), 0, i, Needs.SLOT));
                arrive(tickets.get(call));
            }
        }
        assertEquals(
                "a1 a2 a3 b1 a4 c1 a5 d1 a6 b2 a7 c2",
                Stream.generate(this::endOldest).limit(12).collect(Collectors.joining(" ")));
    }

    /// The answer to a question would queue behind the batch, while the processors are idle.
    @Test
    void theFirstOfALargeBatchOfQuickCallsKeepTheirConsents() {
        aLargeBatchOfAQuickFunctionArrives();
        endOneCallEvery20Millis(10);
        assertEquals(Ticket.Consent.GIVEN, tickets.get("a250").consent);
        assertTrue(tickets.get("a300").consent.isReturned());
        endOneCallEvery20Millis(5);
        assertTrue(tickets.get("a250").consent.isReturned());
    }

    /// A batch that is run again skips its first inputs. The others would be lost with the node.
    @Test
    void aQuickFunctionThatMeetsLongInputsReturnsTheConsentsOfAllThatWait() {
        aLargeBatchOfAQuickFunctionArrives();
        pass(120);
        assertEquals(1_000 - running.size(), reported.size());
    }

    private void aLargeBatchOfAQuickFunctionArrives() {
        FunctionProfile quick = taking(1, 0);
        quick.quick.needTurns = false;
        for (int i = 1; i <= 1_000; i++) {
            arrive(ticket("a" + i, quick, 0, 1));
        }
    }

    private void endOneCallEvery20Millis(int calls) {
        for (int i = 0; i < calls; i++) {
            pass(20);
            endOldest();
        }
    }

    @Test
    void callsThatUsuallyWaitAtOnceGetCarriersOnlyWhenTheyCompute() {
        activities = _ -> Activity.WAITS;
        for (int i = 1; i <= 30; i++) {
            arrive(ticket("a" + i, render, 0, 1));
            assertTrue(i > 1 || queue.processors.computingOnCarriers() == 1);
            pass(20);
            endOldest();
        }
        arrive(ticket("a31", render, 0, 1));
        assertEquals(0, queue.processors.computingOnCarriers());
        activities = _ -> Activity.COMPUTES;
        pass(20);
        assertEquals(1, queue.processors.computingOnCarriers());
    }

    @Test
    void priorityComesFirstAndThenCallersTakeTurns() {
        arrive("a", 6, render);
        arrive("b", 2, render);
        arrive(ticket("c1", render, 1, 0));
        assertEquals(MILLISECONDS.toNanos(7 * 500), queue.waitingWork(now, _ -> 0));
        assertEquals(MILLISECONDS.toNanos(107 * 500), queue.waitingWork(now, _ -> 100));
        List<String> order = new ArrayList<>();
        while (!running.isEmpty()) {
            assertEquals(order.size() < 8 ? List.of() : List.of('a', 'b', 'c'), offers);
            pass(260);
            order.add(endOldest());
        }
        assertEquals(List.of("a1", "a2", "c1", "a3", "b1", "a4", "b2", "a5", "a6"), order);
        pass(200);
        assertTrue(queue.isIdle());
    }

    @Test
    void shortCallsAndTheFirstOfAnUnknownFunctionPassLongOnes() {
        FunctionProfile unknown = new FunctionProfile("work", false, false);
        unknown.expectComputing();
        arrive("a", 5, render);
        arrive("b", 5, taking(2, 0));
        arrive("c", 5, unknown);
        arrive("d", 5, taking(500, 0));
        assertEquals(List.of("a1", "a2", "b1", "b2", "c1"), running);
    }

    @Test
    void badInputsOfAQuickFunctionDoNotHoldItsOtherCalls() {
        arrive("a", 50, taking(1, 0));
        pass(300);
        assertEquals(List.of("a1", "a2", "a3"), running);
    }

    @Test
    void aFunctionThatHasBecomeLightIsNotLimited() {
        arrive("a", 16, render);
        while (!running.isEmpty()) {
            assertTrue(render.computes());
            endOldest();
        }
        assertFalse(render.computes());
    }

    @Test
    void samplesFindCallsOfAMillisecondButNotEmptyOrSleepingOnes() {
        assertTrue(isLimitedAfterSamples(40, 2));
        assertFalse(isLimitedAfterSamples(4_000, 2));
        assertFalse(isLimitedAfterSamples(40, 500));
    }

    private boolean isLimitedAfterSamples(int callsPerSample, int begun) {
        FunctionProfile function = new FunctionProfile("work", false, false);
        for (int sample = 0; sample < 100; sample++) {
            for (int i = 0; i < callsPerSample; i++) {
                function.countCall();
            }
            function.sampled(sample, (long) (queue.processors.speed(2) * MILLISECONDS.toNanos(20) * 2), 2, begun);
        }
        return function.computes();
    }

    @Test
    void callsThatWaitBeforeTheyComputeStartAtTheRateOfTheProcessors() {
        activities = _ -> Activity.WAITS;
        arrive("a", 100, taking(100, 100));
        pass(980);
        assertEquals(20, running.size());
    }

    @Test
    void callsThatPauseAllGetToRun() {
        activities = _ -> Activity.COMPUTES_WITH_PAUSES;
        arrive("a", 100, render);
        pass(1_000);
        assertEquals(2, running.size());
        pass(20_000);
        assertEquals(100, running.size());
    }

    @Test
    void callsThatNeverEndDelayOthersButDoNotBlockThem() {
        arrive("a", 10, render);
        pass(60_000);
        assertEquals(2, running.size());
        pass(2_000);
        assertEquals(3, running.size());
    }

    @Test
    void declaredProcessorsHoldUnlessTheCallWaitsForChildren() {
        arrive("a", 1, render);
        arrive(ticket("b1", render, 0, 2));
        arrive("c", 1, render);
        assertEquals(List.of("a1"), running, "a small call does not overtake");
        endOldest();
        activities = _ -> Activity.WAITS;
        pass(120_000);
        assertEquals(List.of("b1"), running);
        activities = _ -> Activity.WAITS_FOR_CALLS;
        pass(20);
        assertEquals(List.of("b1", "c1"), running);
    }

    @Test
    void librariesAndAbandonedCallsCountButLeaveOneProcessor() {
        Ticket<String> worker = ticket("graph", new FunctionProfile("work", true, false), 0, 0);
        queue.processors.watch(worker, now, false, now);
        pass(40);
        arrive("a", 5, render);
        assertEquals(List.of("a1"), running);
        tickets.get("a1").usage().abandon();
        pass(40);
        assertEquals(List.of("a1", "a2"), running);
        assertEquals(List.of("a1"), queue.processors.abandoned());
    }

    @Test
    void aCallerThatHangsKeepsNoProcessor() {
        arrive("x", 10, render);
        endOldest();
        endOldest();
        arrive("a", 3, render);
        pass(600);
        assertEquals(List.of("a1", "a2"), running);
    }

    @Test
    void theNextCallIsAskedForEarlyAndReturnedIfItsTurnDoesNotCome() {
        arrive("a", 10, taking(40, 0));
        pass(40);
        endOldest();
        assertEquals(Ticket.Consent.GIVEN, tickets.get("a4").consent);
        assertTrue(tickets.get("a5").consent.isReturned());
        reported.clear();
        pass(200);
        assertEquals(List.of("a4"), reported);
    }

    @Test
    void callsOnPooledThreadsNeedNoCarriers() {
        FunctionProfile pooled = new FunctionProfile("work", false, true);
        pooled.expectComputing();
        arrive("a", 1, pooled);
        arrive("b", 1, render);

        assertEquals(2, queue.processors.computing());
        assertEquals(1, queue.processors.computingOnCarriers());
    }
}
