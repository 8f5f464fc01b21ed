package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.cluster.HyphaRelease;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Commands ask a cluster with a node of a released version and one of today. The other tests of mixed clusters run no
/// command, so that the gate remembers them after an edit of one.
@Timeout(300)
@Tag("process")
@ParameterizedClass
@MethodSource("states")
class MixedCommandsTest {
    private static EmbeddedNode released;
    private static EmbeddedNode today;

    private final ReleasedState state;

    MixedCommandsTest(ReleasedState state) {
        this.state = state;
    }

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @BeforeParameterizedClassInvocation
    static void startNodes(ReleasedState state) throws Exception {
        released = Program.build("released", "then", state.classPath()).embeddedNode(1);
        today = Program.build("today", "then", ClassPath.forPrograms()).embeddedNodeBeside(released, 1);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stopNodes() {
        try (EmbeddedNode _ = released;
                EmbeddedNode _ = today) {
            // closes those that were started
        }
    }

    private static String[] place() {
        return new String[] {"--peer", released.endpoint(), "--cluster", "shop"};
    }

    @Test
    void theListOfNodesHasTheReleaseOfEach() throws Exception {
        HyphaRelease then = new HyphaRelease(state.number(), Optional.of(state.name()));
        HyphaRelease now = HyphaRelease.current();
        CommandLine commands = Commands.of(getClass().getClassLoader(), List.of("node", "ls"));

        Await.value(
                () -> Commands.run(commands, place(), "node", "ls"),
                table -> hasRow(table, "released-1", then) && hasRow(table, "today-1", now));
        Await.value(
                () -> Commands.run(commands, place(), "node", "ls", "--output", "json")
                        .replaceAll("\\s", ""),
                json -> json.contains("\"release\":" + then.number() + ",\"commit\":\"" + state.name())
                        && json.contains("\"release\":" + now.number()));
    }

    private static boolean hasRow(String table, String node, HyphaRelease release) {
        return table.lines().anyMatch(row -> row.startsWith(node) && row.endsWith(" " + release.text()));
    }

    /// Calls with names also run on nodes that do not support names, and in clusters with such nodes.
    @Test
    void aReleasedNodeRunsCallsWithNames(@TempDir Path folder) throws Exception {
        Program changed = Program.build("today", "now", ClassPath.forPrograms());
        try (Client client = changed.client("shop.Named", released, folder.toString(), "released-1", "today-1")) {
            Program.awaitFile(folder.resolve("half-way"));
            assertListed(client);
            Files.createFile(folder.resolve("go-on"));
            for (String node : List.of("released-1", "today-1")) {
                String ended = client.await("orders of " + node);
                assertTrue(ended.contains("nodes=[" + node + "], sum=5050"), ended);
            }
        }
    }

    /// Commands of both versions ask nodes of both versions.
    private void assertListed(Client client) throws Exception {
        String[] place = place();
        String[] list = {"task", "ls", "--function", "Orders.walk", "-o", "json"};
        CommandLine now = Commands.of(getClass().getClassLoader(), List.of("task"));
        Map<Object, Object> names = Map.of();
        while (names.size() < 2) {
            client.assertRuns();
            names = namesByNode(Commands.run(now, place, list));
        }
        String onReleased = state.isFirst() ? "null" : "orders of released-1";
        assertEquals(Map.of("released-1", onReleased, "today-1", "orders of today-1"), names);
        URLClassLoader loader = state.loader();
        CommandLine then = Commands.of(loader, List.of(list));
        String told = ReleasedState.within(loader, () -> Commands.run(then, place, list));
        assertEquals(names.keySet(), namesByNode(told).keySet());
        String found = Commands.run(now, place, "task", "ls", "--name", "ORDERS OF", "-o", "json");
        assertEquals(state.isFirst() ? Map.of("today-1", "orders of today-1") : names, namesByNode(found));
        assertEquals(state.isFirst(), found.contains("its version does not support names of calls"), found);
        for (Map<?, ?> task : tasks(found)) {
            String described =
                    Commands.run(now, place, "task", "describe", task.get("id").toString());
            assertTrue(described.contains("orders of " + task.get("node")), described);
        }
    }

    private static Map<Object, Object> namesByNode(String json) throws IOException {
        return tasks(json).stream()
                .collect(Collectors.toMap(task -> task.get("node"), task -> String.valueOf(task.get("name"))));
    }

    private static List<Map<?, ?>> tasks(String json) throws IOException {
        List<Map<?, ?>> tasks = new ArrayList<>();
        ((List<?>) JSON.std.mapFrom(json).get("tasks")).forEach(each -> tasks.add((Map<?, ?>) each));
        return tasks;
    }
}
