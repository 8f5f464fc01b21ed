package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.scheduling.SimulatedWorker.Allocates;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Books;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Call;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Computes;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Function;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Queries;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Step;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Waits;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.internal.Repeats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What holds for every workload, on batches that a seed draws. Times are virtual milliseconds.
class QueueLawsTest {
    private static final int HEAP_MEGABYTES = 1_000;
    private static final Needs LICENCE = Needs.of(Map.of("licence", 1L));

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Repeats.count(2, 15));
    }

    private static Step[] steps(Random random) {
        List<Step> steps = new ArrayList<>(List.of(
                new Waits(random.nextInt(10, 400)),
                new Allocates(random.nextInt(40)),
                new Computes(random.nextInt(1, 100)),
                new Queries(random.nextInt(5, 100)),
                new Waits(random.nextInt(100, 2_000))));
        Collections.shuffle(steps, random);
        return steps.subList(0, random.nextInt(2, 6)).toArray(Step[]::new);
    }

    private static int mostMegabytes(int slots, Needs needs, Step... steps) {
        SimulatedWorker worker = new SimulatedWorker(2, slots);
        Function function = new Function();
        worker.needs = needs;
        worker.spawn(function, 150, steps);
        worker.finish();
        return worker.mostMegabytes;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLowerLimitOrADeclaredNeedStillSparesTheHeap(int seed) {
        Random random = new Random(seed);
        Step[] steps = steps(random);
        int allowed = Math.max(HEAP_MEGABYTES, mostMegabytes(10_000, Needs.SLOT, steps));
        for (int slots : new int[] {9_999, 1_000, 200, random.nextInt(1, 100)}) {
            assertTrue(mostMegabytes(slots, Needs.SLOT, steps) <= allowed, slots + " slots");
        }
        for (Needs needs : List.of(
                LICENCE,
                Needs.of(Map.of(NeedResources.MEMORY, random.nextLong(1, 50) << 20)),
                Needs.of(Map.of(NeedResources.PROCESSORS, 1L)))) {
            assertTrue(mostMegabytes(10_000, needs, steps) <= allowed, needs::toString);
        }
    }

    /// As a pool does, although the calls queue for ten connections, so that more of them only wait longer.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLowerLimitOrADeclaredNeedIsFilledInTheOrderOfSpawning(boolean byResource) {
        SimulatedWorker worker = new SimulatedWorker(2, byResource ? 10_000 : 100);
        worker.needs = byResource ? Needs.of(Map.of("licence", 10L)) : Needs.SLOT;
        Function function = new Function();
        List<SimulatedWorker.Call> calls = worker.spawn(function, 2_000, new Queries(50));

        while (calls.getLast().ticket.state == Ticket.State.WAITING) {
            worker.pass(10);
            assertTrue(calls.stream()
                    .dropWhile(each -> each.ticket.state != Ticket.State.WAITING)
                    .allMatch(each -> each.ticket.state == Ticket.State.WAITING));
        }
        assertTrue(function.running >= 90, () -> function.running + " run at the end");
    }

    /// Two groups that each meet would otherwise get a part of the node, and wait for ever.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLimitThatStillGrowsDoesNotChangeTheOrder(boolean byResource) {
        SimulatedWorker worker = new SimulatedWorker(2, byResource ? 10_000 : 10);
        worker.needs = byResource ? Needs.of(Map.of("licence", 100L)) : Needs.SLOT;
        for (Function group : List.of(new Function(), new Function())) {
            worker.spawn(group, 10, new SimulatedWorker.WaitsUntil(() -> group.mostAtOnce == 10));
        }
        worker.finish();
        assertTrue(worker.millis < 2_000);
    }

    /// A call that has a consent is lost with its node.
    @ParameterizedTest
    @CsvSource({"200, 140, 0", "200, 1000, 4", "50, 400, 8"})
    void aLargeBatchKeepsFewConsents(int millis, int after, int most) {
        SimulatedWorker worker = new SimulatedWorker(2);
        worker.needs = Needs.of(Map.of(NeedResources.limitOf("work"), 4L));
        Function function = new Function();
        worker.spawn(function, 500, new Waits(millis));
        while (worker.millis < after) {
            worker.spawn(function, 1, new Waits(millis));
            worker.pass(70);
        }
        assertTrue(worker.queue.waitingCalls().stream()
                        .filter(each -> !each.ticket.consent.isReturned())
                        .count()
                <= most);
    }

    @Test
    void maxPerNodeDeclaresTheNumberItself() {
        SimulatedWorker worker = new SimulatedWorker(2);
        Function function = new Function();
        worker.needs = Needs.of(Map.of(NeedResources.limitOf("work"), 70L));
        worker.spawn(function, 150, new Queries(20));
        worker.finish();
        assertEquals(70, function.mostAtOnce);
    }

    /// The node may spend a hundredth of a deadline, and a tick, to see what the first calls need.
    @ParameterizedTest
    @MethodSource("seeds")
    void noGuessMakesABurstMissItsDeadline(int seed) {
        Random random = new Random(seed);
        SimulatedWorker worker = new SimulatedWorker(random.nextInt(1, 9));
        Function function = new Function();
        int earlier = random.nextInt(10, 300);
        worker.spawn(
                function,
                random.nextInt(600),
                List.of(new Waits(earlier), new Queries(earlier), new Books(0, earlier))
                        .get(seed % 3));
        worker.pass(random.nextInt(10_000));
        worker.within = random.nextInt(200, 20_000);
        int deadline = worker.millis + worker.within;
        List<Call> burst = worker.spawn(function, random.nextInt(1, 300), new Waits(worker.within * 99 / 100 - 20));
        worker.pass(worker.within);
        assertTrue(burst.stream().allMatch(each -> each.ended > 0 && each.ended <= deadline));
    }

    @ParameterizedTest
    @CsvSource({
        "slots, 1, 50",
        "slots, 80, 50",
        "processors, 80, 50",
        "limit, 80, 20",
        "limit, 80, 1000",
        "licence, 300, 50"
    })
    void nothingIdlesForARoundTrip(String scarce, int roundTrip, int millis) {
        SimulatedWorker worker = new SimulatedWorker(10, scarce.equals("slots") ? 10 : 10_000);
        Function function = new Function();
        worker.roundTrip = roundTrip;
        worker.needs = Needs.of(
                switch (scarce) {
                    case "processors" -> Map.of(NeedResources.PROCESSORS, 1L);
                    case "limit" -> Map.of(NeedResources.limitOf("work"), 10L);
                    case "licence" -> Map.of("licence", 100L);
                    default -> Map.of();
                });
        worker.spawn(function, 10 * 20_000 / millis, new Waits(millis));
        worker.finish();
        assertTrue(function.lastEnd <= 20_000 + 5 * roundTrip + 50, () -> "it took " + function.lastEnd);
    }
}
