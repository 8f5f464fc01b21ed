package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.scheduling.SimulatedWorker.Allocates;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Computes;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Decodes;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Function;
import dev.hypha.core.internal.scheduling.SimulatedWorker.KeepsPerThread;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Queries;
import dev.hypha.core.internal.scheduling.SimulatedWorker.RunsProgram;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Spawns;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Step;
import dev.hypha.core.internal.scheduling.SimulatedWorker.Waits;
import dev.hypha.core.internal.scheduling.SimulatedWorker.WaitsUntil;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Workloads that each fail without one rule of the [ConcurrencyLimit]. A rule that no workload needs should go.
/// Times are virtual milliseconds.
@Tag("large")
class LimitRulesTest {
    private static final Step[] THUMBNAIL = {new Waits(300), new Allocates(36), new Computes(200)};

    private final SimulatedWorker worker = new SimulatedWorker(2);
    private final Function function = new Function();

    /// Names the rule for which a workload stands, and which must therefore decide one of its periods.
    @Retention(RetentionPolicy.RUNTIME)
    @interface Of {
        LimitRule value();
    }

    @AfterEach
    void theRuleOfTheWorkloadHasDecided(TestInfo test) {
        Of of = test.getTestMethod().orElseThrow().getAnnotation(Of.class);
        assertTrue(of == null || worker.rules.contains(of.value()), () -> "only these have decided: " + worker.rules);
    }

    private static void atMost(double limit, int actual) {
        assertTrue(actual <= limit, () -> actual + " is more than " + limit);
    }

    private void trickle(int count, int apart, Step... steps) {
        for (int i = 0; i < count; i++) {
            worker.spawn(function, 1, steps);
            worker.pass(apart);
        }
    }

    private void assertHeapHolds() {
        worker.finish();
        atMost(1_000, worker.mostMegabytes);
    }

    private void assertBurstStartsIn(int millis, int count, Step... steps) {
        function.longestDelay = 0;
        worker.spawn(function, count, steps);
        worker.finish();
        atMost(millis, function.longestDelay);
    }

    @Test
    void aLoopThatReadsAFileForEachCallIsABatch() {
        trickle(100, 5, THUMBNAIL);
        assertHeapHolds();
    }

    @Test
    @Of(LimitRule.NOT_REACHED)
    void aRiseOfSteadyArrivalsIsNotDelayed() {
        trickle(10, 500, new Waits(400));
        trickle(300, 5, new Waits(400));
        worker.finish();
        assertEquals(0, function.longestDelay);
    }

    @Test
    void aCacheThatGrowsUnderSteadyArrivalsIsNotTheirs() {
        for (int i = 0; i < 70; i++) {
            trickle(5, 100, new Waits(50));
            worker.megabytes += 10;
        }
        assertBurstStartsIn(2_000, 500, new Waits(50));
    }

    @Test
    void aBatchBesideOneLongCallStartsSlowlyToo() {
        trickle(1, 5_000, new Waits(20_000));
        worker.spawn(function, 100, THUMBNAIL);
        assertHeapHolds();
    }

