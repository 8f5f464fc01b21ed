package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The screen and the routes for the batches of `hypha run --console`.
@Tag("trial")
class BatchConsoleTest extends RunFixture {
    private static final int INPUTS = Trial.size(300, 10_000);
    private static final int REMEMBERED = 40;
    private static final String SCRIPTS = "testing/system-tests/src/test/browser/";
    private static final String PROXY = "https://hub.test";

    private ChildJvm parcels(Object... options) throws IOException {
        Object[] program = {
            program("Parcels.java"), INPUTS, REMEMBERED, folder.resolve("gate-1"), folder.resolve("gate-2")
        };
        return run(join(program, join(options, "--console")));
    }

    private static ConsoleApi consoleOf(ChildJvm run) {
        return new ConsoleApi(URI.create(run.awaitGroup("the console is at (\\S+)")));
    }

    @Test
    void itsCountsAreThoseOfTheReportAfterRetriesAndTwoKilledWorkers() throws Exception {
        ChildJvm run = parcels("--report=calls.jsonl", "--url", PROXY + "/user/ann");
        ConsoleApi console = consoleOf(run);
        run.await("and at " + PROXY + "/user/ann/#token=" + console.token());
        console.await("batches", list -> list.get("total").asInt() == 2);

        killTheWorkerOf(INPUTS / 3, console, run);
        Files.createFile(folder.resolve("gate-1"));
        killTheWorkerOf(2 * INPUTS / 3, console, run);
        JsonNode held = console.await("batches/2", it -> it.at("/batch/done").asInt() == INPUTS - 1);
        assertEquals(INPUTS, held.at("/batch/total").asInt());
        JsonNode left = held.at("/batch/leftSeconds"); // a number only on a very slow machine
        assertTrue(left.isNull() || left.asDouble() >= 1, held::toString);
        Files.createFile(folder.resolve("gate-2"));
        run.await("all are weighed");

        JsonNode all = console.get("batches", "Origin", PROXY).get("all");
        JsonNode batch = console.get("batches/2");
        JsonNode failedCalls = console.get("failed-calls");
        String output = finish(run);
        System.out.println("the console: " + all + "\n" + output);

        List<JsonNode> report = new ArrayList<>();
        for (String line : Files.readAllLines(folder.resolve("calls.jsonl"))) {
            report.add(ConsoleApi.JSON.readTree(line));
        }
        assertEquals(
                Map.of(
                        "succeeded", all.get("succeeded").asLong(),
                        "remembered", all.get("remembered").asLong(),
                        "failed", all.get("failed").asLong()),
                report.stream()
                        .map(it ->
                                it.has("failure") ? "failed" : it.get("outcome").asText())
                        .collect(Collectors.groupingBy(outcome -> outcome, Collectors.counting())));
        assertEquals(
                report.stream()
                        .mapToLong(it -> Math.max(0, it.get("attempts").asLong() - 1))
                        .sum(),
                all.get("repeatedAttempts").asLong());
        assertEquals(
                all.get("failed").asLong(),
                failedCalls.get("total").asLong() + failedCalls.get("notKept").asLong());
        assertEquals(
                List.of(INPUTS, REMEMBERED, INPUTS / 100),
                List.of(
                        batch.at("/batch/done").asInt(),
                        batch.at("/batch/counts/remembered").asInt(),
                        batch.at("/batch/counts/failed").asInt()));
        assertEquals(
                report.stream()
                        .filter(it -> it.has("failure"))
                        .map(it -> it.get("name").asText())
                        .collect(Collectors.toSet()),
                Set.copyOf(batch.get("failed").findValuesAsText("name")));
    }

    /// Kills the process that holds an input, and waits until the console shows that input's next attempt.
    private static void killTheWorkerOf(int parcel, ConsoleApi console, ChildJvm run) {
        ProcessHandle worker = Await.value(
                        () -> run.process()
                                .children()
                                .filter(each -> run.output().contains(each.pid() + " holds parcel " + parcel + "."))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        int attempt = awaitAttempt(parcel, console, 1);
        worker.destroyForcibly();
        var _ = awaitAttempt(parcel, console, attempt + 1);
    }

    private static int awaitAttempt(int parcel, ConsoleApi console, int least) {
        return Await.value(
                () -> console.get("batches/2")
                        .get("running")
                        .valueStream()
                        .filter(it -> it.get("name").asText().equals("parcel-" + parcel))
                        .mapToInt(it -> it.get("attempts").asInt())
                        .sum(),
                attempt -> attempt >= least);
    }

    @Test
    void itsAddressOpensTheScreenOfTheBatch() throws Exception {
        Path scripts = Checkout.rootFor(SCRIPTS + "batches.mjs", SCRIPTS + "browser.mjs", SCRIPTS + "package-lock.json")
                .resolve(SCRIPTS);
        Optional<Path> chromium = Installed.program("chromium");
        assumeTrue(chromium.isPresent() && Files.exists(scripts.resolve("node_modules")), "it needs Chromium");
        ChildJvm run = parcels("--workers=1");
        ProcessBuilder script = new ProcessBuilder(
                "node", scripts.resolve("batches.mjs").toString(), String.valueOf(INPUTS), folder.toString());
        script.environment().put("CONSOLE", consoleOf(run).address().toString());
        script.environment().put("CHROMIUM", chromium.orElseThrow().toString());

        ChildJvm browser = closeAtEnd(ChildJvm.start(script.redirectErrorStream(true)));

        var _ = browser.endsWith(0);
    }

    @Test
    void aPortThatIsTakenEndsTheRunBeforeItsWorkersStart() throws Exception {
        Path logOfWorker = folder.resolve("worker-gc.log");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertHas(
                    parcels("--workers=1", "-J-Xlog:gc:file=" + logOfWorker, "--console-port", taken.getLocalPort())
                            .endsWith(1),
                    "hypha: HYP-API-009 the console cannot listen at 127.0.0.1:" + taken.getLocalPort(),
                    "with --console-port");
        }
        assertFalse(Files.exists(logOfWorker));
    }
}
