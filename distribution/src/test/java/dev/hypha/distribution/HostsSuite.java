package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What `hypha run` promises on every kind of hosts, against real servers.
///
/// The build runs only the first test. All names begin with `hosts`, by which `./hypha trial hosts` finds them.
abstract class HostsSuite extends HostsFixture {
    /// Drops all packets from and to the user's machine, for the rest of the test.
    abstract void cutUsersLink() throws InterruptedException;

    /// Drops all packets between workers, for the rest of the test.
    abstract void blockBetweenHosts() throws InterruptedException;

    /// How many workers of the default size can run at once, at most three.
    int room() throws InterruptedException {
        return 3;
    }

    @Test
    void hostsBehindAFirewallRunABatchWithNestedCallsAndASharedValue() throws Exception {
        ChildJvm errands = errandsOnAll(2);

        assertThumbnailsEqualThoseOfAPlainLoop(errands);
        assertEquals(times(2, worker(2)), ask(errands, "relay " + worker(2)));
        assertEquals(times(2, true), ask(errands, "share 100000"));

        assertNotEquals(List.of(), leftOnHosts());
        String output = finish(errands);
        // On a busy machine, a worker rightly says that its heap has room for few of the trial's large photos.
        assertFalse(output.matches("(?s).*(HYP-LAUNCH-010|is lost|WARN(?!.{1,20}HYP-RUN-022)).*"), output);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsGetASharedValueThatCrossesTheUplinkAtMostTwice() throws Exception {
        int workers = room();
        int size = Trial.size(10_000_000, 50_000_000);
        ChildJvm errands = errandsOnAll(workers);
        for (int number = 1; number <= workers; number++) {
            assertEquals(times(workers, worker(number)), ask(errands, "relay " + worker(number)));
        }

        long before = sentBytes();
        assertEquals(times(workers, true), ask(errands, "share " + size));
        double crossings = (double) (sentBytes() - before) / size;

        assertTrue(crossings >= 1 && crossings < 2.3, "with headers, it has crossed " + crossings + " times");
        finish(errands);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsThatCannotReachEachOtherRunTheBatchAndOneLineSaysSo() throws Exception {
        blockBetweenHosts();
        int workers = room();
        ChildJvm errands = errandsOnAll(workers);

        // The program need not wait for that line.
        assertEquals(times(workers, true), ask(errands, "children-stay"));
        assertEquals(times(workers, true), ask(errands, "share 1000000"));
        assertThumbnailsEqualThoseOfAPlainLoop(errands);

        errands.await("HYP-LAUNCH-010");
        finish(errands);
        assertEquals(1, linesWith(errands, "HYP-LAUNCH-010"), errands::output);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsRunTheSamplesWithSeveralSteps() throws Exception {
        PipelineSamples samples = new PipelineSamples(folder);

        samples.assertCentresAreRight(startOnBoth(PipelineSamples.K_MEANS, "in", PipelineSamples.CLUSTERS));
        samples.assertDistinctLinesAreRight(startOnBoth(PipelineSamples.DISTINCT, "in", "out"));

        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsThatCannotReachEachOtherRunKMeansAndAShuffleIsRightOrSaysSo() throws Exception {
        blockBetweenHosts();
        PipelineSamples samples = new PipelineSamples(folder);

        samples.assertCentresAreRight(startOnBoth(PipelineSamples.K_MEANS, "in", PipelineSamples.CLUSTERS));

        ChildJvm distinct = startOnBoth(PipelineSamples.DISTINCT, "in", "out");
        Await.until(distinct::output, () -> !distinct.process().isAlive());
        if (distinct.awaitExit() == 0) {
            samples.assertDistinctLinesAreRight(distinct);
        } else {
            assertHas(distinct.endsWith(1), "HYP-PIPE-004");
        }
        assertNothingIsLeft();
    }

    /// A program waits for each worker that has a label of its own, so it cannot end on the first of two.
    private ChildJvm startOnBoth(Object... words) throws IOException {
        return start(2, join(words, "--label=" + worker(1) + ":side=left", "--label=" + worker(2) + ":side=right"));
    }

    @Test
    @Tag("long")
    void hostsKeepNothingAfterCtrlC() throws Exception {
        ChildJvm errands = busyErrands();

        Programs.run("kill", "-INT", "--", -errands.process().pid());

        errands.endsWith(130);
        assertNothingIsLeft();
    }

    /// The wait is shorter than the grace.
    @Test
    @Tag("long")
    void hostsKeepNothingAfterTheProgramIsKilled() throws Exception {
        ChildJvm errands = busyErrands();

        errands.kill();

        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsKeepNothingIfTheNetworkNeverReturns() throws Exception {
        ChildJvm errands = busyErrands("--setting", "reconnect-grace=2s");

        cutUsersLink();

        Await.value(this::leftOnHosts, List::isEmpty);
        errands.await("the worker is lost");
        errands.kill();
        assertNothingIsLeft();
    }

    /// Has two workers with child processes, and a call that does not end.
    private ChildJvm busyErrands(Object... options) throws Exception {
        ChildJvm errands = errandsOnAll(2, options);
        ask(errands, "child");
        ask(errands, "hold-once");
        errands.await("a call is held");
        return errands;
    }

    /// They begin together, with nothing cached, and their jars have the same name.
    @Test
    @Tag("long")
    void hostsServeTwoRunsOfOneUserThatDoNotDisturbEachOther() throws Exception {
        Path edited = Files.writeString(
                folder.resolve("Errands.java"), Files.readString(ERRANDS).replace("first edition", "second edition"));
        int workers = room() > 2 ? 2 : 1;
        ChildJvm first = errands(workers);
        ChildJvm second = start(workers, edited, THUMBNAILS);
        ask(first, "await " + workers);
        ask(second, "await " + workers);

        assertEquals(times(workers, "first edition"), ask(first, "edition"));
        assertEquals(times(workers, "second edition"), ask(second, "edition"));
        ask(second, "hold-once");
        second.await("a call is held");
        finish(first);

        assertThumbnailsEqualThoseOfAPlainLoop(second);
        assertHas(ask(second, "release"), "Success");
        assertFalse(finish(second).contains("is lost"), second::output);
        assertEquals(0, linesWith(first, "a call is held"), first::output);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsUseWhatTheyWereGrantedAndOfferTheirResourcesAndLabels() throws Exception {
        ChildJvm errands = errandsOnAll(
                2,
                "--cpus=1",
                "--memory=512MB",
                "--resource=licence=1",
                "--resource=" + worker(2) + ":scanner=1",
                "--label=team=maps",
                "--label=" + worker(1) + ":disk=ssd");

        assertEquals(times(2, 1), ask(errands, "processors"));
        assertHeapIsAQuarterOf(512, errands);
        String both = List.of(worker(1), worker(2)).toString();
        assertEquals(both, ask(errands, "requiring licence"));
        assertEquals(both, ask(errands, "selecting team=maps"));
        assertEquals(times(1, worker(2)), ask(errands, "requiring scanner"));
        assertEquals(times(1, worker(1)), ask(errands, "selecting disk=ssd"));
        finish(errands);
        assertNothingIsLeft();
    }
}
