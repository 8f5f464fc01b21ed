package dev.hypha.compatibility;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.HyphaRelease;
import dev.hypha.cluster.Operator;
import dev.hypha.console.Console;
import dev.hypha.core.EndedQuery;
import dev.hypha.security.Identity;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Today's console asks a node of a released version, and shows which release each node runs.
@Timeout(300)
@Tag("process")
class MixedConsoleTest {
    private static final String TOKEN = "a-token-for-the-tests-of-the-console";

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void theQuestionsOfAConsoleGetWhatEachStateKnowsAndItsRelease(ReleasedState state) throws Exception {
        try (EmbeddedNode old =
                        Program.build("released", "then", state.classPath()).embeddedNode(1);
                ClusterRuntime console = ClusterRuntime.builder()
                        .cluster("shop")
                        .client()
                        .peers(old.endpoint())
                        .connectTimeout(Duration.ofMinutes(2))
                        .reconnectGrace(Duration.ofMinutes(5))
                        .start()) {
            Operator operator =
                    console.operator().waiting(Duration.ofMinutes(2)).onBehalfOf(Identity.ofUser("ada"));

            assertEquals(
                    Set.of(new NodeId("released-1")),
                    operator.activity().answered().keySet());
            for (Answers<?> addition : List.of(
                    operator.applications(),
                    operator.waits(),
                    operator.avoidances(),
                    operator.limits(),
                    operator.totals(),
                    operator.fanOut(new TaskId(1, 1)))) {
                assertTrue(addition.isComplete(), addition::toString);
            }
            String ended = operator.ended(new EndedQuery("", "", List.of(), 1))
                    .unanswered()
                    .toString();
            assertTrue(ended.contains(state.isFirst() ? "keeps neither ended tasks nor their logs" : "{}"), ended);
            assertReleasesAreSeen(state, old, console);
        }
    }

    /// A worker of today joins the released one. Like the client, it offers a grace that the other does not know.
    private static void assertReleasesAreSeen(ReleasedState state, EmbeddedNode old, ClusterRuntime client)
            throws Exception {
        HyphaRelease then = new HyphaRelease(state.number(), Optional.of(state.name()));
        HyphaRelease now = HyphaRelease.current();
        try (ClusterRuntime today = ClusterRuntime.builder()
                        .cluster("shop")
                        .node("today-1")
                        .reconnectGrace(Duration.ofMinutes(5))
                        .listen("tcp://127.0.0.1:0")
                        .peers(old.endpoint())
                        .start();
                Console console = Console.builder(client)
                        .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .token("ada", TOKEN)
                        .start();
                HttpClient http = HttpClient.newHttpClient()) {
            Await.value(
                    () -> client.operator().releases().answered(),
                    Map.of(new NodeId("released-1"), then, today.self().id(), now)::equals);
            Await.value(
                    () -> get(http, console, "overview"),
                    text -> text.contains("They run release " + then.text() + " and release " + now.text() + "."));
            assertHas(
                    get(http, console, "nodes"),
                    "\"release\":{\"number\":" + then.number() + ",\"commit\":\"" + state.name(),
                    "\"release\":{\"number\":" + now.number());
        }
    }

    private static String get(HttpClient http, Console console, String route) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(console.address().resolve("/api/v1/" + route))
                .header("Authorization", "Bearer " + TOKEN)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    @Test
    void todaysCodeHasTheNumberAfterTheLastRelease() throws IOException {
        assertEquals(
                ReleasedState.newest().number() + 1,
                HyphaRelease.current().number(),
                "raise it in Version and in the root POM");
    }
}
