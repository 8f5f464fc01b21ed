package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.NeedResources;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The order of starts among calls that declare their needs, on a node with four slots .
class CallQueueTest extends IgnoredEffects<Integer> {
    private static final int SLOTS = 4;
    private static final Map<String, Long> TOTALS = Map.of(
            "db", 4L, "gpu", 1L, "bytes", 1_000_000L, NeedResources.PROCESS_MEMORY, 2L, NeedResources.PROCESSORS, 2L);

    private final Map<Object, FunctionProfile> functions = new HashMap<>();
    private final List<Caller> callers = List.of(
            new Caller("a", Caller.Kind.PEER, 1),
            new Caller("b", Caller.Kind.OWN, 2),
            new Caller("c", Caller.Kind.OLDER_PEER, 3));
    private final List<Ticket<Integer>> tickets = new ArrayList<>();
    private final List<Integer> running = new ArrayList<>();
    private final Deque<Integer> asked = new ArrayDeque<>();
    private final Set<Integer> notReady = new HashSet<>();
    private long checks;
    private int offers;
    private long now;
    private final CallQueue<Integer> queue = new CallQueue<>(
            new CallQueue.Capacity(SLOTS, 1_000_000, 2, TOTALS), this, new SimulatedWorker(2), this::isReady);

    private boolean isReady(Integer call) {
        checks++;
        return !notReady.contains(call);
    }

    @Override
    public void start(Integer call) {
        running.add(call);
    }

    @Override
    public void ask(Integer call) {
        asked.add(call);
    }

    @Override
    public void offerRoom(Object caller, Map<String, Long> resources) {
        offers++;
    }

    private int arrive(int caller, int priority, Needs needs) {
        int call = tickets.size();
        tickets.add(Tickets.ofRoot(
                call,
                functions.computeIfAbsent(needs.processClass(), _ -> new FunctionProfile("work", true, false)),
                callers.get(caller),
                priority,
                call,
                needs));
        assertTrue(queue.enter(tickets.getLast(), false, now));
        advance();
        return call;
    }

    private int arrive(int caller, Map<String, Long> resources) {
        return arrive(caller, 0, Needs.of(resources));
    }

    private void advance() {
        for (queue.advance(now); !asked.isEmpty(); queue.advance(now)) {
            queue.consented(tickets.get(asked.remove()), now);
        }
    }

    private void end(Integer call) {
        if (running.removeIf(call::equals)) {
            queue.slots.giveBack();
        }
        queue.leave(tickets.get(call), now);
        advance();
    }

    private void tick() {
        now += TimeUnit.MILLISECONDS.toNanos(20);
        queue.tick(_ -> Activity.WAITS, true, now);
        advance();
    }

    @Test
    void aCallOvertakesOnlyThoseThatItDoesNotDelay() {
        Stream.of(Map.of("db", 3L), Map.of("db", 2L), Map.of("db", 1L), Map.of("gpu", 1L))
                .forEach(each -> arrive(0, each));
        assertEquals(List.of(0, 3), running);
    }

    @Test
    void theSmallCallsOfAnotherCallerDoNotStarveALargeOne() {
        Deque<Integer> small = new ArrayDeque<>(List.of(arrive(1, Map.of("db", 2L)), arrive(1, Map.of("db", 2L))));
        int large = arrive(0, Map.of("db", 4L));
        for (int i = 0; i < 2; i++) {
            small.add(arrive(1, Map.of("db", 2L)));
            end(arrive(0, Map.of()));
            end(small.remove());
        }
        assertEquals(List.of(large), running);
    }

    @ParameterizedTest
    @CsvSource({"8, 100, false, 12", "100, 8, false, 12", "100, 8, true, 8"})
    void theLimitOfAFunctionChangesNoRejection(int slots, long gpus, boolean rejecting, int accepted) {
        var small = new CallQueue<Integer>(
                new CallQueue.Capacity(slots, 4, 2, Map.of("gpu", gpus)), this, new SimulatedWorker(2), _ -> true);
        FunctionProfile function = new FunctionProfile("work", false, false);
        int calls = 0;
        while (small.enter(
                Tickets.ofRoot(calls, function, callers.getFirst(), 0, calls, Needs.of(Map.of("gpu", 1L))),
                rejecting,
                now)) {
            calls++;
        }
        assertEquals(2, running.size());
        assertEquals(accepted, calls);
    }

    @Test
    void aCallThatIsNotReadyHoldsNothing() {
        notReady.add(0);
        arrive(0, Map.of("gpu", 1L));
        int other = arrive(1, Map.of("gpu", 1L));
        assertEquals(List.of(other), running);
        end(other);
        assertEquals(Optional.of(Obstacle.NOT_READY), queue.obstacleOf(tickets.getFirst()));
        notReady.clear();
        advance();
        assertEquals(List.of(0), running);
    }