    @Test
    @Of(LimitRule.NOT_BEGUN)
    void callsWhoseArgumentsAreBeingDecodedShowNothing() {
        worker.spawn(function, 100, new Decodes(1_500), new Waits(1_000));
        worker.pass(1_900);
        atMost(8, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.LOADING_CLASSES)
    void callsThatWaitWhileOneOfThemLoadsClassesShowNothing() {
        worker.loadsClassesUntil = 3_000;
        worker.spawn(function, 1, new Computes(3_000));
        worker.spawn(function, 80, new WaitsUntil(() -> worker.millis >= 3_000), new Allocates(36), new Computes(300));
        assertHeapHolds();
    }

    @Test
    void classesThatAnotherFunctionLoadsDoNotDelayCallsThatOnlyWait() {
        worker.loadsClassesUntil = Integer.MAX_VALUE;
        worker.spawn(new SimulatedWorker.Function(), 1, new Computes(30_000));
        assertBurstStartsIn(2_000, 500, new Waits(30_000));
    }

    @Test
    void classesThatNeverStopLoadingDelayCallsOnlyForAWhile() {
        worker.loadsClassesUntil = Integer.MAX_VALUE;
        worker.spawn(function, 1, new Computes(60_000));
        assertBurstStartsIn(20_000, 100, new Waits(60_000));
    }

    @ParameterizedTest
    @CsvSource({"50, 1", "110, 1", "190, 1", "190, 270"})
    void aLeapLeavesRoomForCallsThatAllocateAfterADownload(int download, int youngMegabytes) {
        worker.youngMegabytes = youngMegabytes;
        worker.spawn(function, 100, new Waits(download), new Allocates(25), new Waits(500));
        assertHeapHolds();
    }

    @Test
    @Of(LimitRule.LEAP)
    void aLeapCountsTheObjectsThatNoCollectionHasSeen() {
        worker.youngMegabytes = 400;
        worker.spawn(function, 300, new Allocates(7), new Waits(4_000));
        assertHeapHolds();
    }

    @ParameterizedTest
    @ValueSource(ints = {40_000, 60_000})
    @Of(LimitRule.HEAP)
    void aDeadlineDoesNotLetLargeCallsFillTheHeap(int within) {
        worker.within = within;
        worker.spawn(function, 60, new Allocates(36), new Computes(50), new Waits(4_000));
        assertHeapHolds();
        atMost(within, function.lastEnd);
    }

    @Test
    void callsThatAreKnownToNeedAllOfTheirTimeDoNotWait() {
        trickle(1, 21_000, new Waits(19_950));
        worker.within = 20_000;
        assertBurstStartsIn(50, 100, new Waits(19_950));
    }

    @Test
    void callsMeetBesideAModelThatFillsTheHeap() {
        trickle(1, 10, new Waits(1_000));
        worker.megabytes += 850;
        assertBurstStartsIn(15_000, 100, new WaitsUntil(() -> function.mostAtOnce >= 100));
    }

    @Test
    @Of(LimitRule.HEAP_TRIAL)
    void aModelThatLoadsDuringATrialIsFoundByTheNext() {
        worker.spawn(function, 1_000, new Waits(2_000));
        worker.pass(250);
        worker.megabytes += 520;
        for (int i = 0; i < 5; i++) {
            worker.pass(100);
            worker.megabytes += 8;
        }
        worker.finish();
        atMost(15_000, function.longestDelay);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 20})
    @Of(LimitRule.STEP)
    void pooledThreadsMayTakeAMomentToBuildTheirValues(int megabytes) {
        worker.spawn(new Function(true), 1_000, new Waits(150), new KeepsPerThread(megabytes), new Waits(1_000));
        assertHeapHolds();
    }

    @Test
    void aServiceThatSlowsDownAndKeepsUpDelaysNoCall() {
        trickle(100, 20, new Waits(50));
        function.longestDelay = 0;
        for (int i = 0; i < 1_000; i++) {
            trickle(1, 20, new Waits(50 + i));
        }
        worker.finish();
        assertEquals(0, function.longestDelay);
    }

    @Test
    void aLimitThatWasLoweredInVainComesBack() {
        for (int i = 0; i < 4_000; i++) {
            trickle(1, 10, new Waits(Math.clamp(8L * (i - 200), 50, 2_000)));
        }
        assertBurstStartsIn(1_000, 20, new Waits(2_000));
    }

    @Test
    void aPoolThatHasGrownIsNoLongerTakenForAQueue() {
        worker.spawn(function, 300, new Queries(1_000));
        worker.finish();
        assertBurstStartsIn(4_000, 3_000, new Waits(1_000));
        assertFalse(function.profile.limit.onlyQueues(0));
    }

