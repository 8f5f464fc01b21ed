package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.NeedResources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Calls that wait for a child process, on a node with three processors and memory for four children.
class ChildGateTest extends IgnoredEffects<String> implements ChildGate<String> {
    private static final Map<String, Long> CHILD =
            Map.of(NeedResources.PROCESSORS, 1L, NeedResources.PROCESS_MEMORY, 1L);

    // By the name of the class, which also stands for each of its calls.
    private final Map<String, FunctionProfile> functions = new HashMap<>();
    private final Map<String, Integer> idle = new HashMap<>();
    private final Map<String, Integer> starting = new HashMap<>();

    private final List<String> running = new ArrayList<>();
    private final List<String> reported = new ArrayList<>();
    private final List<String> released = new ArrayList<>();
    private final Caller own = new Caller("own", Caller.Kind.OWN, 1);
    private final CallQueue<String> queue = new CallQueue<>(
            new CallQueue.Capacity(100, 100, 3, Map.of(NeedResources.PROCESS_MEMORY, 4L)),
            this,
            new SimulatedWorker(3),
            _ -> true,
            this);
    private int sequence;

    @Override
    public boolean take(String call) {
        return idle.getOrDefault(call, 0) > 0 && idle.merge(call, -1, Integer::sum) >= 0;
    }

    @Override
    public int prepare(String call, int wanted) {
        return starting.merge(call, wanted, Math::max);
    }

    @Override
    public void release(String call) {
        released.add(call);
    }

    @Override
    public void start(String call) {
        running.add(call);
    }

    @Override
    public void ask(String call) {}

    @Override
    public void reportQueued(String call, boolean isFull) {
        reported.add(call);
    }

    private Ticket<String> arrive(String name, Caller caller, boolean rejecting) {
        FunctionProfile function = functions.computeIfAbsent(name, _ -> new FunctionProfile(name, true, false));
        var ticket = Tickets.ofRoot(name, function, caller, 0, sequence++, new Needs(true, CHILD, false, name));
        queue.enter(ticket, rejecting, 0);
        return ticket;
    }

    @Test
    void aBacklogStartsAChildForEachProcessorAndHoldsUpNoWarmClass() {
        Ticket<String> first = arrive("cold", own, false);
        assertEquals(Map.of("cold", 1), starting);
        for (int i = 0; i < 9; i++) {
            arrive("cold", own, false);
        }
        assertEquals(Map.of("cold", 3), starting);
        assertEquals(Optional.of(Obstacle.CHILD), queue.obstacleOf(first));
        assertEquals(10, reported.size());
        assertEquals(0, queue.slots.taken());

        idle.put("warm", 1);
        arrive("warm", own, false);
        idle.put("cold", 1);
        queue.advance(0);
        assertEquals(List.of("warm", "cold"), running);
        queue.leave(first, 0);
        assertEquals(List.of("cold"), released);
    }

    @Test
    void theMemoryOfStartingChildrenStaysTheirs() {
        for (int i = 0; i < 3; i++) {
            arrive("first", own, false);
        }
        arrive("second", own, false);
        assertEquals(Optional.of(Obstacle.RESOURCES), queue.obstacleOf(arrive("third", own, false)));
        assertEquals(Map.of("first", 3, "second", 1), starting);
    }

    @Test
    void theChildrenOfTwoCallersStartTogether() {
        arrive("cold", own, false);
        arrive("cold", new Caller("peer", Caller.Kind.PEER, 2), false);
        assertEquals(Map.of("cold", 2), starting);
    }

    @Test
    void aPulledCallStaysWhileItsChildStarts() {
        arrive("cold", new Caller("store", Caller.Kind.STORE, 3), false);
        queue.tick(_ -> Activity.WAITS, true, 2 * Consents.KEPT_NANOS);
        assertEquals(List.of(), reported);
    }

    @Test
    void aCallThatDoesNotWantToWaitIsRejectedOnlyBeyondTheProcessors() {
        for (int i = 0; i < 4; i++) {
            arrive("cold", own, true);
        }
        assertEquals(3, queue.waiting());
    }
}
