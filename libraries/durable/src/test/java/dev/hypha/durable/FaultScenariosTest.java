package dev.hypha.durable;

import static dev.hypha.durable.ErrandsCalls.again;
import static dev.hypha.durable.ErrandsCalls.once;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.checkpoint.jdbc.Postgres;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/// Processes and databases that are killed, stopped or cut off.
@Tag("long")
@Tag("trial")
@Timeout(1_800)
@Tag("timed")
class FaultScenariosTest extends WithProcesses {
    @Test
    void durableTransactions() throws Exception {
        start("a", "b");
        Durable durable = client();
        Set<String> committed = new HashSet<>(Set.of("late"));
        try (Connection late = database.source().getConnection();
                Connection connection = database.source().getConnection()) {
            late.setAutoCommit(false);
            connection.setAutoCommit(false);
            durable.in(late).submit("late", once("late", 0));
            long began = System.nanoTime();
            for (int i = 0; i < Trial.size(100, 1_000); i++) {
                durable.in(connection).submit("t0", once("t0", 0));
                durable.in(connection).submit("t" + i, once("t" + i, 0));
                if (i % 2 == 0) {
                    connection.commit();
                    committed.add("t" + i);
                } else {
                    connection.rollback();
                }
            }
            awaitCount("$outcomes", committed.size() - 1);
            Await.until(() -> since(began).toSeconds() >= Trial.size(0, 60));
            late.commit();
        }
        awaitCount("$outcomes", committed.size());
        assertEquals(
                committed.stream().sorted().toList(),
                journal().stream().sorted().toList());
    }

    @Test
    void durableDroppedReplies() throws Exception {
        try (ReplyDropper proxy = new ReplyDropper(database);
                ExecutorService threads = Executors.newFixedThreadPool(8)) {
            TestDatabase direct = database;
            database = proxy.database();
            start("a");
            database = direct;
            List<Durable> clients =
                    Stream.generate(() -> clientOf(proxy.database())).limit(8).toList();
            proxy.dropRepliesTo("the-one-id", 12);
            for (Future<String> each : threads.invokeAll(clients.stream()
                    .<Callable<String>>map(client -> () -> insisting(() -> client.submit("the-one-id", once("x", 0)))
                            .join())
                    .toList())) {
                assertEquals("x", each.get());
            }
            assertTrue(proxy.dropped() >= 8, () -> "dropped " + proxy.dropped());

            // The worker loses the answers to its claims, and then those to its reports.
            for (String statement : List.of("SET state = 'running'", "'SUCCEEDED'")) {
                int before = proxy.dropped();
                proxy.dropRepliesTo(statement, 2);
                assertEquals(
                        statement,
                        clients.getFirst()
                                .submit("id" + before, once(statement, 0))
                                .join());
                Await.until(() -> proxy.dropped() == before + 2);
            }
            assertEquals(List.of("x", "SET state = 'running'", "'SUCCEEDED'"), journal());
        }
    }

    @Test
    void durableStoppedWorker() throws Exception {
        start("a");
        Durable durable = clientOf(database);
        Submitted<String> call = durable.submit("id", ErrandsCalls.stubborn());
        awaitCount("$queue WHERE checkpoint IS NOT NULL", 1);
        workers.get("a").signal("STOP");
        start("b");
        assertEquals("b from 7", call.join());

        Files.createFile(folder.resolve("go on"));
        workers.get("a").signal("CONT");
        Await.until(() -> !journal().isEmpty());
        workers.get("a").await("HYP-DUR-016");
        workers.get("a").terminateAndWait();
        assertEquals(List.of("refused"), journal());
        assertEquals("b from 7", call.join());
        assertEquals(1, database.count("$calls"));
    }

    @Test
    void durableOutages() throws Exception {
        start("a");
        ClusterRuntime runtime = clientRuntime();
        Durable durable = Durable.of(runtime);
        Postgres server = Postgres.shared();
        String readOnly = "SET default_transaction_read_only = off; ALTER SYSTEM SET default_transaction_read_only = ";
        Map<String, List<Executable>> faults = new LinkedHashMap<>();
        faults.put("cannot be used", List.of(server::kill, server::restart));
        faults.put("is read-only", List.of(() -> configure(readOnly + "on"), () -> configure(readOnly + "off")));
        faults.put(
                "is full",
                List.of(database::refuseWritesAsFull, () -> database.sql("DROP FUNCTION full_disk CASCADE")));
        for (var fault : faults.entrySet()) {
            String name = fault.getKey();
            Submitted<String> running = insisting(() -> durable.submit(name, again(name, 2_000)));
            Await.until(() -> journal().contains(name));
            assertAll(fault.getValue().getFirst());
            long broken = System.nanoTime();
            try {
                Await.until(() -> refusalOf(durable).matches("(?s)HYP-DUR-002.*" + name + ".*"));
                assertEquals("plain", runtime.spawn(once("plain", 0)).join());
                Await.until(() -> since(broken).toSeconds() >= Trial.size(7, 20)); // longer than the lease
            } finally {
                assertAll(fault.getValue().getLast());
            }
            long repaired = System.nanoTime();
            assertEquals(name, running.join());
            assertEquals(
                    "x",
                    insisting(() -> durable.submit("after " + name, once("x", 0)))
                            .join());
            Trial.limit("work after the database " + name, since(repaired), ofSeconds(10));
        }
    }

