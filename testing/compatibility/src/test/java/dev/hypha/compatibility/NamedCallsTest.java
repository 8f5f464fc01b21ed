package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Calls with names also run on nodes that do not support names, and in clusters with such nodes.
@Timeout(300)
@Tag("process")
class NamedCallsTest {
    @TempDir
    private Path folder;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void aReleasedNodeRunsCallsWithNames(ReleasedState state) throws Exception {
        Program released = Program.build("released", "then", state.classPath());
        Program today = Program.build("today", "now", ClassPath.all());
        try (ChildJvm first = released.node(1);
                ChildJvm _ = today.nodeBeside(first, 1);
                ChildJvm client = today.run(
                        "shop.Named", List.of(first.endpoint(), folder.toString(), "released-1", "today-1"))) {
            Program.awaitFile(folder.resolve("half-way"));
            assertListed(state, first.endpoint(), client);
            Files.createFile(folder.resolve("go-on"));
            for (String node : List.of("released-1", "today-1")) {
                String ended = client.await("orders of " + node);
                assertTrue(ended.contains("nodes=[" + node + "], sum=5050"), ended);
            }
        }
    }

    /// Commands of both versions ask nodes of both versions.
    private void assertListed(ReleasedState state, String endpoint, ChildJvm client) throws Exception {
        String[] place = {"--peer", endpoint, "--cluster", "shop"};
        String[] list = {"task", "ls", "--function", "Orders.walk", "-o", "json"};
        CommandLine now = Commands.of(getClass().getClassLoader());
        Map<Object, Object> names = Map.of();
        while (names.size() < 2) {
            client.assertRuns();
            names = namesByNode(Commands.run(now, place, list));
        }
        String released = state.isFirst() ? "null" : "orders of released-1";
        assertEquals(Map.of("released-1", released, "today-1", "orders of today-1"), names);
        try (URLClassLoader loader = state.loader()) {
            CommandLine then = Commands.of(loader);
            String told = ReleasedState.within(loader, () -> Commands.run(then, place, list));
            assertEquals(names.keySet(), namesByNode(told).keySet());
        }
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
