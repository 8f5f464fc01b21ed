package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --ssh` with a grace, against a real server behind a link that breaks.
@Tag("trial")
class RunThroughBreaksTest extends RunFixture {
    private static final int LINES_PER_SECOND = 20;

    @Test
    void aCallRunsOnceAndEachLineIsShownOnceThroughAResetSilenceAndASuspension() throws Exception {
        SshServer host = usedHost("big", ForwardedPort.LOGIN);
        Path counted = Files.createFile(folder.resolve("counted"));
        try (ForwardedPort calls = new ForwardedPort()) {
            ChildJvm probe = runOn("big", "--port", calls.port, "-J-Dhypha.run.missed-heartbeats=8", PROBE);
            ask(probe, "child");
            tell(probe, "count " + counted);
            awaitNewLine(probe, counted);

            host.link.cut(false);
            calls.reset();
            probe.await("HYP-NET-017");
            probe.await("to big has resumed");
            awaitNewLine(probe, counted);

            host.link.silence();
            awaitNewLine(probe, counted);

            probe.signal("STOP");
            for (int second = 0; second < Trial.size(10, 60); second++) {
                long next = Files.size(counted) + LINES_PER_SECOND;
                Await.until(() -> Files.size(counted) >= next);
            }
            probe.signal("CONT");
            Files.delete(counted);

            int lines = Integer.parseInt(probe.awaitGroup("counted -> (\\d+)"));
            probe.await("[big] line " + lines);
            assertEquals(
                    IntStream.rangeClosed(1, lines)
                            .mapToObj(it -> "[big] line " + it)
                            .toList(),
                    probe.lines().stream()
                            .filter(it -> it.matches("\\[big] (line .*|.*connection.*)"))
                            .toList());
            assertFalse(probe.output().matches("(?s).*(is lost|HYP-LAUNCH).*"), probe::output);
            probe.kill();
            host.assertClean();
        }
    }

    private static void awaitNewLine(ChildJvm probe, Path counted) throws IOException {
        probe.await("[big] line " + (Files.size(counted) + 2));
    }

    /// The forwarded port never refuses, so that is no proof of the worker's end.
    @Test
    void aWorkersEndIsReportedWithinTheGraceAndCtrlCInATerminalEndsItsSuccessor() throws Exception {
        SshServer host = usedHost("big", ForwardedPort.LOGIN + " JAVA_TOOL_OPTIONS='-Dof=host'");
        try (ForwardedPort calls = new ForwardedPort()) {
            ChildJvm probe = runOn("big", "--port", calls.port, PROBE);

            assertHas(ask(probe, "halt 9"), "Lost");
            probe.await("big: the worker is back");
            assertHas(probe.output(), "[big] last words", "the worker is lost (exit code 9)");
            ask(probe, "anywhere again");
            assertEquals("[host]", ask(probe, "property of"));

            host.link.redirect(PortClaims.next()); // the farewell has only the open connection
            for (ProcessHandle each : probe.process().descendants().toList()) {
                Programs.attempt("kill", "-INT", each.pid());
            }
            probe.signal("INT");
            probe.endsWith(130);
            host.assertClean();
        }
    }

    @Test
    void nothingIsLeftAfterTheGraceIfTheNetworkNeverReturns() throws Exception {
        SshServer host = usedHost("big", "");
        ChildJvm probe = runOn(
                "big", "--setting=reconnect-grace=2s", "-J-Dhypha.run.missed-heartbeats=" + Trial.size(8, 20), PROBE);
        ask(probe, "child");
        ask(probe, "flood 5000");
        probe.await("big: prints too fast");

        host.link.cut(true);

        host.assertClean();
        probe.await("big: the worker is lost");
    }
}
