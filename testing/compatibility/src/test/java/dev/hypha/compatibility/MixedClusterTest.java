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
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Nodes of a released version and of the current one form one cluster, as during an upgrade node by node.
@Timeout(300)
@Tag("process")
class MixedClusterTest {
    private static final String TOKEN = "a-token-for-the-tests-of-the-console";

    @TempDir
    private Path folder;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    private Program released(ReleasedState state) throws IOException {
        return Program.build("released", "then", state.classPath());
    }

    /// Builds a version of the program with the current version of Hypha.
    private Program today(String version) throws IOException {
        return Program.build("today-" + version, version, ClassPath.all());
    }

    @ParameterizedTest
    @MethodSource("states")
    void nodesOfBothStatesCallEachOther(ReleasedState state) throws IOException {
        Program released = released(state);
        Program today = today("then");
        try (ChildJvm first = released.node(1);
                ChildJvm second = today.nodeBeside(first, 1);
                ChildJvm third = released.nodeBeside(second, 2);
                ChildJvm former = released.client("echo", second.endpoint(), "3");
                ChildJvm current = today.client("echo", third.endpoint(), "3")) {
            assertEquals("300 calls were right", former.await("calls were right"));
            assertEquals("300 calls were right", current.await("calls were right"));
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void theQuestionsOfAConsoleGetWhatEachStateKnowsAndItsRelease(ReleasedState state) throws Exception {
        try (ChildJvm old = released(state).node(1);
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
    private static void assertReleasesAreSeen(ReleasedState state, ChildJvm old, ClusterRuntime client)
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

            CommandLine commands = Commands.of(MixedClusterTest.class.getClassLoader(), List.of("node", "ls"));
            String[] place = {"--peer", old.endpoint(), "--cluster", "shop"};
            Await.value(
                    () -> Commands.run(commands, place, "node", "ls"),
                    table -> hasRow(table, "released-1", then) && hasRow(table, "today-1", now));
            Await.value(
                    () -> Commands.run(commands, place, "node", "ls", "--output", "json")
                            .replaceAll("\\s", ""),
                    json -> json.contains("\"release\":" + then.number() + ",\"commit\":\"" + state.name())
                            && json.contains("\"release\":" + now.number()));
        }
    }

    private static boolean hasRow(String table, String node, HyphaRelease release) {
        return table.lines().anyMatch(row -> row.startsWith(node) && row.endsWith(" " + release.text()));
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

    /// The program was upgraded together with Hypha, and its record has additional components.
    @ParameterizedTest
    @MethodSource("states")
    @Tag("long")
    void nodesOfBothStatesReadBothVersionsOfARecord(ReleasedState state) throws IOException {
        Program released = released(state);
        Program today = today("now");
        try (ChildJvm first = released.node(1);
                ChildJvm second = today.nodeBeside(first, 1);
                ChildJvm former = released.client("count", first.endpoint(), "2");
                ChildJvm current = today.client("count", second.endpoint(), "2")) {
            assertEquals("40 calls were right", former.await("calls were right"));
            assertEquals("40 calls were right", current.await("calls were right"));
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    @Tag("long")
    void aRunningTaskIsHandedOverToTheOtherState(ReleasedState state) throws Exception {
        Program released = released(state);
        Program today = today("now");
        assertEquals(
                "walked Steps[nodes=[released-1, today-now-1], sum=5050, next=101]", walk(released, today, released));
        assertEquals("walked Steps[nodes=[today-now-1, released-1], sum=5050, next=101]", walk(today, released, today));
    }

    /// Starts a task on a node, drains that node when the task is half done, and lets the task continue.
    private String walk(Program from, Program to, Program caller) throws Exception {
        Path signs = Files.createDirectories(folder.resolve("signs-" + from.name()));
        try (ChildJvm leaving = from.node(1);
                ChildJvm client = caller.client("walk", leaving.endpoint(), signs.toString())) {
            Program.awaitFile(signs.resolve("half-way"));
            try (ChildJvm _ = to.nodeBeside(leaving, 1)) {
                client.await("sees [");
                leaving.terminateAndWait();
                Files.createFile(signs.resolve("go-on"));
                return client.await("walked");
            }
        }
    }
}
