package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --on` with an SSH host whose workers are its own processes.
@Tag("trial")
class RunOnHostTest extends DetachedFixture {
    @Override
    Object[] place() {
        return new Object[] {"--on", "login", "--on-config", "ssh_config"};
    }

    @Test
    void theRunGoesOnWithoutTheConnectionAndEachLineComesOnce() throws Exception {
        SshServer login = host("login", "");
        variables.put("TZ", "Asia/Tokyo");
        variables.put("TOKEN", "a 'b'\n$c");
        ChildJvm run = night(3, "--workers=1", "--env", "TOKEN");
        run.await(HALF);

        login.link.cut(true);
        run.await("The run does not need this machine; trying again");
        dawn();
        Await.until(() -> Files.exists(login.home.resolve(".local/state/hypha/runs/night-1/end.json")));
        login.link.cut(false);

        assertHas(
                assertWhole(run, 3),
                "night-1 runs on login in " + login.home,
                "zone Asia/Tokyo, token of 8",
                "the connection is back");
        Await.value(login::processes, List::isEmpty);
    }

    @Test
    @Tag("long")
    void ctrlCStopsARunAndAClosedTerminalDoesNot() throws Exception {
        SshServer login = host("login", "");
        ChildJvm first = night(0, "--workers=1");
        first.await(HALF);
        Files.createDirectory(login.home.resolve("second"));
        ChildJvm second = night(0, "--workers=1", "--on-dir", "~/second");
        second.await(HALF);

        first.signal("INT");
        second.signal("HUP");

        assertHas(
                first.endsWith(143),
                "night-1 was stopped; to repeat it: hypha runs again --on login --on-config ssh_config night-1");
        second.endsWith(129);
        assertHas(row("night-2"), "running");
        dawn();
        assertWhole(runs("attach", "night-2"), 0);
        assertTrue(Files.isDirectory(login.home.resolve("second/remembered")));
        Await.value(login::processes, List::isEmpty);
    }

    @Test
    @Tag("long")
    void theHostGetsTheConsoleAndTheUserACommandThatForwardsItsPort() throws Exception {
        SshServer login = host("login", "");
        ChildJvm run = night(0, "--workers=1", "--console");
        run.await(HALF);

        assertHas(assertConsoleShowsHalf("night-1", run), "keep this running: ssh -F ssh_config -N -L ", " login");

        dawn();
        assertWhole(run, 0);
        assertHas(runs("console", "night-1").endsWith(1), "night-1 has ended");
        Await.value(login::processes, List::isEmpty);
    }

    @Test
    @Tag("long")
    void aPathOfThisMachineGetsAHint() throws Exception {
        SshServer login = host("login", "");
        Files.createDirectory(folder.resolve("photos"));

        ChildJvm run = run(join(new Object[] {HostsFixture.THUMBNAILS, "photos", "small"}, place()));

        assertHas(run.endsWith(1), "photos exists on this machine, but not for the run in " + login.home + " on login");
        assertHas(night(0, "--on-dir", "nowhere").endsWith(1), "login: HYP-LAUNCH-011", "nowhere does not exist");
    }
}
