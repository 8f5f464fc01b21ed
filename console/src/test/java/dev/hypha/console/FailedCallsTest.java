package dev.hypha.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.testkit.internal.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The list of failed calls and the findings about them, for each kind of caller.
@Timeout(180)
class FailedCallsTest {
    private static final List<ClusterRuntime> NODES = new ArrayList<>();

    private static ClusterRuntime worker;
    private static ClusterRuntime own;
    private static ClusterRuntime stranger;
    private static Console console;
    private static Client api;

    @BeforeAll
    static void start() throws Exception {
        worker = started(ClusterRuntime.builder().node("a").listen("tcp://127.0.0.1:0"));
        started(joining("b").listen("tcp://127.0.0.1:0"));
        own = started(joining("console").client());
        stranger = started(joining("stranger").client());
        console = Console.builder(own)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .token("ada", "secret")
                .start();
        api = Client.of(console).bearing("secret");
        api.await("overview", answer -> answer.ok().get("nodesAnswering").asInt() == 2);
    }

    private static ClusterRuntimeBuilder joining(String name) {
        return ClusterRuntime.builder()
                .node(name)
                .peers(List.of(worker.endpoint().orElseThrow()))
                .connectTimeout(Duration.ofMinutes(1));
    }

    private static ClusterRuntime started(ClusterRuntimeBuilder builder) {
        NODES.add(builder.start());
        return NODES.getLast();
    }

    @AfterAll
    static void stop() {
        console.close();
        NODES.forEach(ClusterRuntime::kill);
    }

    @Test
    void aCallCountsOnceAndOnlyIfItsLastAttemptHasFailed() throws Exception {
        own.spawn(OrdersCalls.convertAll("of-worker")).join();
        for (Call<Integer> each : Orders.files("of-console")) {
            var _ = own.spawn(each).outcome();
        }
        for (Call<Integer> each : Orders.files("of-stranger")) {
            var _ = stranger.spawn(each).outcome();
        }

        JsonNode list = complete("failed-calls?function=convert&name=of-");
        assertEquals(
                Set.of("of-worker/broken true", "of-console/broken true", "of-stranger/broken false"),
                Set.copyOf(rows(list, "name", "confirmed")));
        // An attempt on a node that its caller avoids does not count towards the three.
        assertTrue(list.findValues("attempts").stream().allMatch(attempts -> attempts.asInt() >= 3), list::toString);
        assertEquals(3, list.get("total").asInt());
        assertEquals(3, complete("failed-calls?name=of-&limit=1").get("total").asInt());
        assertTrue(complete("ended-tasks?name=of-&outcome=threw").get("total").asInt() >= 39);
        int onNodes = 0;
        for (String node : List.of("a", "b")) {
            onNodes += complete("failed-calls?name=of-&limit=1&node=" + node)
                    .get("total")
                    .asInt();
        }
        assertEquals(3, onNodes);
    }

    @Test
    void aCallThatWaitsForItsNextAttemptOrIsCancelledHasNotFailed() throws Exception {
        Duration day = Duration.ofDays(1);
        // The other tests can make the caller avoid a node. A free call that throws there runs again without a pause.
        JoinHandle<Integer> waiting = own.spawn(OrdersCalls.convert(1)
                .named("tomorrow")
                .on(Placement.onNode(new NodeId("a")))
                .retrying(new RetryPolicy(2, day, day)));
        api.await(
                "ended-tasks?name=tomorrow", answer -> answer.ok().get("total").asInt() == 1);
        assertEquals(0, api.get("failed-calls?name=tomorrow").ok().get("total").asInt());

        waiting.cancel();
        var _ = waiting.outcome();
        assertEquals(0, api.get("failed-calls?name=tomorrow").ok().get("total").asInt());
    }

    @Test
    void aCallOfAScopeThatSpeculatesIsListedOnce() throws Exception {
        try (JoinScope<Integer> scope = own.<Integer>scope().speculate()) {
            for (var _ : scope.each(Orders.files("speculating"), call -> call)) {
                // Only the record matters.
            }
        }

        assertEquals(
                List.of("speculating/broken"),
                rows(api.get("failed-calls?name=speculating").ok(), "name"));
    }

    @Test
    void aLostCallIsListedHasAPageAndIsAFinding() throws Exception {
        ClusterRuntime victim = started(joining("victim").listen("tcp://127.0.0.1:0"));
        Await.until(() -> worker.nodes().stream()
                .anyMatch(node -> node.id().name().equals("victim") && node.state() == NodeInfo.State.ACTIVE));
        JoinHandle<Void> parent = own.spawn(OrdersCalls.hangOn("victim").on(Placement.onNode(new NodeId("a"))));
        api.await(
                "tasks?name=frame&state=running",
                answer -> answer.ok().get("total").asInt() == 1);
        victim.kill();
        parent.join();

        JsonNode list = complete("failed-calls?name=frame");
        assertEquals(List.of("lost victim a"), rows(list, "outcome", "node", "caller"));
        String task = "tasks/" + list.at("/calls/0/id").asText();
        assertEquals(
                "It was lost, and a makes no further attempt.",
                complete(task).get("sentence").asText());
        assertEquals(0, complete(task + "/logs").get("lines").size());
        api.await("overview", answer -> answer.text().contains("1 call was lost or could not start"));
    }

    @Test
    void allFailuresAreCountedThoughFewerAreRemembered() throws Exception {
        Call<Void> mail = OrdersCalls.mail(true).on(Placement.onNode(new NodeId("b")));
        for (JoinHandle<Void> each :
                Stream.generate(() -> own.spawn(mail)).limit(1_200).toList()) {
            var _ = each.outcome();
        }

        api.await("overview", answer -> answer.text().contains("1,200 attempts failed in the last 5 min"));
        JsonNode list = api.get("failed-calls?function=mail").ok();
        assertTrue(list.get("total").asInt() <= 1_000);
        assertEquals(1_200, list.get("total").asInt() + list.get("notKept").asInt());
        assertEquals(0, list.get("attemptsNotKept").asInt());
    }

    /// A node that stalls is left out of the answers for a moment.
    private static JsonNode complete(String path) throws Exception {
        return api.await(
                        path,
                        answer -> answer.status() == 200
                                && answer.json().path("unanswered").findValuesAsText("node").stream()
                                        .allMatch("victim"::equals))
                .json();
    }

    private static List<String> rows(JsonNode list, String... fields) {
        return list.get("calls")
                .valueStream()
                .map(call -> Stream.of(fields).map(it -> call.get(it).asText()).collect(Collectors.joining(" ")))
                .toList();
    }
}
