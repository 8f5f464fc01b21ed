package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.ClusterNode;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.NodeMain;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Queries over three worker processes that are stopped and killed.
@Tag("long")
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class ProcessFaultsTest {
    private static final String SUM = "select sum(n) from parts";

    @TempDir
    Path folder;

    private final List<ChildJvm> workers = new ArrayList<>();
    private final List<String> peers = new ArrayList<>();
    private ClusterRuntime client;
    private Sql sql;

    @BeforeEach
    void start() throws IOException, SQLException, InterruptedException {
        for (int each = 1; each <= 3; each++) {
            Path parts = Queries.parquet(
                    folder.resolve(each + ".parquet"), "select " + (int) Math.pow(10, each - 1) + " as n, 'a' as s");
            Path config = Files.writeString(
                    folder.resolve(each + ".yaml"),
                    "sql: {folder: '" + folder + "', memory-bytes: 300000000," + " tables: {parts: '" + parts
                            + "'}, same-on-all: {copies: '" + folder.resolve("1.parquet") + "'}}");
            List<String> arguments =
                    new ArrayList<>(List.of("--name=w" + each, "--listen=tcp://127.0.0.1:0", "--config=" + config));
            peers.forEach(peer -> arguments.add("--peer=" + peer));
            workers.add(JvmCommand.of(NodeMain.class.getName(), arguments).start());
            peers.add(workers.getLast().endpoint());
        }
        client = connect();
        sql = Sql.of(client);
        Await.value(() -> rows(sql.waiting(Duration.ofMinutes(1)), SUM), "111"::equals);
    }

    private ClusterRuntime connect() {
        return ClusterRuntime.builder()
                .client()
                .peers(peers.toArray(String[]::new))
                .start();
    }

    @AfterEach
    void stop() {
        client.kill();
        workers.forEach(ChildJvm::close);
    }

    private List<ProcessHandle> enginesOfWorkers() {
        return workers.stream()
                .flatMap(each -> Queries.engines(each.process().toHandle()).stream())
                .toList();
    }

    /// Returns once fragments of the query work on some nodes.
    private FutureTask<SqlResult> begin(Sql on, String query, int fragments) {
        FutureTask<SqlResult> task = new FutureTask<>(() -> on.query(query));
        Map<ProcessHandle, Duration> before = new HashMap<>();
        enginesOfWorkers()
                .forEach(each -> before.put(each, each.info().totalCpuDuration().orElseThrow()));
        Thread.ofVirtual().start(task);
        Await.until(() -> before.keySet().stream()
                        .filter(each -> each.info()
                                        .totalCpuDuration()
                                        .orElseThrow()
                                        .minus(before.get(each))
                                        .toMillis()
                                > 300)
                        .count()
                >= fragments);
        return task;
    }

    /// A query that takes long on each node where a condition holds.
    private static String slow(String table, String condition, int length) {
        return "select sum(n) from " + table + " where levenshtein(repeat(s, case when " + condition + " then " + length
                + " else 1 end), repeat('b', " + length + ")) > 0";
    }

    @Test
    void aStoppedNodeIsNamedWithinTheDeadline() throws IOException, InterruptedException {
        workers.get(1).signal("STOP");
        SqlResult result = sql.within(Duration.ofSeconds(15)).query(SUM);
        assertEquals("101", rows(result));
        assertHas(result.report().missing(), "node w2");
        Await.until(() -> client.view().nodes().stream().anyMatch(node -> node.state() == ClusterNode.State.DEAD));
        assertHas(sql.query("from tasks").report().missing(), "node w2", "dead");
        workers.get(1).signal("CONT");
        Await.value(() -> rows(sql, SUM), "111"::equals);
    }

    @Test
    void aNodeThatIsKilledInItsAnswerGivesNothingAndLeavesNoChild() throws InterruptedException, ExecutionException {
        FutureTask<SqlResult> query = begin(sql, slow("parts", "n = 10", 1_000_000), 1);
        ProcessHandle child =
                Queries.engines(workers.get(1).process().toHandle()).getFirst();
        workers.get(1).kill();
        assertEquals("101", rows(query.get()));
        assertHas(query.get().report().missing(), "node w2");
        Await.until(() -> child.info().commandLine().isEmpty());
    }

    @Test
    void anotherNodeRepeatsAPartThatIsTheSameOnAll() throws InterruptedException, ExecutionException {
        FutureTask<SqlResult> query = begin(sql.strict(), slow("copies", "true", 30_000), 1);
        workers.getFirst().kill();
        assertEquals("1", rows(query.get()));
        assertEquals("w2", query.get().report().steps().getFirst().node());
    }

    @Test
    void aCancellationOrALostClientEndsAllFragments() throws InterruptedException {
        begin(sql, slow("parts", "true", 1_000_000), 3).cancel(true);
        awaitNoEngines("a cancellation");
        assertEquals("111", rows(sql, SUM));
        ClusterRuntime other = connect();
        var _ = begin(Sql.of(other), slow("parts", "true", 1_000_000), 3);
        other.kill();
        awaitNoEngines("the loss of the client");
    }

    private void awaitNoEngines(String after) {
        long begun = System.nanoTime();
        Await.until(() -> enginesOfWorkers().isEmpty());
        System.out.printf("nothing ran %d ms after %s%n", (System.nanoTime() - begun) / 1_000_000, after);
    }

    @Test
    void twentyQueriesBeyondTheirBudgetFailWhileCallsGoOn() throws InterruptedException {
        long quiet = p99Micros(calls -> calls < 4_000);
        FutureTask<Void> queries = new FutureTask<>(
                () -> {
                    for (int each = 0; each < 20; each++) {
                        assertFails(
                                Kind.TOO_LARGE,
                                sql,
                                "select max(length(repeat(s, 2000000000 + n))) from parts",
                                "on node w",
                                "sql.memory-bytes");
                    }
                },
                null);
        Thread.ofVirtual().start(queries);
        System.out.printf(
                "p99 of calls: %d us alone, %d us beside the queries%n", quiet, p99Micros(_ -> !queries.isDone()));
        assertDoesNotThrow(() -> queries.get());
        assertEquals("111", rows(sql, SUM));
    }

    private long p99Micros(IntPredicate goesOn) throws InterruptedException {
        List<Long> times = new ArrayList<>();
        while (goesOn.test(times.size())) {
            long begun = System.nanoTime();
            client.spawn(WorkCalls.nothing()).join();
            times.add((System.nanoTime() - begun) / 1_000);
            Thread.sleep(1);
        }
        return times.stream().sorted().toList().get(times.size() * 99 / 100);
    }
}
