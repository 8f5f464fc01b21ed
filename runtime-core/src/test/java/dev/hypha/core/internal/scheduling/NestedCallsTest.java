package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.scheduling.SimulatedWorker.Allocates;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Computes;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Function;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Queries;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Spawns;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Step;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Waits;
import dev.hypha.core.internal.scheduling.SimulatedWorker.WaitsUntil;
import dev.hypha.spi.NeedResources;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Trees of calls in one queue. Times are virtual milliseconds.
class NestedCallsTest {
    private final SimulatedWorker worker = new SimulatedWorker(2);
    private final Function parent = new Function();
    private final Function child = new Function();

    private static void atMost(double limit, int actual) {
        assertTrue(actual <= limit, () -> actual + " is more than " + limit);
    }

    private Step tree(int depth, Step leaf) {
        return depth == 0 ? leaf : new Spawns(parent, 2, tree(depth - 1, leaf));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60_000})
    void parentsThatHoldMemoryFitTheHeapAndKeepTheProcessorsBusy(int within) {
        worker.within = within;
        worker.spawn(parent, 600, new Allocates(8), new Spawns(child, 8, new Computes(5)));
        worker.finish();

        atMost(700, worker.mostMegabytes);
        atMost(1.15 * 600 * 8 * 5 / 2, parent.lastEnd);
    }

    @Test
    void parentsOfChildrenThatOnlyWaitStopAtTheirShareOfTheHeap() {
        worker.spawn(parent, 300, new Allocates(20), new Spawns(child, 2, new Waits(1_000)));
        worker.finish();

        atMost(750, worker.mostMegabytes);
        assertTrue(parent.mostAtOnce >= 20, () -> parent.mostAtOnce + " at once");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 11})
    void aRecursionGoesDepthFirst(int depth) {
        worker.spawn(parent, 1, tree(depth, new Computes(5)));
        worker.finish();

        atMost(16 * depth, parent.mostAtOnce);
        atMost(1.3 * (5 << depth) / 2 + 200, parent.lastEnd);
    }

    @Test
    void aRecursionGoesDepthFirstAgainAfterALull() {
        Step computing = tree(11, new Computes(5));
        worker.spawn(parent, 1, tree(8, new Waits(1_000)), computing, computing, computing);
        worker.pass(14_000);

        assertTrue(parent.running > 0);
        atMost(16 * 11, parent.running);
    }

    @Test
    void aRecursionThatOnlyWaitsRunsAllItsLeavesAtOnce() {
        worker.spawn(parent, 1, tree(9, new Waits(5_000)));
        worker.finish();
        atMost(7_000, parent.lastEnd);
    }

    @Test
    void theLeavesOfARecursionDoNotSeemToQueueBesideItsQuickParents() {
        Step leaves = new Waits(500);
        for (int depth = 0; depth < 6; depth++) {
            leaves = new Spawns(parent, 4, leaves);
        }
        worker.spawn(parent, 1, leaves);
        worker.finish();

        atMost(10_000, parent.lastEnd);
    }

    @Test
    void parentsThatBecomeUrgentTogetherStillFitTheHeap() {
        worker.within = 25_000;
        worker.needsOfChildren = Needs.of(Map.of(NeedResources.limitOf("child"), 8L));
        worker.spawn(parent, 600, new Allocates(8), new Spawns(child, 8, new Waits(20)));
        worker.finish();

        atMost(750, worker.mostMegabytes);
    }

    @Test
    void aChainIsNotHeldByItsOwnParents() {
        Step chain = new Waits(1);
        for (int i = 0; i < 200; i++) {
            chain = new Spawns(parent, 1, chain);
        }
        worker.spawn(parent, 1, chain);
        worker.finish();
        atMost(2 * 201, parent.lastEnd);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void parentsThatWaitForEachOtherAllStart(boolean childrenHaveALimit) {
        worker.needsOfChildren = childrenHaveALimit ? Needs.of(Map.of(NeedResources.limitOf("child"), 2L)) : Needs.SLOT;
        worker.spawn(parent, 500, new Spawns(child, 1, new WaitsUntil(() -> parent.mostAtOnce == 500)));
        worker.finish();
        atMost(4_000, parent.lastEnd);
    }

    /// As searches do, of which the first result counts.
    @Test
    void longJobsAllStartAlthoughTheirChildrenUseAllProcessors() {
        Step[] endless = Collections.nCopies(1_000, new Spawns(child, 1, new Computes(20)))
                .toArray(Step[]::new);
        worker.spawn(parent, 60, endless);
        worker.pass(3_000);
        assertEquals(60, parent.running);
    }

    @Test
    void parentsOfLongerAndLongerChildrenAreNotTakenForAQueue() {
        worker.needsOfChildren = Needs.of(Map.of(NeedResources.limitOf("child"), 2_000L));
        for (int i = 0; i < 600; i++) {
            worker.spawn(parent, 1, new Spawns(child, 2, new Waits(20 + 3 * i)));
        }
        worker.finish();
        atMost(4_000, parent.lastEnd);
    }

    @Test
    void parentsThatQueryAPoolThemselvesAreStillTakenForAQueue() {
        worker.spawn(parent, 3_000, new Queries(20), new Spawns(child, 1, new Waits(5)));
        worker.finish();
        atMost(150, parent.mostAtOnce);
    }

    @Test
    void parentsThatWaitToStartKeepNoSlotsFromChildren() {
        SimulatedWorker small = new SimulatedWorker(2, 4);
        small.spawn(parent, 200, new Spawns(child, 4, new Waits(10)));
        small.pass(100);
        assertTrue(parent.lastEnd > 0);
    }

    /// Without ticks no limit grows, and no stall is escaped.
    @ParameterizedTest
    @MethodSource("dev.hypha.core.internal.scheduling.QueueLawsTest#seeds")
    void treesOfAnyFunctionsEndWithoutALimitHavingToGrow(int seed) {
        Random random = new Random(seed);
        List<Function> functions = List.of(parent, child, new Function());
        functions.forEach(each -> {
            each.profile.spawnsChild(null);
            worker.queue.limits.watch(each.profile, 0).limit.halve(2, true, 0);
        });
        worker.ticks = false;
        for (int i = 0; i < 20; i++) {
            worker.spawn(functions.get(random.nextInt(3)), 2, drawSteps(random, functions, 5));
        }
        worker.finish();

        functions.forEach(each -> atMost(6, each.mostAtOnce));
    }

    private static Step[] drawSteps(Random random, List<Function> functions, int depth) {
        return IntStream.range(0, random.nextInt(1, 3))
                .mapToObj(_ -> depth == 0 || random.nextInt(3) == 0
                        ? new Waits(random.nextInt(1, 5))
                        : new Spawns(
                                functions.get(random.nextInt(3)),
                                random.nextInt(1, 3),
                                drawSteps(random, functions, depth - 1)))
                .toArray(Step[]::new);
    }
}
