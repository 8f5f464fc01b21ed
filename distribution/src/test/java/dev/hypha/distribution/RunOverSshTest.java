package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --ssh` against real servers. Each home has a space, a quote and a dollar sign in its name.
@Tag("trial")
class RunOverSshTest extends RunFixture {
    @Test
    void eachBadHostGetsItsCauseAndTheReadmesExampleRunsOnTheGoodOne() throws Exception {
        SshServer good = host("chatty", "echo Welcome; echo 'no mail' >&2; printf 'no line break'");
        host("unknown", "").forgetHostKey();
        host("locked", "").forgetUserKey();
        host("down", "").crash();
        host("full", SshServer.withEmptyDiskAt("\"$HOME\""));
        host("foreign", "printf 'echo Plan9 mips' >uname; chmod +x uname; PATH=$HOME:$PATH\n" + withoutJava());

        ChildJvm run = runOn("chatty,unknown,locked,down,full,foreign", PRIMES);

        assertHas(
                run.endsWith(0),
                PRIMES_RESULT,
                "running on chatty (1 of 6 workers)",
                "unknown: HYP-LAUNCH-002 its host key is unknown",
                "locked: HYP-LAUNCH-002 the login is refused",
                "down: HYP-LAUNCH-002 SSH has failed",
                "full: HYP-LAUNCH-003",
                "No space left on device",
                "does not run on Plan9 mips");
        good.assertClean();
    }

    private static String withoutJava() throws InterruptedException {
        return "unset JAVA_HOME\n" + SshServer.withEmptyDiskAt("/usr/lib/jvm");
    }

    @Test
    void behindNatCallsTravelThroughSshAndItsResetsAndWorkersMeetAtTheirOwnAddresses() throws Exception {
        // Each worker listens at another address than the one that is dialled.
        SshServer one = usedHost("one", "export SSH_CONNECTION='127.0.0.1 1 127.0.0.2 22'");
        SshServer two = usedHost("two", "export SSH_CONNECTION='127.0.0.1 1 127.0.0.3 22'");
        Path counted = Files.createFile(folder.resolve("counted"));
        ChildJvm probe = runOn("one,two", PROBE);
        assertEquals(2, ask(probe, "relay two").split("worker=two", -1).length - 1, probe::output);

        tell(probe, "count " + counted);
        probe.await("] line 1");
        one.link.cut(false);
        two.link.cut(false);
        probe.await("has resumed");
        long written = Files.size(counted);
        Files.delete(counted);

        assertTrue(Integer.parseInt(probe.awaitGroup("counted -> (\\d+)")) > written, probe::output);
        assertHas(probe.output(), "calls travel through ssh, because this machine reaches no port of the workers");
        assertFalse(probe.output().matches("(?s).*(is lost|HYP-LAUNCH).*"), probe::output);
        probe.kill();
        one.assertClean();
        two.assertClean();
    }

    @Test
    void withoutAWorkerTheProgramDoesNotRun() throws Exception {
        host("down", "").crash();

        String output = runOn("down", PROBE).endsWith(1);

        assertHas(output, "down: HYP-LAUNCH-002", "HYP-LAUNCH-005");
        assertFalse(output.contains("arguments"), output);
    }

    @Test
    void aHostTakesTheVariablesOfItsPreparationAndItsTemporaryFolder() throws Exception {
        Path scratch = Files.createDirectories(folder.resolve("it's scratch"));
        usedHost("one", "");
        String prepare =
                "echo loading; while kill -0 $PPID; do sleep 1; done >/dev/null 2>&1 & export STAGE='a b' TMPDIR=\""
                        + scratch + "\"";

        String output = runOn("one", "--prepare", prepare, PAGES, 1, "echo $STAGE in $PWD")
                .endsWith(0);
        String failed = runOn("one", "--prepare", "echo no such module; false", PAGES, 1, "")
                .endsWith(1);

        assertHas(output, "outcome: a b in " + scratch);
        assertHas(failed, "no such module", "--prepare has failed");
    }

    @Test
    void aHostWithoutAHomeUsesAPrivateFolderAndMayKeepItsZone() throws Exception {
        Path foreign = Files.createDirectories(folder.resolve("foreign"));
        host("homeless", "export HOME=/proc/none TZ=America/Lima TMPDIR=" + folder);
        host("trapped", "export HOME=/proc/none TMPDIR=" + foreign + "; mkdir -m 777 $TMPDIR/hypha-run-$(id -u)");

        ChildJvm probe = runOn(
                "homeless,trapped",
                "--host-defaults",
                "--setting=reconnect-grace=0",
                "--env=KUBECONFIG",
                "-Dhttp.proxyPort=3128",
                PROBE);

        assertEquals("[America/Lima]", ask(probe, "property user.timezone"));
        assertEquals("[/dev/null]", ask(probe, "property KUBECONFIG"));
        assertEquals("[null]", ask(probe, "property http.proxyPort"));
        assertHas(
                finish(probe),
                "is no private folder",
                "running on homeless (1 of 2",
                "HYP-LAUNCH-006",
                "http.proxyPort",
                "a quarter of");
    }

    @Test
    @Tag("long")
    void aHostWithoutJavaGetsOneOnce() throws Exception {
        SshServer host = host("bare", withoutJava());

        ChildJvm first = runOn("bare", PROBE);
        assertHas(ask(first, "property java.home"), host.home.toString());
        assertHas(finish(first), "bare: has no Java 25");

        String again = finish(runOn("bare", PROBE));
        assertFalse(again.contains("sending") || again.contains("has no Java"), again);
    }

    @Test
    void twoRunsShareAHostButNoWorkerAndLeaveNothingAfterCtrlCOrAKill() throws Exception {
        SshServer host = host("big", "");
        int port = PortClaims.next();
        ChildJvm first = runOn("big", "--port", port, "-J-Dtext=it's `a` $b", PROBE);
        assertEquals("[it's `a` $b]", ask(first, "property text"));
        assertTrue(Double.parseDouble(first.awaitGroup("sending \\d+ files \\((\\S+) MB")) < 15, first::output);
        ChildJvm second = runOn("big", "-J-Xlog:class+load:file=../loaded", editedProbe());

        assertHas(ask(second, "greet you"), "second edition");
        assertEquals("[UTF-8]", ask(second, "property sun.jnu.encoding"));
        assertHas(second.output(), "big: sending Probe.jar (");
        assertTrue(
                Files.readString(host.home.resolveSibling("loaded")).contains("dev.hypha.core.Node source: shared"),
                "the classes of the first worker are archived");
        assertHas(ask(first, "greet me"), "first edition");
        assertEquals("connected", ask(first, "dial tcp://127.0.0.1:" + port));
        assertHas(ask(second, "dial tcp://127.0.0.1:" + port), "HYP-RUN-003", "HYP-SEC-");

        ask(first, "child");
        ask(second, "child");
        assertTrue(host.processes().size() >= 4, "two workers and their children");
        ask(first, "hook");
        first.signal("INT");
        second.kill();
        assertHas(first.endsWith(130), "4 succeeded");
        host.assertClean();
    }

    @Test
    void withoutAGraceAWorkerEndsOnALinkThatHangsAndCallsWaitUntilItIsBack() throws Exception {
        SshServer host = usedHost("big", "");
        ChildJvm probe = runOn(
                "big",
                "--setting=reconnect-grace=0",
                "-J-Xmx128m",
                "-J-Dhypha.run.missed-heartbeats=" + Trial.size(8, 20),
                PROBE);
        ask(probe, "child");
        List<ProcessHandle> before = host.processes();

        host.link.silence();
        Await.value(host::processes, now -> Collections.disjoint(now, before));
        host.crash();
        tell(probe, "anywhere later");
        probe.await("big: HYP-LAUNCH-002");
        host.boot();

        probe.await("anywhere later -> Greeting");
        assertEachLineOfAFloodIsShownOrCounted(probe);
        assertHas(probe.output(), "big: the worker is lost", "big: the worker is back");
        host.assertClean();
    }
}
