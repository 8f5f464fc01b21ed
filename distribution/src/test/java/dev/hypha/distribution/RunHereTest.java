package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run` with workers on this machine. The tutorial's test runs its first example in this way.
@Tag("trial")
class RunHereTest extends RunFixture {
    @Test
    void argumentsInputAndExitCodeAreTheProgramsAndASummaryEndsTheRun() throws Exception {
        Files.writeString(folder.resolve("file"), "expanded");
        ChildJvm probe =
                run("--console", "--report=calls.jsonl", PROBE, "a b", "--class-path", "@file", "--help", "--", "");
        probe.await("arguments [a b, --class-path, @file, --help, --, ]");
        ask(probe, "greet hello");
        ask(probe, "fail 1");
        ask(probe, "fail 2");
        assertHas(nodesInConsole(probe), "worker-1", "worker-2");
        List<ProcessHandle> workers = probe.process().children().toList();
        tell(probe, "exit 7");

        assertHas(
                probe.endsWith(7),
                "[worker-1] printed hello",
                "[worker-2] printed hello",
                "logged hello",
                "hypha: 4 calls in ",
                "2 succeeded, 2 threw",
                "2 calls of Probe.fail threw java.lang.ArithmeticException",
                "bad input 1",
                "failed: input=1, input=2");
        assertEquals(
                Files.readAllLines(Path.of("src/test/resources/report-1.jsonl")),
                Files.readAllLines(folder.resolve("calls.jsonl")).stream()
                        .map(line -> line.replaceAll("worker-\\d", "worker-1")
                                .replaceAll("illis\":\\d+", "illis\":0")
                                .replaceAll("[-\\d]+T[:.\\d]+Z", "2027-01-01T00:00:00Z"))
                        .sorted()
                        .toList());
        assertEquals(
                List.of(false, false),
                workers.stream().map(ProcessHandle::isAlive).toList());
    }

    /// The console has a client of its own, which sees the same break.
    @Test
    void aWorkersDeathGetsOneWarningAndEndsItsCallWithinTheGrace() throws Exception {
        ChildJvm probe = run("--workers", 1, "--console", PROBE);

        assertHas(ask(probe, "halt 9"), "Lost");
        probe.await("worker-1: the worker is lost (exit code 9)");

        // None if the report of the exit is faster than the end of the socket.
        assertTrue(
                finish(probe).lines().filter(it -> it.contains("HYP-NET-017")).count() <= 1, probe::output);
    }

    @Test
    void aWorkerThatStopsAnsweringIsReplacedLongBeforeTheGraceEnds() throws Exception {
        ChildJvm probe = run("--workers", 1, PROBE);
        ask(probe, "greet hello");

        Programs.run(
                "kill",
                "-STOP",
                probe.process().children().findFirst().orElseThrow().pid());

        probe.await("worker-1: the worker is lost (it has stopped answering");
        probe.await("worker-1: the worker is back");
        ask(probe, "anywhere again");
        assertHas(finish(probe), "[worker-1] printed again");
    }

    @Test
    void aWorkerAndAProgramWhoseHeapsStayFullEndWithThatReason() throws Exception {
        heap = "-Xmx96m";
        // Without the grace, a slow machine kills the silent worker before it has said why it is silent.
        ChildJvm probe = hypha("run", "--workers", 1, "-J-Xmx48m", "--setting", "reconnect-grace=5m", PROBE);

        assertHas(ask(probe, "leak"), "Lost");
        probe.await("[worker-1] HYP-RUN-009 the worker ends, as its heap");
        probe.await("worker-1: the worker is lost (its heap stayed full)");

        tell(probe, "leak-here");
        assertHas(probe.endsWith(4), "HYP-RUN-009 the program ends, as its heap", "in a scope");
    }

    @Test
    void aGraphJobEndsWithoutAWordAboutPoliciesOrCalls() throws Exception {
        Files.writeString(folder.resolve("edges"), "1 2\n");
        Path program = Files.writeString(folder.resolve("Parts.java"), """
                import dev.hypha.DistributedRuntime;
                import dev.hypha.graph.*;
                import java.util.Map;

                public class Parts {
                    public static void main(String[] arguments) throws Exception {
                        JobSpec spec = JobSpec.named("parts")
                                .source("edges", Map.of("path", arguments[0]))
                                .algorithm("wcc", Map.of())
                                .build();
                        try (DistributedRuntime runtime = DistributedRuntime.open()) {
                            System.out.println(GraphCluster.submit(runtime, spec).join().vertices() + " vertices");
                        }
                    }
                }
                """);

        String output = run("--workers", 1, program, folder.resolve("edges")).endsWith(0);

        assertHas(output, "2 vertices");
        assertFalse(output.contains("HYP-AUTH") || output.contains("cut off"), output);
    }

    private static String nodesInConsole(ChildJvm run) throws Exception {
        URI nodes = URI.create(run.awaitGroup("the console is at (\\S+)#") + "api/v1/nodes");
        HttpRequest request = HttpRequest.newBuilder(nodes)
                .header("Authorization", "Bearer " + run.awaitGroup("#token=(\\S+)"))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    /// As `timeout` sends it, to the whole group.
    @Test
    void sigtermLeavesNoFilesOfCallsOrOfChildren() throws Exception {
        File temporary = Files.createDirectory(folder.resolve("tmp")).toFile();
        Files.writeString(folder.resolve("input"), "tea");
        prefix.add("setsid");
        ChildJvm run = run("--workers", 1, "-J-Djava.io.tmpdir=" + temporary, program("Scratch.java"), "input");
        run.await("it holds input");
        assertHas(List.of(temporary.list()).toString(), "hypha-files-", "hypha-tasks-", "hypha-processes-");

        Programs.run("kill", "-TERM", "--", -run.process().pid());
        var _ = run.awaitExit();
        Await.value(() -> List.of(temporary.list()), List::isEmpty);
    }

    /// `ThumbnailsTest` has the short form of the kill, and `RememberTest` that of the torn write.
    @Test
    @Tag("long")
    void aKilledBatchContinuesAndHasEachResultOnce() throws Exception {
        int calls = Trial.size(20_000, 100_000);
        ChildJvm first = run(program("Squares.java"), calls, 10, "done");
        first.await("result " + calls / 2 + " ");
        first.kill();
        first.awaitExit();
        try (Stream<Path> pieces = Files.list(folder.resolve("done/results-2"))) {
            Path last = pieces.filter(it -> it.getFileName().toString().startsWith("@"))
                    .max(Path::compareTo)
                    .orElseThrow();
            Files.write(last, Arrays.copyOf(Files.readAllBytes(last), (int) Files.size(last) / 2));
        }

        ChildJvm second = run(program("Squares.java"), calls, 10, "done");

        assertHas(second.endsWith(0), "HYP-CKPT-008", " results remembered");
        assertEquals(
                LongStream.range(0, calls).map(it -> it * it).boxed().toList(),
                column(second, 2).stream().sorted().toList());
        int remembered = Integer.parseInt(second.awaitGroup("^remembered (\\d+)"));
        assertHas(second.output(), String.format(Locale.ROOT, "hypha: %,d calls", calls - remembered));
        List<Long> times = column(first, 3);
        Trial.limit(
                "finished work that ran again",
                Duration.ofNanos(times.getLast() - times.get(remembered)),
                Duration.ofSeconds(1));
    }

    private static List<Long> column(ChildJvm squares, int index) {
        return squares.lines().stream()
                .filter(line -> line.matches("result( \\d+){3}"))
                .map(line -> Long.valueOf(line.split(" ", -1)[index]))
                .toList();
    }

    @Test
    void aDryRunListsWhatIsRememberedAndWouldRunAndStartsNothing() throws Exception {
        run("--workers=1", PAGES, 2, "echo read").endsWith(0);

        String output =
                run("--dry-run", "--report=calls.jsonl", PAGES, 40, "echo read").endsWith(0);

        assertHas(output, "would start 2 workers on this machine", "2 remembered, 38 would run", "number=3, number=4");
        assertFalse(output.contains("begins"), output);
        assertEquals(40, Files.readAllLines(folder.resolve("calls.jsonl")).size());
    }

    @Test
    void theProgramKeepsTheLocksAndRegistersOfItsWorkers() throws Exception {
        assertHas(run(program("Locked.java")).endsWith(0), "counted 10", "counted 20");
    }
}
