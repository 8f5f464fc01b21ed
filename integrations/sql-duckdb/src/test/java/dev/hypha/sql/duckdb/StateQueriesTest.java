package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.TaskInfo;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.spi.Table;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Queries over the state of three workers.
@Tag("trial")
@Tag("process")
class StateQueriesTest {
    private static final int TASKS = Trial.size(3_000, 330_000);

    /// One engine for all clusters, which saves the start of a child for each.
    private static Sql.Engine engine;

    @TempDir
    Path folder;

    private Nodes nodes;
    private ClusterRuntime client;
    private Sql sql;

    @BeforeAll
    static void startEngine() {
        engine = Sql.startEngine(1_000_000_000);
    }

    @AfterAll
    static void stopEngine() {
        engine.close();
    }

    @BeforeEach
    void start() {
        nodes = Nodes.start(
                folder,
                List.of(),
                "",
                (name, node) -> node.label("zone", "z-" + name)
                        .options(NodeOptions.DEFAULT.withConcurrency(20).withDrainTimeout(Duration.ofMillis(1))));
        client = nodes.cluster().client();
        sql = engine.of(client).waiting(Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Placement on(int worker) {
        return Placement.onNode(new NodeId(nodes.worker(worker)));
    }

    private void awaitRows(String expected, String query) {
        Await.value(() -> rows(sql, query), expected::equals);
    }

    @Test
    void aCountByFunctionMovesOneRowForEachFunctionAndNode() throws InterruptedException {
        for (int each = 0; each < TASKS; each++) {
            var _ = client.spawn((each % 2 == 0 ? WorkCalls.hold() : WorkCalls.await()).on(on(1 + each % 3)));
        }
        String query = "select function, count(*) from tasks group by function order by 1";
        awaitRows("work.hold " + TASKS / 2 + "; work.wait " + TASKS / 2, query);
        SqlReport report = sql.query(query).report();
        assertEquals(
                List.of(2L, 2L, 2L, 2L),
                report.steps().stream().map(SqlReport.Step::rows).toList());
        assertTrue(report.isComplete() && report.bytesMoved() < 300, report::toString);

        awaitRows("60", "select count(*) from tasks where state = 'RUNNING'"); // they start one after the other
        SqlResult running = sql.query(
                "select count(distinct id) from tasks where state = ? and attempt <= 1", TaskInfo.State.RUNNING);
        assertEquals("60", rows(running));
        assertEquals(20, running.report().steps().getFirst().rows());
        assertEquals("5", rows(sql, "select count(*) from (from tasks where lower(state) = 'running' limit 5)"));
    }

    @Test
    void everyTableCanBeReadAndJoined() throws InterruptedException {
        var _ = client.spawn(WorkCalls.fail().on(on(2)).named("=order 7")).outcome();
        awaitRows(
                "work.fail =order 7 z-" + nodes.worker(2) + " true",
                "select function, name, value, failure like '%out of stock%' from ended_tasks join labels using (node)"
                        + " where failed and key = 'zone' and ended_at > now() - interval 10 minute");
        assertEquals(
                "3",
                rows(sql, "select count(*) from nodes n join loads l on l.node = n.name where worker and slots = 20"));
        assertEquals("3", rows(sql, "select count(*) from functions where name = 'work.movable' and checkpointed"));
        for (String table : List.of("nodes", "resources", "tasks", "columns")) {
            assertTrue(sql.query("from " + table).report().isComplete());
        }
        assertFails(Kind.WRONG, sql, "select functoin from tasks", "\"function\"");
    }

    @Test
    void aProgramAddsATableOfRecords() throws InterruptedException {
        record Stock(String article, long count, Optional<Instant> soldAt) {}
        List<Object> asked = new ArrayList<>();
        Sql with = sql.with(Table.of("stock", "Articles.", Stock.class, (scan, rows) -> {
            asked.addAll(List.of(scan.columns(), scan.values("article")));
            rows.accept(new Stock("nail", Long.MAX_VALUE, Optional.empty()));
            rows.accept(new Stock("saw", 1, Optional.of(Instant.EPOCH)));
        }));
        assertEquals("saw", rows(with, "select article from stock where article in ('saw', 'axe')"));
        assertEquals(List.of(Set.of("article"), Optional.of(List.of("saw", "axe"))), asked);
        assertEquals("nail 9223372036854775807 NULL; saw 1 1970-01-01T00:00:00Z", rows(with, "from stock"));
        assertEquals("saw", rows(with, "select article from stock where count = '01'"));
        assertFails(
                Kind.INCOMPLETE,
                sql.with(Table.of("broken", "Nothing.", Stock.class, (_, _) -> {
                    throw new IllegalStateException("the store is down");
                })),
                "select count(*) from broken",
                "the store is down");
    }

    @Test
    void aSilentNodeIsNamedAndTheOthersAnswer() throws InterruptedException {
        IntStream.rangeClosed(1, 3).forEach(worker -> {
            var _ = client.spawn(WorkCalls.hold().on(on(worker)));
        });
        awaitRows("3", "select count(*) from tasks");
        nodes.cluster().pause(nodes.worker(2));
        Sql impatient = sql.waiting(Duration.ofMillis(500));
        SqlResult partial = Await.value(
                () -> impatient.query("select count(*) from tasks"),
                it -> it.report().missing().size() == 1);
        assertEquals("2", rows(partial));
        assertEquals(
                "node " + nodes.worker(2), partial.report().missing().getFirst().source());
        assertFails(Kind.INCOMPLETE, impatient.strict(), "from loads", nodes.worker(2));
        nodes.cluster().resumeAll();
    }

    @Test
    void aTaskThatADrainMovesIsNeverListedTwiceAsRunning() throws InterruptedException {
        IntStream.range(0, 18).forEach(_ -> {
            var _ = client.spawn(WorkCalls.movable());
        });
        String query = "select count(*), count(distinct id) from tasks where state = 'RUNNING'";
        awaitRows("18 18", query);
        Thread drains = Thread.ofVirtual()
                .start(() -> List.of(1, 2)
                        .forEach(worker -> nodes.cluster().drain(nodes.worker(worker), Duration.ofMillis(300))));
        do {
            List<Object> counts =
                    sql.waiting(Duration.ofSeconds(1)).query(query).rows().getFirst();
            assertEquals(counts.get(1), counts.get(0));
        } while (drains.isAlive());
        awaitRows(
                "18 " + nodes.worker(3) + " true",
                "select count(*), node, max(attempt) > 1 from tasks where state = 'RUNNING' group by node");
    }

    @Test
    void aNodeThatDrainsStillListsItsTasks() throws InterruptedException {
        JoinHandle<Void> held = client.spawn(WorkCalls.hold().on(on(1)));
        awaitRows("1", "select count(*) from tasks");
        Thread drain = Thread.ofVirtual().start(() -> nodes.cluster().drain(nodes.worker(1), Duration.ofMinutes(1)));
        awaitRows("DRAINING", "select state from nodes where name = '" + nodes.worker(1) + "'");
        assertEquals(held.id().toString(), rows(sql.strict(), "select id from tasks"));
        held.cancel();
        drain.join();
    }
}
