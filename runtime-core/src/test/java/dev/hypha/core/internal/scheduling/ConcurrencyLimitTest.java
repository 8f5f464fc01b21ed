package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.scheduling.SimulatedWorker.Allocates;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Computes;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Function;
import dev.hypha.core.internal.scheduling.SimulatedWorker.KeepsPerThread;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Queries;
import dev.hypha.core.internal.scheduling.SimulatedWorker.RunsProgram;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Waits;
import dev.hypha.core.internal.scheduling.SimulatedWorker.WaitsUntil;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Batches that a fixed pool of threads passes, and programs that rely on all calls running at once. All times are
/// virtual milliseconds.
class ConcurrencyLimitTest {
    private SimulatedWorker worker = new SimulatedWorker(2);
    private final Function function = new Function();

    private static void atMost(double limit, int actual) {
        assertTrue(actual <= limit, () -> actual + " is more than " + limit);
    }

    private String reason() {
        return function.profile.limit.reached().orElseThrow().reason();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callsThatDownloadAndThenComputeFitTheHeap(boolean withDistantDeadline) {
        if (withDistantDeadline) {
            worker.within = 60_000;
        }
        worker.spawn(function, 100, new Waits(100), new Allocates(36), new Computes(200));
        worker.finish();

        atMost(10, function.mostAtOnce);
        atMost(1.2 * 100 * 200 / 2, function.lastEnd);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8, 16})
    void callsThatHoldAnImageWhileTheyWaitFillAboutHalfOfTheHeap(int processors) {
        worker = new SimulatedWorker(processors);
        worker.spawn(function, 48, new Allocates(36), new Computes(200), new Waits(4_000));
        worker.pass(3_500);
        assertEquals("each takes about 36 MB of the heap", reason());
        worker.finish();

        atMost(680, worker.mostMegabytes);
        atMost(1.2 * 4 * 4_200, function.lastEnd);
    }

    @ParameterizedTest
    @ValueSource(ints = {240, 270, 330})
    void imagesThatNoCollectionHasSeenCountToo(int youngMegabytes) {
        worker.youngMegabytes = youngMegabytes;
        worker.spawn(function, 48, new Allocates(36), new Computes(200), new Waits(4_000));
        worker.finish();

        atMost(730, worker.mostMegabytes);
    }

