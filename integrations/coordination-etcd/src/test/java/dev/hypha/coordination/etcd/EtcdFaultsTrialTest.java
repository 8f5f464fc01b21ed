package dev.hypha.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.NodeMain;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.testkit.coordination.RegisterLoad;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three workers as processes, on a real etcd. Both are killed and paused.
@Tag("trial")
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class EtcdFaultsTrialTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final Map<String, ChildJvm> workers = new TreeMap<>();
    private final List<ClusterRuntime> clients = new ArrayList<>();
    private EtcdServers etcd;
    private Coordination client;

    @TempDir
    Path folder;

    private void start(int members, String... options) throws Exception {
        etcd = new EtcdServers(folder, members, options);
        Files.writeString(folder.resolve("peers"), "");
        startWorkers("a", "b", "c");
        client = connect();
    }

    private void startWorkers(String... names) throws IOException {
        Path config = Files.writeString(folder.resolve("node.properties"), "discovery=file:" + folder.resolve("peers"));
        for (String name : names) {
            workers.put(
                    name,
                    JvmCommand.of(
                                    NodeMain.class,
                                    "--name=" + name,
                                    "--listen=tcp://127.0.0.1:0",
                                    "--config=" + config,
                                    "--coordination=algorithm=etcd",
                                    "--coordination=etcd.endpoints=" + etcd.endpoints(),
                                    "--coordination=snapshot-bytes=100000")
                            .start());
        }
        Files.move(
                Files.write(
                        folder.resolve("new"),
                        workers.values().stream().map(ChildJvm::endpoint).toList()),
                folder.resolve("peers"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void killWorkers(String... names) {
        Stream.of(names).forEach(name -> workers.remove(name).close());
    }

    private Coordination connect() {
        clients.add(ClusterRuntime.builder()
                .client()
                .discovery("file:" + folder.resolve("peers"))
                .start());
        return Coordination.of(clients.getLast()).within(LONG);
    }

    @AfterEach
    void stop() {
        clients.forEach(ClusterRuntime::kill);
        workers.values().forEach(ChildJvm::close);
        Optional.ofNullable(etcd).ifPresent(EtcdServers::close);
    }

    private Registers<Long> numbers() {
        return client.registers("shop", Long.class);
    }

    private String leader() {
        return Await.value(
                        client::topology,
                        topology -> topology.leader().isPresent()
                                && topology.problems().isEmpty()
                                && topology.groups().getFirst().replicas().size() == 3)
                .leader()
                .orElseThrow()
                .name();
    }

    private JsonNode tellEtcd(String path, Map<String, ?> request) throws IOException {
        try (Gateway gateway = new Gateway(etcd.access())) {
            return gateway.post(path, request);
        }
    }

    private void compact() throws IOException {
        tellEtcd(
                "kv/compaction",
                Map.of(
                        "physical",
                        true,
                        "revision",
                        tellEtcd("kv/range", Map.of("key", new byte[] {1}))
                                .path("header")
                                .path("revision")
                                .asText()));
    }

    private void fault(int kind, int member) throws Exception {
        String leader = leader();
        switch (kind) {
            case 0 -> {
                killWorkers(leader);
                numbers().put("probe", 1L);
                startWorkers(leader);
            }
            case 1 -> {
                workers.get(leader).signal("STOP");
                numbers().put("probe", 1L);
                workers.get(leader).signal("CONT");
            }
            case 2 -> {
                etcd.kill(member);
                numbers().put("probe", 1L);
                etcd.start(member);
            }
            default -> {
                etcd.signal(member, "STOP");
                numbers().put("probe", 1L);
                etcd.signal(member, "CONT");
            }
        }
    }

    @Test
    void historiesAreLinearizableIncrementsCountOnceAndAHoldSurvives() throws Exception {
        start(3);
        RegisterLoad load = new RegisterLoad(
                Stream.generate(this::connect)
                        .limit(Trial.size(3, 8))
                        .map(each -> each.registers("history", Long.class))
                        .toList(),
                Reads.LINEARIZABLE,
                Trial.SEED);
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Long> increments = new FutureTask<>(() -> {
            long count = 0;
            for (; !isOver.get(); count++) {
                numbers().update("count", before -> before.orElse(0L) + 1);
            }
            return count;
        });
        Thread.startVirtualThread(increments);
        try (Hold hold = client.lock("shop/survivor", Duration.ofMinutes(1), LONG)) {
            for (int round = 0; round < Trial.size(12, 48); round++) {
                fault(round % 4, round % 3);
                numbers().put("round", 1L, hold.condition());
                long before = load.operations();
                Await.until(() -> load.operations() > before + 100);
            }
        }
        isOver.set(true);

        assertEquals(increments.get(), numbers().get("count").orElseThrow().value());
        assertEquals(List.of(), load.stopAndCheck(), "seed " + Trial.SEED);
        Await.value(
                client::check,
                report -> report.consistent()
                        && report.groups().getFirst().digests().size() == 3);
        System.out.println("trial: " + load.operations() + " operations and " + increments.get() + " increments");
    }

    @Test
    void withoutAMajorityOfEtcdCallsFailAndHoldsEndAndAfterAColdStartAllIsThere() throws Exception {
        start(3);
        CountDownLatch lost = new CountDownLatch(1);
        Hold hold = client.lock("shop/quorum", Duration.ofSeconds(3), LONG);
        hold.onLost(lost::countDown);
        Versioned<Long> written = numbers().put("kept", 7L);
        Registers<Long> hurried = client.within(Duration.ofSeconds(1)).registers("shop", Long.class);

        etcd.kill(0, 1);
        assertEquals(
                CoordinationException.Kind.UNAVAILABLE,
                assertThrows(CoordinationException.class, () -> hurried.get("kept"))
                        .kind());
        assertEquals(
                CoordinationException.Kind.UNAVAILABLE,
                assertThrows(CoordinationException.class, () -> hurried.put("other", 1L))
                        .kind());
        lost.await();

        etcd.kill(2);
        killWorkers("a", "b", "c");
        startWorkers("d");
        workers.get("d").await("waits for its store: etcd at");
        etcd.start(0, 1, 2);
        assertEquals(Optional.of(written), numbers().get("kept"));
        assertTrue(client.lock("shop/quorum", LONG, LONG).token() > written.revision());
    }

    @Test
    void aWatchMissesNothingThroughSnapshotsCompactionsAndTheReplacementOfAllWorkers() throws Exception {
        start(1);
        List<Long> seen = new CopyOnWriteArrayList<>();
        long from = numbers().put("before", 0L).revision();
        try (Subscription _ = numbers()
                .watch(
                        "watched",
                        from,
                        change -> seen.add(change instanceof Change.Put<Long> put ? put.value() : -1L))) {
            for (long number = 0; number < 30; number++) {
                numbers().put("watched", number);
                client.registers("filler", String.class).put("filler", "x".repeat(20_000));
                if (number % 10 == 5) {
                    compact();
                } else if (number == 20) {
                    killWorkers("a", "b", "c");
                    startWorkers("d", "e", "f");
                }
            }
            Await.until(() -> seen.contains(29L));
        }
        assertEquals(LongStream.range(0, 30).boxed().toList(), seen);
        try (SharedStore store = new EtcdStore(etcd.access())) {
            assertEquals(List.of(), store.log("0").read(1), "the first entry is still stored");
        }
    }

    @Test
    void anOperatorMovesTheLeaderAndReloadsAReplica() throws Exception {
        start(1);
        Versioned<Long> written = numbers().put("kept", 7L);
        String next = leader().equals("a") ? "b" : "a";

        client.moveLeader(0, new NodeId(next));
        assertEquals(next, leader());
        client.reload(0, new NodeId(next));

        assertEquals(Optional.of(written), numbers().get("kept"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> client.retire(new NodeId(next)))
                .getMessage()
                .contains("stop it"));
    }

    @Test
    void aFullQuotaIsNamedAndReadsGoOn() throws Exception {
        start(1, "--quota-backend-bytes=8000000");
        Versioned<Long> written = numbers().put("kept", 7L);
        Registers<String> filler = client.within(Duration.ofSeconds(5)).registers("filler", String.class);

        CoordinationException refusal = assertThrows(CoordinationException.class, () -> {
            while (true) {
                filler.put("filler", "x".repeat(100_000));
            }
        });
        assertTrue(refusal.getMessage().contains("compact and defragment etcd"), refusal::getMessage);
        assertEquals(Optional.of(written), numbers().get("kept"));

        compact();
        tellEtcd("maintenance/defragment", Map.of());
        for (JsonNode alarm :
                tellEtcd("maintenance/alarm", Map.of("action", "GET")).path("alarms")) {
            tellEtcd(
                    "maintenance/alarm",
                    Map.of(
                            "action",
                            "DEACTIVATE",
                            "alarm",
                            "NOSPACE",
                            "memberID",
                            alarm.path("memberID").asText()));
        }
        numbers().put("kept", 8L, written.unchanged());
    }

    @Test
    void runningNodesRefuseARestoredEtcdAndNewOnesContinueAboveAllTokens() throws Exception {
        start(1);
        numbers().put("count", 1L);
        etcd.kill(0);
        Path backup = folder.resolve("backup");
        assertEquals(
                0,
                new ProcessBuilder("cp", "-a", etcd.folderOf(0).toString(), backup.toString())
                        .start()
                        .waitFor());
        etcd.start(0);
        long token = client.lock("shop/lock", LONG, LONG).token();
        Await.value(
                client::check,
                report -> report.consistent()
                        && report.groups().getFirst().digests().size() == 3);

        etcd.kill(0);
        Files.move(etcd.folderOf(0), folder.resolve("lost"));
        Files.move(backup, etcd.folderOf(0));
        etcd.start(0);

        workers.values().forEach(worker -> worker.await("HYP-COORD-013"));
        Registers<Long> hurried = client.within(Duration.ofSeconds(3)).registers("shop", Long.class);
        assertTrue(assertThrows(CoordinationException.class, () -> hurried.get("count"))
                .getMessage()
                .contains("restored from a backup"));
        killWorkers("a", "b", "c");
        startWorkers("a");
        assertEquals(1, numbers().get("count").orElseThrow().value());
        assertTrue(connect().lock("shop/lock", LONG, LONG).token() > token);
    }
}
