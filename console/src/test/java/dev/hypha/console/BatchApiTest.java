package dev.hypha.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.JoinHandle;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.NodeOptions;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.BusyCarriers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the REST API says about processors, with the console in the JVM of a worker that has one.
@Timeout(120)
class BatchApiTest {
    private final CompletableFuture<NodeReadings> readings = new CompletableFuture<>();
    private final ClusterRuntime worker = ClusterRuntime.builder()
            .node("a")
            .listen("tcp://127.0.0.1:0")
            .resource("hypha.processors", 1)
            .options(NodeOptions.DEFAULT.withCancelGrace(Duration.ZERO))
            .listener(new RuntimeListener() {
                @Override
                public void nodeStarted(NodeReadings node) {
                    readings.complete(node);
                }
            })
            .start();
    private final Console console = Console.builder(worker)
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .token("ada", "secret")
            .start();
    private final Client api = Client.of(console).bearing("secret");

    private static volatile boolean released;

    private static final Semaphore CONNECTION = new Semaphore(1, true);

    /// More calls at once only wait longer, so its limit stays low.
    @DistributedFunction(name = "use-connection")
    static void useConnection() throws InterruptedException {
        CONNECTION.acquire();
        try {
            Thread.sleep(50);
        } finally {
            CONNECTION.release();
        }
    }

    /// Ignores the request to stop.
    @DistributedFunction(name = "spin")
    static void spin() {
        while (!released) {
            Thread.onSpinWait();
        }
    }

    @BeforeEach
    void awaitWorker() throws Exception {
        released = false;
        api.await("overview", answer -> answer.ok().get("nodesAnswering").asInt() == 1);
    }

    @AfterEach
    void stop() {
        released = true;
        console.close();
        worker.kill();
    }

    private JsonNode lane(String query) throws Exception {
        return api.get("timeline?" + query).ok().at("/lanes/0");
    }

    private void await(String path, String pointer, String expected) throws Exception {
        api.await(path, answer -> answer.ok().at(pointer).asText().equals(expected));
    }

    @Test
    void callsThatWaitForTheirLimitDoNotLackAProcessor() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            var _ = worker.spawn(BatchApiTestCalls.useConnection());
        }

        api.await(
                "nodes",
                answer -> answer.ok().at("/nodes/0/limits/0/waiting").asInt() > 0
                        && answer.ok()
                                        .at("/nodes/0/processors/waitingForProcessor")
                                        .asInt(-1)
                                == 0);
        api.await(
                "overview",
                answer -> answer.ok()
                        .toString()
                        .matches(".*cannot start yet because of the function's limit \\(a runs \\d+ at once: \\w.*"));
        Await.until(() ->
                readings.join().waitingForProcessor() == 0 && readings.join().queued() > 0);
    }

    @Test
    void callsSayWhatTheyDoAndAStuckNodeNamesTheFunction() throws Exception {
        JoinHandle<Void> hanging = worker.spawn(OrdersCalls.hang());
        JoinHandle<Void> first = worker.spawn(BatchApiTestCalls.spin());
        await("nodes", "/nodes/0/processors/computing", "1");
        Await.until(() -> readings.join().computing() == 1); // only now does the node hold calls back
        JoinHandle<Void> second = worker.spawn(BatchApiTestCalls.spin());

        await("tasks/" + hanging.id(), "/current/processorUse", "waits_by_itself");
        await("tasks/" + first.id() + "/tree", "/calls/0/task/processorUse", "computes");
        await("tasks?state=queued", "/tasks/0/processorUse", "waits_for_processor");
        assertEquals(1, lane("function=spin").get("queued").asInt());
        assertEquals(0, lane("function=hang").get("queued").asInt());

        second.cancel();
        first.cancel();
        await("overview", "/findings/0/title", "a is stuck in spin");
        JsonNode runs = lane("function=spin").get("runs");
        assertEquals(List.of(first.id().toString()), runs.findValuesAsText("id"), "the second never ran");
        assertEquals("cancelled", runs.at("/0/outcome").asText());
        assertEquals("computes", runs.at("/0/processorUse").asText());
    }

    @Test
    void theTimelineSelectsCallsAndSaysWhenItIsASample() throws Exception {
        for (int i = 0; i < 3; i++) {
            worker.spawn(OrdersCalls.add(i, 1)).join();
        }
        for (int i = 0; i < 1_200; i++) {
            worker.spawn(OrdersCalls.text(0)).join();
            worker.spawn(OrdersCalls.chatter()).join(); // each is kept at first, because it logs
        }

        assertEquals(3, lane("function=add&caller=a").get("runs").size());
        assertEquals(0, lane("function=add&caller=b").get("runs").size());
        assertTrue(lane("function=add").get("completeForSeconds").isNull());
        assertEquals(2, lane("function=add&limit=2").get("runs").size());
        for (String sample : List.of("function=add&limit=2", "function=text", "function=chatter")) {
            assertTrue(lane(sample).get("completeForSeconds").isNumber(), sample);
        }
        Await.until(() -> lane("function=add&seconds=1").get("runs").isEmpty());
        api.get("timeline?seconds=0").refused(400, "seconds");
    }

    @Test
    void answersWhileAllCarriersAreBusy() throws Exception {
        assertAnswers(); // loads the classes while the processors are free
        try (BusyCarriers _ = BusyCarriers.start()) {
            assertAnswers();
        }
    }

    private void assertAnswers() throws Exception {
        for (String path : List.of("overview", "tasks", "timeline")) {
            JsonNode answer = api.get(path).ok();
            assertTrue(answer.path("unanswered").isEmpty(), answer::toString);
        }
    }
}