    @Test
    void twoFunctionsShareTheHeap() {
        worker.spawn(function, 50, new Allocates(36), new Computes(100), new Waits(4_000));
        worker.spawn(new Function(), 50, new Allocates(20), new Computes(100), new Waits(4_000));
        worker.finish();

        atMost(750, worker.mostMegabytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void fewCallsQueueForAPoolOfConnections(int spread) {
        Random random = new Random(spread);
        int sum = 0;
        for (int i = 0; i < 3_000; i++) {
            int time = (int) (20 * Math.pow(spread, random.nextDouble() - 0.5));
            worker.spawn(function, 1, new Queries(time));
            sum += time;
        }
        worker.finish();

        atMost(spread == 1 ? 100 : 400, function.mostAtOnce);
        atMost(1.15 * sum / 10, function.lastEnd);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("large")
    void inputsThatDifferAHundredfoldLowerNoLimitForLong(int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 5_000; i++) {
            worker.spawn(function, 1, new Waits((int) (40 * Math.pow(100, random.nextDouble()))));
        }
        worker.finish();

        atMost(6_000, function.longestDelay);
    }

    @Test
    void steadyArrivalsAreNotDelayedEvenIfTheirServiceBecomesSlow() {
        for (int i = 0; i < 4_000; i++) {
            worker.spawn(function, 1, new Waits(i < 2_000 ? 100 : 2_000));
            worker.pass(5);
            if (i == 300) {
                atMost(700, function.longestDelay); // until the node knows the function
                function.longestDelay = 0;
            }
        }
        worker.finish();

        assertEquals(0, function.longestDelay);
    }

    @Test
    void callsThatWaitForEachOtherRunBesideACacheAndOtherBatches() {
        worker.megabytes = 700;
        worker.spawn(new Function(), 30, new Allocates(36), new Computes(200), new Waits(500));
        worker.spawn(new Function(), 10, new RunsProgram(500));
        worker.spawn(function, 500, new WaitsUntil(() -> function.mostAtOnce == 500));
        worker.finish();

        atMost(1_000, function.lastEnd);
    }

    @ParameterizedTest
    @CsvSource({"20, 36, 8000", "200, 4, 8000", "240, 4, 8200"})
    void callsThatWaitForEachOtherGetMoreThanTheirShareOfTheHeap(int calls, int megabytes, int millis) {
        for (int batch = 0; batch < 3; batch++) {
            int begun = worker.millis;
            function.mostAtOnce = 0;
            worker.spawn(
                    function,
                    calls,
                    new Allocates(megabytes),
                    new WaitsUntil(() -> function.mostAtOnce == calls),
                    new Waits(4_000));
            worker.finish();

            atMost(begun + millis, function.lastEnd);
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 36", "240, 4"})
    void callsThatPollForEachOtherMeetWithinSeconds(int calls, int megabytes) {
        for (int batch = 0; batch < 3; batch++) {
            int begun = worker.millis;
            function.mostAtOnce = 0;
            worker.spawn(
                    function,
                    calls,
                    new Allocates(megabytes),
                    new SimulatedWorker.Polls(() -> function.mostAtOnce == calls));
            worker.finish();
            atMost(begun + 12_000, function.lastEnd);
        }
    }

    @Test
    void callsThatWaitLongForTheNetworkAreNotTakenForAMeeting() {
        worker.spawn(function, 24, new Allocates(36), new Queries(15_000), new Allocates(18), new Waits(3_000));
        worker.finish();
        atMost(950, worker.mostMegabytes);
    }

    @Test
    void someCallsOfABatchThatDoesNotFitMeetAtLast() {
        worker.spawn(
                function, 50, new Allocates(36), new Computes(50), new WaitsUntil(() -> function.mostAtOnce >= 20));
        worker.finish();

        atMost(600_000, function.lastEnd);
    }

    @Test
    void callsThatWaitForAServiceKeepRoomForWhatTheyAllocateLater() {
        worker.spawn(function, 24, new Allocates(36), new Waits(6_000), new Allocates(18), new Waits(3_000));
        worker.finish();

        atMost(950, worker.mostMegabytes);
    }

    @Test
    void callsThatKeepArrivingBehindABlockedResourceDoNotFillTheHeap() {
        for (int i = 0; i < 30; i++) {
            worker.spawn(function, i == 0 ? 17 : 1, new Allocates(36), new WaitsUntil(() -> false));
            worker.pass(i == 0 ? 4_000 : 200);
        }

        atMost(20, function.running);
    }

    @Test
    void anUrgentCallStartsAtOnce() {
        worker.within = 60_000;
        worker.spawn(function, 3, new Waits(100));
        assertEquals(2, function.running);
        worker.within = 1_000;
        worker.spawn(function, 1, new Waits(100));
        assertEquals(3, function.running);
    }

    @Test
    void aCallThatIsKnownToNeedNearlyAllOfItsTimeMeetsItsDeadline() {
        worker.spawn(function, 1, new Waits(19_800));
        worker.finish();
        worker.pass(1_000);
        int begun = worker.millis;
        worker.within = 20_000;
        worker.spawn(function, 500, new Waits(19_800));
        worker.finish();

        atMost(begun + 20_000, function.lastEnd);
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 43, 170})
    void pooledCallsThatAlsoWaitUseAllProcessors(int wait) {
        Function pooled = new Function(true);
        pooled.profile.expectComputing();
        worker.spawn(pooled, 500, new Computes(50), new Waits(wait));
        worker.finish();

        atMost(1.25 * 500 * 50 / 2, pooled.lastEnd);
    }

    @Test
    void whatOthersAllocateMeanwhileHoldsCallsBackOnlyForAMoment() {
        worker.spawn(function, 500, new Waits(5_000));
        worker.pass(10);
        worker.megabytes += 600;
        worker.makesGarbage = true;
        worker.finish();

        atMost(3_500, function.longestDelay);
    }

    @ParameterizedTest
    @CsvSource({"100, 1000", "2990, 3000", "4700, 5000", "9850, 10000", "59000, 60000", "300, 3500"})
    @Tag("large")
    void aFirstBurstMeetsItsDeadline(int time, int within) {
        worker.spawn(function, 3, new Waits(20));
        worker.spawn(function, 2, new Waits(500));
        worker.pass(10);
        worker.megabytes += time < 5_000 ? 600 : 0;
        worker.within = within;
        worker.pass(100);
        worker.spawn(function, 2_000, new Waits(time));
        worker.finish();

        atMost(110 + within, function.lastEnd);
    }

    @Test
    void aFullHeapHalvesAlsoTheCallsThatPassTheLimitUntilItIsForgotten() {
        worker.queue.limits.slowStart(false);
        assertEquals(10, worker.queue.limits.watch(function.profile, 0).limit.halve(20, true, 0));
        worker.spawn(function, 100, new WaitsUntil(() -> function.mostAtOnce >= 100));
        worker.pass(400);
        assertEquals(10, function.running);
        assertEquals("the heap was full (HYP-RUN-015)", reason());
        worker.finish();

        worker.pass(601_000);
        worker.spawn(function, 1_000, new Waits(100));
        assertEquals(1_000, function.running);
    }

    @Test
    void aQuickFunctionLosesItsLimit() {
        worker.spawn(function, 100, new Waits(1));
        worker.finish();

        assertFalse(function.profile.quick.needTurns());
    }

    @Test
    void aSingleCallPassesABatchThatQueuesElsewhere() {
        worker.spawn(function, 3_000, new Queries(20));
        worker.pass(2_000);
        var single = worker.spawn(function, 1, new Waits(5)).getFirst();
        worker.finish();
        assertEquals(2_005, single.ended);
    }

    @Test
    void aFirstBurstOfShortCallsTakesAboutHalfASecond() {
        worker.spawn(function, 200, new Waits(50));
        worker.finish();

        atMost(600, function.lastEnd);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 230, 300, 450})
    @Tag("large")
    void slowQueriesLetNoMoreCallsQueueInAnyBatch(int time) {
        for (int calls = 200; calls < 210; calls++) {
            worker.spawn(function, calls, new Queries(time));
            worker.finish();
        }

        atMost(100, function.mostAtOnce);
        atMost(1.1 * 205 * time, function.lastEnd);
    }

    @Test
    @Tag("large")
    void aSecondBatchDoesNotRepeatTheOvershootOfTheFirst() {
        worker.spawn(function, 600, new Queries(1_000));
        worker.finish();
        function.mostAtOnce = 0;
        worker.spawn(function, 600, new Queries(1_000));
        worker.finish();

        atMost(100, function.mostAtOnce);
    }

    @Test
    @Tag("large")
    void whatAnEarlierBatchHasTaughtMissesNoDeadline() {
        for (int calls = 1_500; calls < 2_000; calls += 100) {
            worker.within = 0;
            Function both = new Function();
            worker.spawn(both, calls, new Queries(20));
            worker.finish();
            worker.pass(500);
            int begun = worker.millis;
            worker.within = 4_000;
            worker.spawn(both, 2_000, new Waits(3_500));
            worker.finish();

            atMost(begun + 4_000, both.lastEnd);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 20, 40})
    void whatPooledThreadsKeepCountsInLaterBatches(int megabytes) {
        Function pooled = new Function(true);
        for (int batch = 0; batch < 10; batch++) {
            worker.spawn(pooled, 800, new KeepsPerThread(megabytes), new Waits(30));
            worker.finish();
            worker.pass(1_000);
        }

        atMost(780, worker.mostMegabytes);
    }

    @Test
    void quickCallsMayPileUpOnceThatHasProvedHarmless() {
        QuickCalls calls = function.profile.quick;
        for (boolean isFirst : new boolean[] {true, false}) {
            worker.spawn(function, 100, new Waits(1));
            worker.finish();
            IntStream.range(0, 20).forEach(_ -> calls.begin());
            assertEquals(isFirst, calls.needTurns());
            IntStream.range(0, 20).forEach(_ -> calls.end());
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 9", "200000, 100"})
    void callsThatBlockAfterQuickOnesBringTheLimitBack(int quick, int blockedMax) {
        QuickCalls calls = function.profile.quick;
        worker.spawn(function, 100, new Waits(1));
        worker.finish();
        int begun = 0;
        while (!calls.needTurns()) {
            atMost(quick + blockedMax, ++begun);
            if (calls.counts(begun)) {
                calls.begin();
                if (begun <= quick) {
                    calls.end();
                }
            }
        }

        assertTrue(begun > quick);
    }
}