    private void configure(String statements) throws SQLException {
        try (Connection connection = database.source().getConnection();
                Statement statement = connection.createStatement()) {
            for (String each : (statements + "; SELECT pg_reload_conf()").split(";", -1)) {
                statement.execute(each);
            }
        }
    }

    private static String refusalOf(Durable durable) {
        try {
            return durable.submit(UUID.randomUUID().toString(), again("probe", 0))
                    .id();
        } catch (DurableException e) {
            return e.getMessage();
        }
    }

    @Test
    void durableSignals() throws Exception {
        int parents = Trial.size(30, 300);
        start("a", "b");
        Durable durable = client();
        for (int i = 0; i < parents; i++) {
            durable.submit("p" + i, ErrandsCalls.approved("p" + i), i % 3 == 0 ? Start.after(ofHours(1)) : Start.NOW);
        }
        awaitCount("$queue WHERE waiting IS NOT NULL", parents * 2 / 3);
        // A third has not started, a third waits on a living node, and a third on one that was killed.
        for (int third = 0; third < 3; third++) {
            if (third == 2) {
                workers.get("b").kill();
            }
            for (int i = third; i < parents; i += 3) {
                String id = "p" + i;
                assertTrue(insisting(() -> durable.signal(id, "approval", "ann")));
                assertFalse(insisting(() -> durable.signal(id, "approval", "eve")));
            }
        }
        advance(ofHours(1));
        killAll();
        start("a", "b");
        for (int i = 0; i < parents; i++) {
            String id = "p" + i;
            assertEquals(
                    id + " ann",
                    insisting(() -> durable.find(id, String.class))
                            .orElseThrow()
                            .join());
            assertFalse(durable.signal(id, "approval", "late"));
        }
        assertEquals(2L * parents, database.count("$calls"));
        assertEquals(parents, starts().size());
    }

    @Test
    void durableUpgrade() throws Exception {
        start("old", Map.of(), "a");
        Durable durable = clientOf(database);
        List<Submitted<Integer>> calls = IntStream.range(0, Trial.size(10, 200))
                .mapToObj(i -> durable.submit("c" + i, ErrandsCalls.added(new Errands.Amount(i))))
                .toList();
        assertEquals("x", durable.submit("known", once("x", 0)).join());
        calls.forEach(each -> assertHas(each.status().reason(), "no worker has the function"));

        workers.get("a").terminateAndWait();
        start("strict", Map.of(), "a");
        for (Submitted<Integer> each : calls) {
            assertEquals(
                    "HYP-DUR-019",
                    assertThrows(CallFailedException.class, each::join)
                            .failure()
                            .code());
        }

        workers.get("a").terminateAndWait();
        start("old", Map.of(), "a");
        calls.forEach(Submitted::retry);
        Await.until(() -> calls.getFirst().status().reason().contains("no worker has the function"));
        start("b");
        for (int i = 0; i < calls.size(); i++) {
            assertEquals(i, calls.get(i).join());
        }
    }

    @Test
    void durableRights() throws Exception {
        start("a");
        Durable durable = client();
        Submitted<String> waiting = durable.submit("waiting", once("x", 0), Start.after(ofDays(1)));
        Files.createFile(folder.resolve("forbid errands.once"));
        Files.createFile(folder.resolve("forbid state"));
        List.<Executable>of(waiting::status, waiting::join, waiting::cancel)
                .forEach(each -> WithWorkers.assertRefused("HYP-AUTH-001", each));
        advance(ofDays(1));
        Submitted<String> found =
                clientOf(database).find("waiting", String.class).orElseThrow();
        assertInstanceOf(
                Failure.Denied.class,
                assertThrows(CallFailedException.class, found::join).failure());

        database = TestDatabase.postgres();
        start("b");
        workers.get("b").await("HYP-DUR-011");
        for (int i = 0; i < 8; i++) {
            assertEquals("x", client().submit("c" + i, again("x", 0)).join());
        }
        assertEquals(0, database.count("$calls"));
    }
}
