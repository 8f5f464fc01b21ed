package dev.hypha.samples.dev;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Subscription;
import dev.hypha.core.NodeOptions;
import dev.hypha.samples.processes.FragileParser;
import dev.hypha.samples.processes.FragileParserCalls;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.Installed;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.Units;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The web console in Chromium, over `hypha dev`. Each test prepares the cluster, and runs a scenario of
/// `src/test/browser/scenarios.mjs`. Screenshots are in `target/screens` afterwards.
@Timeout(400)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(SampleJvms.class)
@Tag("process")
class BrowserTest {
    private static final Path SCRIPTS = Path.of("src", "test", "browser");
    private static final Optional<Path> CHROMIUM = Stream.of("chromium", "chromium-browser", "google-chrome")
            .flatMap(name -> Installed.program(name).stream())
            .findFirst();

    private static DevProcess dev;
    private static Curl curl;
    private static Scenarios scenarios;
    private static ClusterRuntime client;

    private final List<JoinHandle<?>> spawned = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path temporary) throws Exception {
        assumeTrue(
                CHROMIUM.isPresent() && Files.exists(SCRIPTS.resolve("node_modules")),
                "needs Chromium, and 'npm ci' in testing/system-tests/" + SCRIPTS);
        dev = DevProcess.start(temporary, "--no-load");
        curl = new Curl(dev.address());
        awaitAllWorkers();
        client = joining("shop").client().start();
        ProcessBuilder node =
                new ProcessBuilder("node", SCRIPTS.resolve("scenarios.mjs").toString());
        node.environment().put("CONSOLE", dev.address().toString());
        node.environment().put("CHROMIUM", CHROMIUM.orElseThrow().toString());
        scenarios = new Scenarios(node);
    }

    private static ClusterRuntimeBuilder joining(String name) throws Exception {
        return ClusterRuntime.builder()
                .cluster(DevCluster.NAME)
                .node(name)
                .peers(dev.peer())
                .connectTimeout(Duration.ofMinutes(2));
    }

    private static void awaitAllWorkers() throws Exception {
        curl.await("/overview", it -> it.get("nodesAnswering").asInt() == 3);
    }

    @AfterEach
    void cancelTasks() throws Exception {
        spawned.forEach(JoinHandle::cancel);
        curl.await("/tasks?function=Shop&limit=1", it -> it.get("total").asInt() == 0);
        awaitAllWorkers();
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(scenarios).ifPresent(Scenarios::close);
        Optional.ofNullable(client).ifPresent(ClusterRuntime::kill);
        Optional.ofNullable(dev).ifPresent(DevProcess::close);
    }

    @Test
    @Order(1)
    @Tag("long")
    void emptyScreensSayWhatToDoFirst() throws Exception {
        run("empty");
    }

    @Test
    @Order(2)
    void twoClicksLeadToTheFrameOfAStuckChild() throws Exception {
        spawnShop();
        run("stuck");
    }

    @Test
    @Order(3)
    void aDurableCallIsExplainedRunAgainAndSignalled() throws Exception {
        for (int order : List.of(12, 13)) {
            curl.post(
                    "/tasks",
                    "-d",
                    "{\"function\": \"dev.hypha.samples.dev.Refunds.request\", \"arguments\": {\"order\": " + order
                            + "}}");
        }
        run("durable");
    }

    @Test
    @Order(3)
    void aScheduleIsPausedTriggeredBackfilledResumedAndRemoved() throws Exception {
        dev.defineSchedule();
        run("schedule");
    }

    @Test
    @Order(3)
    void aModuleIsFoundAndCalledAndASharedValueIsListed() throws Exception {
        DeployKey key = DeployKey.read(Path.of(dev.jvm()
                .await("--deploy-key ")
                .replaceFirst(".*--deploy-key ", "")
                .strip()));
        Units units = Units.of(client);
        units.deploy(Deployment.of("words:1", DevProcess.MODULES.resolve("words-wat.wasm")), key);
        units.activate("words:1", key);
        try (Share<String> _ = Sharing.of(client).put("to be")) {
            run("units");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 2) // other scenarios count failures
    void aChildProcessIsListedAndSoIsTheCauseOfADeath() throws Exception {
        var _ = client.spawn(FragileParserCalls.words(FragileParser.CRASH)).outcome();
        client.spawn(FragileParserCalls.words("to be")).join();
        run("processes");
    }

    @Test
    @Order(3)
    void theTimelineShowsAStragglerAnIdleWorkerAndASample() throws Exception {
        Placement first = Placement.onNode(new NodeId("worker-1"));
        Placement second = Placement.onNode(new NodeId("worker-2"));
        try (ClusterRuntime nightly = joining("nightly").client().start()) {
            JoinHandle<String> parent = client.spawn(ShopCalls.ship(1).on(first));
            JoinHandle<Integer> straggler =
                    nightly.spawn(ShopCalls.inventory(900).on(second).named("<b>hall</b>"));
            for (int order = 10; order < 22; order += 3) {
                for (JoinHandle<Long> each : List.of(
                        nightly.spawn(ShopCalls.charge(order).on(first)),
                        nightly.spawn(ShopCalls.charge(order + 1).on(first)),
                        nightly.spawn(ShopCalls.charge(order + 2).on(second)))) {
                    each.join();
                }
            }
            for (int i = 0; i < 1_100; i++) { // more than a node keeps
                spawned.add(client.spawn(ShopCalls.slowDown(1).on(first)));
            }
            try {
                run("timeline");
            } finally {
                straggler.cancel();
                parent.cancel();
            }
        }
    }

    @Test
    @Order(4) // other scenarios count the calls of its function
    void aCallThatSucceedsAtItsSecondAttemptIsNotListedAsFailed() throws Exception {
        run("failures");
    }

    @Test
    @Order(3)
    void controlsKeepChoicesRowsAndDigitsAndShowWhatIsLateOrRefused() throws Exception {
        run("controls");
    }

    @Test
    @Order(3)
    void longListsLeadToAllTheirRows() throws Exception {
        run("lists");
    }

    @Test
    @Order(3)
    void aQueryIsCorrectedDrawnAndCancelled() throws Exception {
        run("sql");
    }

    @Test
    @Order(3)
    void planIsCheckedFailsAndIsRolledBack() throws Exception {
        run("plan");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1) // its master leaves a task on each node, which other tests would count
    void aStreamIsSubmittedDrawnPausedAndSaved() throws Exception {
        run("stream", curl.get("/dev").get("stream").asText());
    }

    @Test
    @Tag("long")
    void allScreensWorkBehindAProxyInBothColoursAndOnAPhone() throws Exception {
        spawnShop();
        Coordination coordination = Coordination.of(client);
        Duration minute = Duration.ofMinutes(1);
        try (Hold _ = coordination.lock("shop/<b>stock</b>", minute, minute);
                Subscription _ = coordination.stand("shop/<b>stock</b>", minute, _ -> {})) {
            run("everywhere");
        }
    }

    @Test
    @Tag("long")
    void theHeapOfATabDoesNotGrow() throws Exception {
        spawnShop();
        run("heap");
    }

    /// 300 tasks, of which one waits for a child whose own child hangs.
    private void spawnShop() throws Exception {
        client.spawn(ShopCalls.checkout(7).named("order-7")).join();
        spawned.add(client.spawn(ShopCalls.checkout(1).named("order-1")));
        spawned.add(client.spawn(ShopCalls.inventory(900).named("<img src=x> & \"März\"")));
        IntStream.range(0, 296)
                .forEach(i -> spawned.add(client.spawn(ShopCalls.inventory(900).named("hall-" + i))));
        curl.await("/tasks?function=Shop&limit=1", it -> it.get("total").asInt() == 300);
    }

    @Test
    @Tag("long")
    void aHundredThousandWaitingTasksAreCountedAndSearched() throws Exception {
        try (ClusterRuntime narrow = joining("narrow")
                .listen("tcp://127.0.0.1:0")
                .options(NodeOptions.DEFAULT.withConcurrency(1).withDrainTimeout(Duration.ZERO))
                .start()) {
            curl.await("/overview", it -> it.get("nodesAnswering").asInt() == 4);
            Call<Integer> call =
                    ShopCalls.inventory(900).on(Placement.onNode(narrow.self().id()));
            IntStream.rangeClosed(0, 100_000).forEach(i -> spawned.add(narrow.spawn(call.named("hall-" + i))));
            run("many");
        }
    }

    @Test
    @Tag("long")
    void aStoppedWorkerIsNamedAndReturnsWithoutAReload() throws Exception {
        for (String node : List.of("worker-1", "worker-2")) {
            spawned.add(client.spawn(ShopCalls.inventory(900)
                    .on(Placement.onNode(new NodeId(node)))
                    .named("on-" + node)));
        }
        run("stopped", curl.get("/dev").at("/workers/1/pid").asText());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("long")
    void aKilledGraphWorkerIsShownAsTheCommandLineShowsIt() throws Exception {
        JsonNode shown =
                Curl.JSON.readTree(run("recovery", curl.get("/dev").get("job").asText())
                        .lines()
                        .toList()
                        .getLast());

        // The commands may join through the restarted worker, which has no peers until the others find it.
        await(
                () -> dev.hypha("node", "ls"),
                nodes -> Stream.of("worker-1", "worker-2", "worker-3").allMatch(nodes::contains));
        JsonNode progress = Curl.JSON
                .readTree(dev.hypha("job", "status", "ranks", "-o", "json"))
                .get("progress");

        for (String field : List.of("superstep", "checkpointed", "recoveries")) {
            assertEquals(progress.get(field), shown.get(field), field);
        }
        assertTrue(shown.get("recoveries").asInt() > 0);
        assertTrue(dev.hypha("job", "logs", "ranks").contains("begins after superstep " + shown.get("from")));
    }

    private static String run(String... scenario) throws Exception {
        String output = scenarios.run(List.of(scenario));
        System.out.print(output);
        return output;
    }
}
