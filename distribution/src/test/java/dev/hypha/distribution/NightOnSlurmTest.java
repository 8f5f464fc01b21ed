package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --on LOGIN --slurm`. All names begin with `hosts`, by which `./hypha trial hosts` finds them.
@Tag("trial")
@Tag("long")
class NightOnSlurmTest extends DetachedFixture {
    private static final Duration GRACE = Duration.ofSeconds(3);
    private static final Object[] ON_SLURM = {"--slurm", 1, "--setting", "reconnect-grace=" + GRACE.toSeconds() + "s"};

    private Machines machines;

    @BeforeEach
    void startSlurm() throws Exception {
        machines = closeAtEnd(Machines.withSlurm(folder, 2));
        prefix.addAll(machines.onUsersMachine());
    }

    @Override
    Object[] place() {
        return new Object[] {"--on", "gate", "--on-config", machines.folder.resolve("ssh_config")};
    }

    private List<String> jobs() throws InterruptedException {
        return machines.runOnGate(
                        "env",
                        "SLURM_CONF=" + machines.folder.resolve("slurm.conf"),
                        "squeue",
                        "--noheader",
                        "--format=%j")
                .lines()
                .toList();
    }

    private void assertNothingRuns() {
        Await.value(this::jobs, List::isEmpty);
        Await.value(machines::processes, List::isEmpty);
    }

    /// A kill loses the results of the last moment.
    private void awaitRememberedHalf(ChildJvm run) {
        run.await(HALF);
        File pieces = machines.folder.resolve("home/remembered/results-2").toFile();
        Await.until(() -> Stream.ofNullable(pieces.list()).flatMap(Stream::of).anyMatch(it -> it.startsWith("@")));
    }

    @Test
    void hostsFinishARunWhileTheUserIsCutOffForTenTimesTheGrace() throws Exception {
        ChildJvm run = night(3, ON_SLURM);
        run.await(HALF);

        machines.cutUsersLink();
        Thread.sleep(GRACE.multipliedBy(10));
        dawn();
        assertNothingRuns();
        machines.restoreUsersLink();

        assertFalse(assertWhole(run, 3).contains("the worker is lost"), run::output);
        assertWhole(runs("attach", "night-1"), 3);
    }

    @Test
    void hostsAreFreedWhenTheLoginNodeIsKilledAndAgainFinishesTheBatch() throws Exception {
        ChildJvm run = night(0, ON_SLURM);
        awaitRememberedHalf(run);

        machines.killProcessesOf("gate");

        assertHas(run.endsWith(137), "HYP-LAUNCH-012");
        assertHas(row("night-1"), "killed 137");
        assertNothingRuns();
        dawn();
        assertHas(assertWhole(runs("again", "night-1"), 0), " remembered");
        assertNothingRuns();
    }

    /// As at a logout that kills a user's processes one by one. `srun` passes the farewell on, and frees nothing.
    @Test
    void hostsAreFreedWhenTheProgramIsKilledJustBeforeItsSrun() throws Exception {
        awaitRememberedHalf(night(0, ON_SLURM));
        List<ProcessHandle> all = machines.processesOf("gate");

        all.stream()
                .filter(each -> Network.commandOf(each).contains("bin/java "))
                .forEach(ProcessHandle::destroyForcibly);
        Thread.sleep(100);
        all.forEach(ProcessHandle::destroyForcibly);

        assertNothingRuns();
    }

    @Test
    void hostsRunTheProgramInAHeadJobAndItsWorkersInTheirOwn() throws Exception {
        assertHas(
                night(0, join(ON_SLURM, "--detach", "--head-option=--begin=now+1hour"))
                        .endsWith(0),
                "waits for its head job");
        assertHas(row("night-1"), "queued");
        assertHas(runs("stop", "night-1").endsWith(0), "stopped");
        assertHas(
                night(0, join(ON_SLURM, "--head-option=--partition=none")).endsWith(1),
                "sbatch has refused the head job");

        night(0, join(ON_SLURM, "--detach", "--head-job")).endsWith(0);
        ChildJvm attached = runs("attach", "night-2");
        attached.await(HALF);
        attached.terminateAndWait();
        Await.value(
                () -> machines.processesOf("gate").stream()
                        .map(Network::commandOf)
                        .toList(),
                List::isEmpty);
        assertEquals(2, jobs().size());
        assertHas(runs("stop", "night-2").endsWith(0), "stopped");
        assertNothingRuns();

        dawn();
        assertHas(assertWhole(runs("again", "night-2"), 0), "2 results remembered");
        assertNothingRuns();
    }

    /// The commands are those of the guide, with this cluster's names.
    @Test
    void hostsRunTheBatchOfTheGuide() throws Exception {
        Programs.need(Installed.program("ffmpeg").isPresent(), "ffmpeg");
        Path scratch = folder.resolve("scratch");
        Files.createDirectory(scratch);
        Path video = TranscodeTest.video(
                Files.createDirectory(folder.resolve("videos")).resolve("holiday.avi"));
        Files.createSymbolicLink(folder.resolve("samples"), Programs.HOME.resolve("samples"));
        String config = machines.folder.resolve("ssh_config").toString();
        String script = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Programs.page("docs/long-runs.md").split("\n## ", -1)[1])
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("bin/hypha", "hypha")
                .replace("--on login", "--on gate --on-config " + config)
                .replace("scp -r", "scp -F " + config + " -O -r")
                .replace("login:", "gate:")
                .replace("/scratch/ann", scratch.toString())
                .replaceAll("--slurm \\d+ --cpus \\d+", "--slurm 2");

        String output = Programs.run(join(
                new Object[] {
                    "env",
                    "-C",
                    folder,
                    "XDG_CACHE_HOME=" + CACHE,
                    "JDK_JAVA_OPTIONS=-Xshare:auto",
                    "bash",
                    "-ec",
                    script
                },
                prefix.toArray()));

        assertHas(output, "1 would run", "1 succeeded");
        Programs.run("ffmpeg", "-v", "error", "-i", video, folder.resolve("plain.mp4"));
        assertEquals(-1, Files.mismatch(folder.resolve("plain.mp4"), folder.resolve("converted/holiday.avi.mp4")));
        assertNothingRuns();
    }
}