    @ParameterizedTest
    @MethodSource("dev.hypha.core.internal.scheduling.QueueLawsTest#seeds")
    void nothingIsGrantedTwiceAndNoCallWaitsWhileAllItsConditionsHold(int seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 400; step++) {
            switch (random.nextInt(6)) {
                case 0, 1 -> {
                    Map<String, Long> needs =
                            new HashMap<>(Map.of("db", random.nextLong(-3, 5), "gpu", random.nextLong(-2, 2)));
                    needs.values().removeIf(amount -> amount < 1);
                    arrive(random.nextInt(3), random.nextInt(3), Needs.of(needs));
                }
                case 2, 3 ->
                    running.stream().skip(random.nextInt(2)).findFirst().ifPresent(this::end);
                case 4 ->
                    queue.waitingCalls().stream()
                            .skip(random.nextInt(20))
                            .findFirst()
                            .ifPresent(this::end);
                default -> tick();
            }
            assertTrue(running.size() <= SLOTS && free("db") >= 0 && free("gpu") >= 0);
            assertEquals(running.size(), queue.slots.taken());
            for (int each : queue.waitingCalls()) {
                assertTrue(
                        running.size() == SLOTS
                                || queue.waitingCalls().stream()
                                        .anyMatch(other -> lacksResources(other) && mayBeBefore(other, each)),
                        "call " + each);
            }
        }
        while (!running.isEmpty()) {
            end(running.getFirst());
        }
        assertEquals(0, queue.waiting() + queue.resources.inUse());
    }

    private long free(String resource) {
        return TOTALS.get(resource)
                - running.stream()
                        .mapToLong(each -> tickets.get(each).needs.resources().getOrDefault(resource, 0L))
                        .sum();
    }

    private boolean lacksResources(int call) {
        return tickets.get(call).needs.resources().entrySet().stream()
                .anyMatch(each -> each.getValue() > free(each.getKey()));
    }

    private boolean mayBeBefore(int other, int call) {
        return tickets.get(call).needs.reserves() && tickets.get(other).priority >= tickets.get(call).priority;
    }

    @Test
    @Tag("large")
    void aDecisionCostsTheSameAtAnyLength() {
        int calls = 100_000;
        for (int i = 0; i < calls; i++) {
            arrive(0, i, Needs.of(i % 2 == 0 ? Map.of("gpu", 1L) : Map.of("bytes", (long) i, "db", 2L)));
        }
        int ended = 0;
        for (; !running.isEmpty(); ended++) {
            end(running.getFirst());
        }
        assertEquals(calls, ended);
        assertTrue(checks < 20L * calls, checks + " checks");
    }

    @Test
    void callsThatAllRequireSomethingElseLeaveABoundedNumberOfOffers() {
        int calls = 20_000;
        for (long bytes = 1; bytes <= calls; bytes++) {
            arrive(0, Map.of("bytes", bytes));
        }
        while (!running.isEmpty()) {
            end(running.getFirst());
        }
        while (!queue.isIdle()) {
            tick();
        }
        assertTrue(offers > 0 && offers < calls / 2, offers + " offers");
    }

    @ParameterizedTest
    @CsvSource({"10, 501", "1000, 40", "30000, 3"})
    void aClassKeepsTheMemoryOfItsChildProcessForATurn(long millisEach, int callsOfTurn) {
        for (int i = 0; i < 2_000; i++) {
            arrive(1, 0, new Needs(true, Map.of(NeedResources.PROCESS_MEMORY, 2L), false, i % 2));
        }
        int calls = 0;
        for (; running.getFirst() % 2 == 0; calls++) {
            now += TimeUnit.MILLISECONDS.toNanos(millisEach);
            end(running.getFirst());
        }
        assertEquals(callsOfTurn, calls);
    }

    /// Two of them fit, each with one call at a time. The class of a call is its number modulo 3.
    private void threeClassesArrive() {
        for (int i = 0; i < 60; i++) {
            var resources = Map.of(NeedResources.PROCESS_MEMORY, 1L, NeedResources.limitOf("f" + (i % 3)), 1L);
            arrive(1, 0, new Needs(true, resources, false, i % 3));
        }
        assertEquals(List.of(0, 1), running);
    }

    @Test
    void turnsLastIfCallsFreeTheirMemoryInAnotherOrderThanTheyEnd() {
        threeClassesArrive();
        queue.functionEnded(tickets.get(0), now);
        queue.functionEnded(tickets.get(1), now);
        end(1);
        end(0);
        assertEquals(List.of(4, 3), running);
    }

    @Test
    void aClassThatHasLostItsChildHasLostItsTurn() {
        threeClassesArrive();
        notReady.add(3);
        end(0);
        notReady.clear();
        assertEquals(List.of(1, 2), running);
        end(1);
        end(2);
        assertEquals(List.of(4, 5), running);
    }
}
