package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --slurm` on a login node that reaches only the ports of Slurm, and shares its home with three nodes.
@Tag("trial")
class RunOnSlurmTest extends SchedulerSuite {
    private Machines machines;

    @BeforeEach
    void startSlurm() throws Exception {
        machines = closeAtEnd(Machines.withSlurm(folder, 3));
        // The home has the nodes' cache. That of compiled programs stays the one of all tests.
        Path cache = Files.createDirectories(machines.folder.resolve("home/.cache/hypha/run"));
        Files.createSymbolicLink(cache.resolve("made"), Files.createDirectories(CACHE.resolve("hypha/run/made")));
    }

    @Override
    List<String> onUsersMachine() {
        List<String> login = List.of("env", "--unset=XDG_CACHE_HOME", "HOME=" + machines.folder + "/home", conf());
        return Stream.concat(machines.onUsersMachine().stream(), login.stream()).toList();
    }

    private String conf() {
        return "SLURM_CONF=" + machines.folder.resolve("slurm.conf");
    }

    private String runOnController(Object... words) throws InterruptedException {
        return machines.runOnGate(join(words, "env", conf()));
    }

    @Override
    List<Object> workers(int count) {
        return List.of("--slurm", count);
    }

    @Override
    List<String> leftOnHosts() throws Exception {
        return Stream.of(jobs("%j %T"), machines.processes(), machines.files())
                .flatMap(List::stream)
                .toList();
    }

    private List<String> jobs(String format) throws InterruptedException {
        return runOnController("squeue", "--noheader", "--format", format)
                .lines()
                .toList();
    }

    @Override
    void cutUsersLink() throws InterruptedException {
        machines.cutUsersLink();
    }

    @Override
    void blockBetweenHosts() throws InterruptedException {
        machines.blockBetweenHosts();
    }

    @Override
    Object[] roomForTwo() {
        return new Object[] {"--cpus=2", "--slurm-option=--partition=small"};
    }

    @Override
    String lackOfRoom() {
        return "(Resources|Priority)";
    }

    @Override
    long machines() throws InterruptedException {
        return jobs("%i").size();
    }

    /// An urgent job that needs all nodes preempts it.
    @Override
    void evict() throws InterruptedException {
        runOnController("srun", "--partition=urgent", "--nodes=3", "--exclusive", "--input=none", "true");
    }

    /// The program answers SIGTERM as `sox` does. Only its first run waits.
    @Test
    void hostsWhoseJobEndsDoNotPassHalfOfAProgramsOutputForItsResult() throws Exception {
        machines.fillCaches();
        Path begun = folder.resolve("begun");
        String script = "trap 'exit 0' TERM; printf first; mkdir " + begun + " && sleep 600; echo ' second'";
        ChildJvm run = start(1, "-J-Dhypha.run.signal-delay-millis=5000", PAGES, 1, script);
        Await.until(run::output, () -> Files.exists(begun));

        runOnController("scancel", jobs("%i").getFirst());

        assertHas(run.endsWith(0), "outcome: first second", "the worker is lost (its job was cancelled)");
    }

    @Test
    @Tag("long")
    void hostsWhoseJobsAreTooShortFailTheCallAndNameTheLimit() throws Exception {
        ChildJvm run = start(1, PAGES, 1, "sleep 3600");

        for (int job = 1; job <= 3; job++) {
            int begun = job;
            Await.until(run::output, () -> linesWith(run, "page 1 begins") == begun);
            String id = runOnController("squeue", "--noheader", "--states=running", "--format=%i");
            runOnController("scontrol", "update", "JobId=" + id.strip(), "EndTime=now+2");
        }

        assertHas(run.await("outcome: "), "time limit", "--time");
    }

    @Test
    @Tag("long")
    void hostsAreNotWaitedForWhileAllResultsAreRememberedAndAreWhenOneIsNot() throws Exception {
        start(1, PAGES, 2, "echo read").endsWith(0);
        Await.value(this::machines, count -> count == 0);
        runOnController("sbatch", "--nodes=3", "--exclusive", "--output=/dev/null", "--wrap=sleep 600");
        String other = jobs("%i").getFirst();

        assertHas(start(1, PAGES, 2, "echo read").endsWith(0), "2 results remembered");
        ChildJvm more = start(1, PAGES, 3, "echo read");
        more.await("no worker runs that could show whether sh has changed");
        runOnController("scancel", other);

        assertHas(more.endsWith(0), "running on worker-1", "1 succeeded; 2 results remembered");
    }

    @Test
    @Tag("long")
    void hostsDivideWholeNodesOrGetJobsOfTheirOwn() throws Exception {
        List<String> wholeNode = List.of("salloc", "--nodes=1", "--exclusive");
        ChildJvm step = startWithin(wholeNode, 1, ERRANDS, THUMBNAILS);
        assertEquals(
                "[" + ask(step, "processors").replaceAll("\\D", "") + "]",
                jobs("%C").toString());
        finish(step);

        ChildJvm own = startWithin(wholeNode, 1, "--own-jobs", ERRANDS, THUMBNAILS);
        ask(own, "await 1");
        assertEquals(2, machines());
        finish(own);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsOfAnUnknownPartitionAreRefused() throws Exception {
        assertRefused(errands(2, "--slurm-option=--partition=huge"), "invalid partition", "sinfo");
    }

    @Test
    @Tag("long")
    void hostsLargerThanAnyNodeAreRefused() throws Exception {
        assertRefused(errands(2, "--memory=64GB"), "Memory specification can not be satisfied", "--memory");
    }

    @Test
    @Tag("long")
    void hostsAreJobsOfTheSizeThatWasAskedForAlsoWithoutAFirewall() throws Exception {
        machines.openAllPorts();
        ChildJvm errands = errandsOnAll(2, "--cpus=2", "--memory=600MB", "--slurm-option=--time=7");

        assertEquals(times(2, "2 600M 7:00"), jobs("%C %m %l").toString());
        jobs("%j").forEach(name -> assertHas(name, "hypha-"));
        assertEquals(times(2, 2), ask(errands, "processors"));
        assertThumbnailsEqualThoseOfAPlainLoop(errands);
        finish(errands);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsUseWhatSlurmGrantsByDefault() throws Exception {
        ChildJvm errands = errandsOnAll(1);

        assertEquals(List.of("1 1000M"), jobs("%C %m"));
        assertEquals("[1]", ask(errands, "processors"));
        assertHeapIsAQuarterOf(1000, errands);
        finish(errands);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsAreStepsOfThePresentAllocation() throws Exception {
        List<String> allocation = List.of("salloc", "--job-name=mine", "--nodes=2", "--ntasks=2");
        ChildJvm errands = startWithin(allocation, 2, ERRANDS, THUMBNAILS);
        ask(errands, "await 2");

        assertEquals(List.of("mine"), jobs("%j"));
        assertEquals(times(2, jobs("%i").getFirst()), ask(errands, "variable SLURM_JOB_ID"));
        assertEquals(times(2, worker(1)), ask(errands, "relay " + worker(1)));
        assertThumbnailsEqualThoseOfAPlainLoop(errands);
        finish(errands);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsOnOneNodeOfAnAllocationDivideItsMemoryAndTakeOnePortAfterTheOther() throws Exception {
        List<String> allocation = List.of("salloc", "--nodes=1", "--ntasks=2", "--mem=2000M");
        ChildJvm errands =
                startWithin(allocation, 3, "--port=7101", "--slurm-option=--export=NONE", ERRANDS, THUMBNAILS);
        ask(errands, "await 2");

        errands.await("HYP-LAUNCH-009 1 of 3 workers wait for Slurm: job");
        assertHeapIsAQuarterOf(1000, errands);
        assertEquals(times(2, "first edition"), ask(errands, "edition"));
        assertHas(finish(errands), "port 7101 is taken, so this worker listens at 7102");
        assertNothingIsLeft();
    }

    /// The shortest limit is a minute, and Slurm looks twice a minute.
    @Test
    @Tag("long")
    void hostsThatMeetTheirTimeLimitAreReplaced() throws Exception {
        ChildJvm errands = errandsOnAll(1, "--slurm-option=--time=1");
        String job = jobs("%i").getFirst();
        ask(errands, "begin-batch");

        Await.until(() -> runOnController("scontrol", "show", "job", job).contains("JobState=TIMEOUT"));
        awaitStartsOfTheHeldCall(errands, 2);

        assertTheBatchSucceeds(errands);
        assertHas(errands.output(), "worker-1: the worker is back");
        assertFalse(errands.output().contains("HYP-LAUNCH-008"), errands::output);
    }

    /// The first run brings the code to the nodes.
    @Test
    void videosInACommonFolderDoNotPassTheProgram() throws Exception {
        Programs.need(Installed.program("ffmpeg").isPresent(), "ffmpeg");
        machines.fillCaches();
        Path scratch = folder.resolve("scratch");
        Path in = Files.createDirectories(scratch.resolve("in"));
        Object[] words = {"--common", scratch, TranscodeTest.SAMPLE, in, scratch.resolve("out")};
        film(in.resolve("first.avi"), 1);
        start(1, words).endsWith(0);
        Path video = film(in.resolve("second.avi"), Trial.size(3, 60));
        long before = trafficBytes();

        assertHas(start(1, words).endsWith(0), "1 succeeded", "1 result remembered");

        long traffic = trafficBytes() - before;
        assertTrue(traffic < Files.size(video) / 100, traffic + " bytes");
        Programs.run("ffmpeg", "-v", "error", "-i", video, folder.resolve("plain.mp4"));
        assertEquals(-1, Files.mismatch(folder.resolve("plain.mp4"), scratch.resolve("out/second.avi.mp4")));
        assertEquals(Set.of("in", "out"), Set.of(scratch.toFile().list()));
    }

    private static Path film(Path file, int seconds) throws InterruptedException {
        String picture = "color=duration=" + seconds + ":size=640x480";
        Programs.run("ffmpeg", "-v", "error", "-f", "lavfi", "-i", picture, "-c:v", "rawvideo", file);
        return file;
    }
}
