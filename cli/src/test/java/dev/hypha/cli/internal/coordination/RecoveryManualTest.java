package dev.hypha.cli.internal.coordination;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.cli.Terminal;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/coordination-recovery.md`: each of its `sh` blocks runs, against three members with two groups.
@Tag("long")
@Timeout(600)
class RecoveryManualTest {
    private static final Path PAGE = Checkout.file("docs/coordination-recovery.md");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Map<String, ClusterRuntime> nodes = new TreeMap<>();
    private final Deque<String> blocks = new ArrayDeque<>();

    @TempDir
    Path folder;

    @AfterEach
    void killAll() {
        nodes.values().parallelStream().forEach(ClusterRuntime::kill);
        nodes.clear();
    }

    private void startAll() throws Exception {
        for (String name : List.of("n1", "n2", "n3")) {
            nodes.put(
                    name,
                    ClusterRuntime.builder()
                            .node(name)
                            .listen("tcp://127.0.0.1:0")
                            .peers(nodes.values().stream()
                                    .flatMap(node -> node.endpoint().stream())
                                    .toList())
                            .coordination(Map.of(
                                    "algorithm",
                                    "raft",
                                    "members",
                                    "n1,n2,n3",
                                    "groups",
                                    "2",
                                    "proposal-timeout",
                                    "1m",
                                    "folder",
                                    folder.resolve("raft/" + name).toString()))
                            .start());
        }
        await(() -> !coordination().topology().groups().isEmpty()
                && coordination().check().consistent());
    }

    private Coordination coordination() {
        return Coordination.of(nodes.get("n1"));
    }

    private Registers<Long> stock() {
        return coordination().registers("shop", Long.class);
    }

    private void followNextBlock() throws IOException {
        for (String line : blocks.remove().lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("mv")) {
                Files.move(folder.resolve(words[1]), folder.resolve(words[2]));
            } else {
                String peer = nodes.isEmpty()
                        ? ""
                        : " --answer-timeout 1m --peer "
                                + nodes.get("n1").endpoint().orElseThrow();
                new Terminal(folder).succeed(line.substring("hypha ".length()) + peer);
            }
        }
    }

    @Test
    void everyStepWorks() throws Exception {
        Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .forEach(block -> blocks.add(block.group(1)));
        startAll();
        stock().put("apples", 1L);
        List<String> others = List.of("depot", "office", "yard");
        for (String space : others) {
            coordination().registers(space, String.class).put("name", space);
        }
        followNextBlock(); // back up

        Versioned<Long> wrong = stock().put("apples", -1L);
        followNextBlock(); // restore one space
        assertEquals(1, stock().get("apples").orElseThrow().value());
        assertThrows(CoordinationException.class, () -> stock().put("apples", 0L, wrong.unchanged()));

        Versioned<Long> latest = stock().put("apples", 2L);
        long token = coordination().lock("shop/lock", MINUTE, MINUTE).token();
        followNextBlock(); // move the leaders, and reload
        assertTrue(await(coordination()::check, ConsistencyReport::consistent).groups().stream()
                .allMatch(group -> group.digests().size() == 3));

        killAll();
        followNextBlock(); // export the survivor
        Files.move(folder.resolve("raft"), folder.resolve("lost"));
        startAll();
        followNextBlock(); // restore into the new cluster

        Versioned<Long> recovered = stock().get("apples").orElseThrow();
        assertEquals(2, recovered.value());
        assertTrue(recovered.revision() > latest.revision());
        assertTrue(coordination().lock("shop/lock", MINUTE, MINUTE).token() > token);
        for (String space : others) {
            assertEquals(
                    space,
                    coordination()
                            .registers(space, String.class)
                            .get("name")
                            .orElseThrow()
                            .value());
        }
        assertEquals(List.of(), List.copyOf(blocks));
    }

    @Test
    void leaderMovesAndReloadReplacesTheFilesEvenOfALeader() throws Exception {
        startAll();
        stock().put("apples", 1L);
        for (String name : List.of("n3", "n2")) {
            coordination().moveLeader(0, new NodeId(name));
            await(coordination()::topology, topology -> topology.leader().equals(Optional.of(new NodeId(name))));
        }
        List<Path> marks;
        try (Stream<Path> files = Files.walk(folder.resolve("raft/n2"))) {
            marks = files.filter(each -> each.endsWith("current"))
                    .map(each -> each.resolveSibling("mark"))
                    .toList();
        }
        for (Path mark : marks) {
            Files.createFile(mark);
        }
        new Terminal(folder)
                .succeed("coordination reload n2 --answer-timeout 1m --peer "
                        + nodes.get("n1").endpoint().orElseThrow());
        assertEquals(List.of(false, false), marks.stream().map(Files::exists).toList());

        nodes.remove("n3").kill();
        assertEquals(1, stock().get("apples").orElseThrow().value());
        assertTrue(assertThrows(
                        IllegalStateException.class, () -> coordination().reload(0, new NodeId("n2")))
                .getMessage()
                .contains("[n3] do not run"));
        assertTrue(assertThrows(
                        IllegalStateException.class, () -> coordination().moveLeader(0, new NodeId("n3")))
                .getMessage()
                .contains("cannot lead"));
    }
}
