package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --detach` on this machine.
@Tag("trial")
class DetachedRunTest extends DetachedFixture {
    private static final String SECRET = "open-sesame-4711";

    @Override
    Object[] place() {
        return new Object[0];
    }

    private List<ProcessHandle> processesOfRuns() {
        return ProcessHandle.allProcesses()
                .filter(each -> Network.commandOf(each).contains(folder + "/state"))
                .toList();
    }

    @AfterEach
    void killRuns() {
        processesOfRuns().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void aRunOutlivesItsCommandAndIsStoppedAndRepeated() throws Exception {
        variables.put("TOKEN", SECRET);
        assertHas(
                night(
                                3,
                                "--detach",
                                "-o",
                                "json",
                                "--console",
                                "--workers=1",
                                "--env",
                                "TOKEN",
                                "-Dpin=" + SECRET + "0")
                        .endsWith(0),
                "\"name\" : \"night-1\"");
        ChildJvm attached = runs("attach", "night-1");
        attached.await(HALF);
        assertConsoleShowsHalf("night-1", attached);
        attached.signal("INT");
        assertHas(attached.endsWith(130), "token of 16, input of 0");

        assertHas(runs("again", "night-1").endsWith(1), "HYP-LAUNCH-011 night-1 has not ended");
        assertEquals(
                List.of(),
                ProcessHandle.allProcesses()
                        .map(Network::commandOf)
                        .filter(it -> it.contains(SECRET))
                        .toList());
        assertEquals("", Programs.attempt("grep", "-rlsw", SECRET, folder).output());
        assertHas(runs("stop", "night-1").endsWith(0), "night-1 has ended: stopped");
        Await.value(this::processesOfRuns, List::isEmpty);

        dawn();
        variables.remove("TOKEN");
        assertHas(runs("again", "night-1").endsWith(2), "write TOKEN=VALUE hypha runs again night-1");
        variables.put("TOKEN", SECRET);
        assertHas(assertWhole(runs("again", "night-1"), 3), "night-2 runs in " + folder, "2 results remembered");
        assertHas(row("night-2"), "failed 3", "2 succeeded; 2 results remembered");
    }

    @Test
    @Tag("long")
    void aRunEndsWithItsRecorderAndNeverCountsAsASuccess() throws Exception {
        night(0, "--detach").endsWith(0);
        ChildJvm attached = runs("attach", "night-1");
        attached.await(HALF);

        processesOfRuns().stream()
                .filter(each -> Network.commandOf(each).contains("RecorderMain"))
                .forEach(ProcessHandle::destroyForcibly);

        assertHas(attached.endsWith(137), "HYP-LAUNCH-012 night-1 was killed", "hypha runs again night-1");
        Await.value(this::processesOfRuns, List::isEmpty);
        assertHas(runs("rm", "night-1").endsWith(0), "deleted night-1");
        assertHas(runs("ls").endsWith(0), "no runs");
    }

    @Test
    @Tag("long")
    void aStartThatFailsShowsItsMessageAndItsExitCode() throws Exception {
        assertHas(night(0, "--detach", "--cpus", 0).endsWith(2), "--cpus must be at least 1, was 0");
    }

    @Test
    @Tag("long")
    void anotherUserCanNeitherReadNorStopARun() throws Exception {
        Programs.need(System.getProperty("user.name").equals("root"), "root");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        night(0, "--detach").endsWith(0);
        Path run = folder.resolve("state/hypha/runs/night-1");

        for (String command : List.of("ls $0", "cat $0/output-0", "touch $0/stop")) {
            assertHas(
                    Programs.attempt(
                                    "setpriv",
                                    "--reuid=65534",
                                    "--regid=65534",
                                    "--clear-groups",
                                    "env",
                                    "LC_ALL=C",
                                    "sh",
                                    "-c",
                                    command,
                                    run)
                            .output(),
                    "Permission denied");
        }

        dawn();
        assertWhole(runs("attach", "night-1"), 0);
    }
}
