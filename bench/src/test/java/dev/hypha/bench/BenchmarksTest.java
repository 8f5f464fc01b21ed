package dev.hypha.bench;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.bench.support.Size;
import dev.hypha.storage.s3.LocalS3;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.SharedClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs each benchmark once on a tiny input. A benchmark checks its own results, and fails if one is wrong.
@Timeout(180)
@Tag("process")
class BenchmarksTest {
    private static SharedJvm shared;

    @TempDir
    Path folder;

    @BeforeAll
    @Timeout(180)
    static void makeArchiveOfClasses() throws Exception {
        // The variable is for the javac with which a benchmark compiles its functions for a release.
        shared = new SharedJvm(tiny(SharedJvm.class).variables(Map.of("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")));
        var _ = SharedClasses.trainedBy(tiny(Training.class));
    }

    @AfterAll
    @Timeout(180)
    static void noBenchmarkHasLeftAThread() throws Exception {
        shared.end();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stream.StreamSpeed                              | exactly once on RocksDB
            graphs.GraphJobSpeed                            | rmat-8
            graphs.TextIdSpeed                              | rmat-8
            observation.ObservationOverhead                 | Processor time of a call
            calls.CallSpeed hypha                           | record of 1 MB
            calls.CallSpeed netty-codec-vt netty-echo       | record of 1 MB
            batches.BatchSpeed hypha hypha@c18b575          | every tenth call is long
            network.NetworkSpeed                            | hypha / ideal
            network.NetworkSpeed --relay                    | behind relays
            network.MillionCalls                            | time / ideal
            files.FileSpeed count-json                      | count by page and minute, JSON Lines
            files.FileSpeed count-csv                       | the same over CSV
            files.FileSpeed filter                          | a filter that writes JSON
            graphs.GraphSpeed                               | LCC
            graphs.GraphCheckpoints FOLDER 8                | of CPU time
            graphs.GraphProcesses FOLDER rmat-8             | of one thread
            cluster.FanOut                                  | ratio
            cluster.ClusterGrowth                           | of a stop
            code.CodeSpeed                                  | a metered call
            processes.ProcessSpeed                          | a batch of 20 ms calls
            """)
    void itsResultsAreRight(String command, String printed) throws Exception {
        assertHas(shared.run(wordsOf("dev.hypha.bench." + command)), printed);
    }

    /// It sets system properties and ends its JVM, so it cannot share one.
    @Test
    void theResultsOfCoordinationAreRight() throws Exception {
        check("dev.hypha.bench.coordination.CoordinationSpeed", "first write after a killed leader");
    }

    /// Workers claim and end a backlog in batches. The budget does not depend on the machine's speed.
    @Test
    void aDurableCallStaysWithinItsBudgetOfCommits() throws Exception {
        String table = check("dev.hypha.bench.durable.DurableSpeed --short", "submit to result");
        System.out.println(table);
        assertTrue(cell(table, "durable, 2 workers with 100 slots", 2) <= 0.25, table);
        assertTrue(cell(table, "submit to result", 1) <= 3, table);
    }

    /// The images of `lazy-model` do not fit the worker's heap, so a call fails if too many of them start.
    @Test
    void workloadsRunAsManyCallsAtOnceAsPays() throws Exception {
        assumeTrue(Installed.program("xz").isPresent(), "needs xz");
        String table = check("dev.hypha.bench.workloads.WorkloadSpeed", "postgres");

        assertTrue(atOnce(table, "program") <= 16, table);
        assertTrue(atOnce(table, "connection-pool") <= 700, table);
        assertTrue(atOnce(table, "only-waits") >= 50, table);
    }

    private static int atOnce(String table, String workload) {
        return (int) cell(table, workload, 4);
    }

    private static double cell(String table, String title, int column) {
        String row = table.lines()
                .filter(line -> line.startsWith("| " + title + " "))
                .findAny()
                .orElseThrow();
        return Double.parseDouble(row.split(" \\| ?", -1)[column]);
    }

    @Test
    void theBenchmarksOfJmhRun() throws Exception {
        check("org.openjdk.jmh.Main -f 0 -wi 0 -i 1 -r 1ms -foe true", "PlacementBenchmark");
    }

    /// These wait for leases to expire, or simulate a day.
    @Tag("long")
    @Timeout(600)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            calls.FirstCall                       | list of records
            coordination.RolloutSpeed             | admitting, running and ending
            sql.SqlSpeed                          | Q22
            alerts.AlertQuality                   | points a second
            endurance.Endurance --for 20s --seed 1 | all results were right
            """)
    void itsResultsAreRightUnderFaults(String command, String printed) throws Exception {
        check("dev.hypha.bench." + command, printed);
    }

    private List<String> wordsOf(String command) {
        return Stream.of(command.split(" +", -1))
                .map(word -> word.replace("FOLDER", folder.toString()))
                .toList();
    }

    private static JvmCommand tiny(Class<?> main, String... arguments) {
        return JvmCommand.of(main, arguments)
                .options(
                        "-D" + Size.TINY + "=true",
                        "-Djmh.ignoreLock=true",
                        "-Dhypha.bench.checkout=" + Checkout.rootFor("testing/compatibility/released"),
                        "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider");
    }

    /// Runs a benchmark in a JVM of its own.
    private String check(String command, String printed, String... options) throws Exception {
        List<String> words = wordsOf(command);
        // Not initialized, because a benchmark reads the properties of its own JVM.
        Class<?> main = Class.forName(words.getFirst(), false, getClass().getClassLoader());
        try (ChildJvm jvm = tiny(main, words.subList(1, words.size()).toArray(String[]::new))
                .options(options)
                .start()) {
            assertEquals(0, exitOf(jvm), jvm::output);
            assertTrue(jvm.output().contains(printed), jvm::output);
            return jvm.output();
        }
    }

    /// After a timeout, the output shows how far it has come.
    private static int exitOf(ChildJvm jvm) throws InterruptedException {
        try {
            return jvm.awaitExit();
        } catch (InterruptedException e) {
            System.out.println(jvm.output());
            throw e;
        }
    }

    @Test
    @Tag("long")
    void filesCrossASlowLink() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        // The command of the checkout could begin a build within this one.
        Path archive = Checkout.file("distribution/target/hypha/bin/hypha");
        assumeTrue(Files.exists(archive), "needs the archive of the module distribution");
        check(
                "dev.hypha.bench.transfers.TransferSpeed --alone small",
                "hypha / parallel",
                "-Dhypha.bench.command=" + archive);
    }

    @Test
    @Tag("long")
    void standInsJoinARun() throws Exception {
        Path archive = Checkout.file("distribution/target/hypha/bin/hypha");
        assumeTrue(Files.exists(archive), "needs the archive of the module distribution");
        check("dev.hypha.bench.cluster.IdleWorkers", "its sockets", "-Dhypha.bench.command=" + archive);
    }

    @Test
    @Tag("long")
    void pipelinesGiveTheResultsOfOneThread() throws Exception {
        Path archive = Checkout.file("distribution/target/hypha/bin/hypha");
        assumeTrue(Files.exists(archive), "needs the archive of the module distribution");
        check("dev.hypha.bench.shapes.ShapeSpeed", "warm / one thread", "-Dhypha.bench.command=" + archive);
    }

    @Test
    @Tag("long")
    void aStreamFromABucketIsRight() throws Exception {
        assumeTrue(LocalS3.isInstalled(), LocalS3.MISSING);
        check("dev.hypha.bench.files.BucketSpeed", "one large file");
    }
}