    @Test
    @Of(LimitRule.QUEUES_ELSEWHERE)
    void callsThatFindTheirAnswerInACacheDoNotHideAPool() {
        for (int i = 0; i < 100; i++) {
            worker.spawn(function, i == 0 ? 500 : 50, new Queries(20));
            worker.spawn(function, 1, new Waits(6));
        }
        worker.finish();
        atMost(120, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.PAUSE_AFTER_FULL_HEAP)
    void callsThatHaveFilledTheHeapShowWhatTheyNeedBeforeMoreStart() {
        worker.queue.limits.watch(function.profile, 0).limit.halve(20, true, 0);
        worker.spawn(function, 100, new Waits(5_000));
        worker.pass(450);
        assertEquals(10, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.PROCESSORS)
    void callsThatComputeAfterADownloadLeaveTheLimitLow() {
        worker.spawn(function, 100, new Waits(100), new Computes(200));
        worker.pass(5_000);
        atMost(6, function.profile.limit.current().orElseThrow().calls());
    }

    @Test
    @Of(LimitRule.POOLED_PROCESSORS)
    void rareWaitsMakeNoFurtherPooledThread() {
        Function pooled = new Function(true);
        pooled.profile.expectComputing();
        for (int i = 0; i < 10; i++) {
            worker.spawn(pooled, 100, new Computes(13));
            worker.spawn(pooled, 1, new Waits(25));
        }
        worker.finish();
        assertEquals(2, pooled.mostAtOnce);
    }

    @Test
    @Of(LimitRule.TOO_MANY_PROGRAMS)
    void programsThatBeginAfterADownloadComeBackToTheProcessors() {
        worker.spawn(function, 4, new Waits(250));
        worker.spawn(function, 60, new RunsProgram(1_000));
        worker.pass(20_000);
        assertEquals(2, function.running);
    }

    @Test
    @Of(LimitRule.PROGRAMS)
    void programsGetTheProcessorsAndNoMore() {
        worker.spawn(function, 60, new RunsProgram(3_000));
        worker.pass(20_000);
        assertEquals(2, function.running);
        worker.finish();
        atMost(3, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.PROGRAM_MEMORY)
    void programsThatHaveNoMemoryLeftGetNoCompany() {
        worker.programsFillMemory = true;
        worker.spawn(function, 60, new RunsProgram(1_000));
        worker.finish();
        atMost(3, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.NOT_ALLOCATED)
    void callsThatHaveJustStartedAreNoProofThatMoreFit() {
        worker.spawn(function, 100, new Waits(190), new Allocates(40), new Waits(3_000));
        assertHeapHolds();
    }

    @Test
    @Of(LimitRule.AWAITING_ENDS)
    void aLimitDoesNotGrowByTheClockWhileCallsQueueForAPool() {
        worker.spawn(function, 400, new Queries(450));
        worker.finish();
        atMost(100, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.CHILDREN_WAIT)
    void parentsOfChildrenThatWaitForProcessorsStayFew() {
        worker.spawn(function, 600, new Spawns(new Function(), 8, new Computes(30)));
        worker.pass(7_000);
        atMost(32, function.mostAtOnce);
    }

    @Test
    @Of(LimitRule.FIRST_PARENTS)
    void parentsThatGrowByWhatTheirChildrenReturnFitTheHeap() {
        Function piece = new Function();
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            steps.addAll(List.of(new Spawns(piece, 1, new Waits(80)), new Allocates(7), new Computes(30)));
        }
        worker.spawn(function, 16, steps.toArray(Step[]::new));
        assertHeapHolds();
    }

    @Test
    void eachRuleHasAWorkload() {
        assertEquals(
                EnumSet.allOf(LimitRule.class),
                Stream.of(LimitRulesTest.class.getDeclaredMethods())
                        .flatMap(each -> Stream.ofNullable(each.getAnnotation(Of.class)))
                        .map(Of::value)
                        .collect(Collectors.toSet()));
    }

    @Test
    void aWorkloadMakesEachTransition() {
        for (int fullHeapAfter : new int[] {200, 3_500}) {
            worker.spawn(function, 48, new Allocates(36), new Computes(200), new Waits(4_000));
            worker.pass(fullHeapAfter);
            function.profile.limit.halve(function.running, true, worker.now());
            worker.finish();
            worker.pass(200);
            worker.millis += 600_000;
        }
        worker.spawn(function, 20, new Waits(100), new Computes(200));
        worker.spawn(function, 100, new Waits(1_000));
        worker.finish();

        Set<String> all = new TreeSet<>();
        for (Class<?> from : LimitState.class.getPermittedSubclasses()) {
            for (Class<?> to : LimitState.class.getPermittedSubclasses()) {
                if (from != to) {
                    all.add(from.getSimpleName() + " to " + to.getSimpleName());
                }
            }
        }
        all.remove("Overflowed to Held"); // a full heap is forgotten only together with the limit
        assertEquals(all, worker.transitions);
    }
}
