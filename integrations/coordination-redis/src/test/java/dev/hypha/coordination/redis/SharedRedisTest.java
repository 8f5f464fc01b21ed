package dev.hypha.coordination.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ConfiguredRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.internal.CoordinationService;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/// Who may use one Redis, and what happens when it is small.
@Tag("process")
@Timeout(180)
class SharedRedisTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private RedisServer redis;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        redis = new RedisServer(folder);
        started.push(redis);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    /// A process that has only variables.
    private DistributedRuntime open(String... more) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "HYPHA_COORDINATION_ALGORITHM", "redis",
                "HYPHA_COORDINATION_REDIS_URL", redis.url(),
                "HYPHA_COORDINATION_REDIS_TIMEOUT", "60s",
                "HYPHA_COORDINATION_ELECTION_TIMEOUT", "60s"));
        Stream.of(more).map(each -> each.split("=", 2)).forEach(each -> variables.put(each[0], each[1]));
        DistributedRuntime runtime = ConfiguredRuntime.start(ClusterConfig.ofEnvironment(variables), _ -> {}, _ -> {});
        started.push(runtime);
        return runtime;
    }

    private static Coordination patient(DistributedRuntime runtime) {
        return Coordination.of(runtime).within(MINUTE);
    }

    private static void awaitRefusal(DistributedRuntime runtime, String text) {
        Coordination hasty = Coordination.of(runtime).within(Duration.ofMillis(200));
        Await.value(
                () -> String.valueOf(assertThrows(CoordinationException.class, () -> hasty.tryLock("office", HOUR))
                        .getMessage()),
                message -> message.contains(text));
    }

    @Test
    void aProcessWithoutANetworkUsesTheStoreAndASecondOneIsToldWhatItLacks() throws Exception {
        DistributedRuntime first = open();
        Hold hold = patient(first).lock("office", HOUR, HOUR);
        patient(first).registers("office", Long.class).put("count", 1L);
        assertFalse(Coordination.isReplicated(first));

        awaitRefusal(open(), "set listen, and peers or discovery");
        assertTrue(patient(open("HYPHA_MODE=local")).tryLock("office", HOUR).isPresent());

        started.pop().close();
        started.pop().close();
        first.close();
        Coordination next = patient(open());
        assertTrue(next.tryLock("office", HOUR).orElseThrow().token() > hold.token());
        assertEquals(
                1L,
                next.registers("office", Long.class).get("count").orElseThrow().value());
    }

    /// As when a stray process has taken the lead while the only worker restarted.
    @Test
    void aProcessWithoutANetworkYieldsToASingleWorker() throws Exception {
        String quick = "HYPHA_COORDINATION_ELECTION_TIMEOUT=1s";
        Hold first = patient(open(quick)).lock("office", HOUR, HOUR);

        Coordination worker = patient(open(quick, "HYPHA_LISTEN=tcp://127.0.0.1:0"));

        assertTrue(worker.tryLock("office/other", HOUR).orElseThrow().token() > first.token());
        assertTrue(worker.tryLock("office", HOUR).isEmpty());
    }

    @Test
    void anotherClusterIsRefused() throws Exception {
        DistributedRuntime shop = open("HYPHA_CLUSTER=shop");
        patient(shop).lock("office", HOUR, HOUR).close();
        shop.close();

        awaitRefusal(
                open("HYPHA_CLUSTER=billing", "HYPHA_LISTEN=tcp://127.0.0.1:0"),
                "HYP-COORD-017 the namespace belongs to the cluster 'shop', and this is 'billing'");
        patient(open("HYPHA_CLUSTER=shop", "HYPHA_LISTEN=tcp://127.0.0.1:0"))
                .lock("office", HOUR, HOUR)
                .close();
    }

    @Test
    void workersOfOneClusterWithTwoNamespacesGrantNoLock() throws Exception {
        ClusterRuntime first = (ClusterRuntime) open("HYPHA_LISTEN=tcp://127.0.0.1:0");
        DistributedRuntime second = open(
                "HYPHA_LISTEN=tcp://127.0.0.1:0",
                "HYPHA_PEERS=" + first.endpoint().orElseThrow(),
                "HYPHA_COORDINATION_REDIS_NAMESPACE=other");
        for (DistributedRuntime each : List.of(first, second)) {
            Await.until(() -> NodeBridge.of(each)
                    .service("coordination", CoordinationService.class)
                    .server()
                    .orElseThrow()
                    .report()
                    .waiting()
                    .contains("HYP-COORD-007"));
        }

        awaitRefusal(first, "keep coordination in different places");
        awaitRefusal(second, "keep coordination in different places");
    }

    /// No snapshot begins while one is stored, and the entries of that time stay in the log until later writes.
    private static void awaitSnapshots() {
        Await.until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(each -> each.getName().endsWith("-snapshot")));
    }

    @Test
    void aLogThatHasFilledRedisShrinksAndThenFitsIt() throws Exception {
        DistributedRuntime before = open();
        String large = "x".repeat(200_000);
        for (int write = 0; write < 50; write++) {
            patient(before).registers("shop", String.class).put("state", large + write);
        }
        before.close();
        try (Jedis operator = new Jedis("127.0.0.1", redis.port, 60_000)) {
            operator.configSet("maxmemory", "8mb");
            assertThrows(JedisDataException.class, () -> operator.set("other", "1"));

            Registers<String> state = patient(open()).registers("shop", String.class);
            assertEquals(large + 49, state.get("state").orElseThrow().value());
            for (int write = 0; write < 60; write++) {
                state.put("state", large + write);
                awaitSnapshots();
            }

            Await.until(() -> operator.xlen("hypha:0:log") < 20);
        }
    }
}
