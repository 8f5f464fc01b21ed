package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What `hypha run` also promises where a scheduler gives and takes the hosts.
abstract class SchedulerSuite extends HostsSuite {
    /// The options for workers so large that the scheduler has room for two.
    abstract Object[] roomForTwo() throws InterruptedException;

    /// A part of the scheduler's words for a worker that waits for room.
    abstract String lackOfRoom();

    /// The jobs or pods that the scheduler holds for the run, or has queued.
    abstract long machines() throws InterruptedException;

    /// Lets the scheduler take the host of the only worker away.
    abstract void evict() throws Exception;

    @Override
    String worker(int number) {
        return "worker-" + number;
    }

    @Test
    @Tag("long")
    void hostsWithRoomForTwoOfTenWorkersRunTheBatchAndNothingStaysPending() throws Exception {
        ChildJvm errands = errands(10, roomForTwo());
        ask(errands, "await 2");

        assertThumbnailsEqualThoseOfAPlainLoop(errands);
        Await.until(
                errands::output, () -> errands.output().matches("(?s).*HYP-LAUNCH-009[^\n]*" + lackOfRoom() + ".*"));
        assertEquals(times(2, "first edition"), ask(errands, "edition"));

        assertFalse(finish(errands).contains("HYP-LAUNCH-002"), errands::output);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsKeepNothingPendingAfterTheProgramIsKilled() throws Exception {
        ChildJvm errands = errands(4, roomForTwo());
        ask(errands, "await 2");
        errands.await("HYP-LAUNCH-009");

        errands.kill();

        assertNothingIsLeft();
    }

    /// One call runs through all three evictions. Three lost workers would poison it.
    @Test
    @Tag("long")
    @Timeout(900)
    void hostsEvictAWorkerThreeTimesAndEachCallWithRetriesSucceeds() throws Exception {
        ChildJvm errands = errandsOnAll(1);
        ask(errands, "begin-batch");
        awaitStartsOfTheHeldCall(errands, 1);

        for (int evictions = 1; evictions <= 3; evictions++) {
            evict();
            awaitStartsOfTheHeldCall(errands, evictions + 1);
        }

        assertTheBatchSucceeds(errands);
        assertEquals(3, linesWith(errands, "worker-1: the worker is back"), errands::output);
    }

    @Test
    @Tag("long")
    void hostsThatAreIdleAreGivenBackAndReturnWhenCallsWait() throws Exception {
        ChildJvm errands = errandsOnAll(2, "--idle-timeout=10s");
        assertEquals("[true, true]", ask(errands, "share 1000"));

        errands.await("giving back 1 worker");
        Await.value(this::machines, count -> count == 1);
        String left = ask(errands, "selecting !none");
        int kept = left.contains(worker(2)) ? 2 : 1; // either may have been idle first
        assertEquals(times(1, worker(kept)), left, errands::output);
        assertEquals(worker(3 - kept), ask(errands, "on " + worker(3 - kept)));

        assertFalse(finish(errands).contains("is lost"), errands::output);
        assertNothingIsLeft();
    }

    /// The holder is idle for longer than the other worker, and the last worker always stays.
    @Test
    @Tag("long")
    void hostsThatHoldKeptValuesAreNotGivenBack() throws Exception {
        ChildJvm errands = errandsOnAll(2, "--idle-timeout=10s");
        String holder = ask(errands, "keep " + worker(2));
        ask(errands, "on " + worker(1));

        errands.await("giving back 1 worker");
        Await.value(this::machines, count -> count == 1);

        assertEquals(times(1, worker(2)), ask(errands, "selecting !none"));
        assertEquals(holder, ask(errands, "kept"));
        assertFalse(finish(errands).matches("(?s).*(is lost|HYP-PIPE-001).*"), errands::output);
        assertNothingIsLeft();
    }

    static void awaitStartsOfTheHeldCall(ChildJvm errands, int starts) {
        Await.until(
                () -> "start " + starts + " of the held call in:\n" + errands.output(),
                () -> linesWith(errands, "[worker-1] a call is held") >= starts);
    }

    void assertTheBatchSucceeds(ChildJvm errands) throws Exception {
        assertHas(ask(errands, "release"), "Success");
        assertHas(ask(errands, "end-batch"), "have succeeded");
        finish(errands);
        assertNothingIsLeft();
    }

    /// Requires that a run ends before its program begins, with the scheduler's words and a remedy.
    void assertRefused(ChildJvm run, String... words) throws InterruptedException {
        Await.until(run::output, () -> !run.process().isAlive());
        String output = run.endsWith(1);
        assertHas(run.await("HYP-LAUNCH-008"), words);
        assertFalse(output.contains("running on"), output);
        assertNothingIsLeft();
    }
}
