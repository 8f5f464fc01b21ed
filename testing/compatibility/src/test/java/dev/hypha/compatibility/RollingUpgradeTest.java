package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster is upgraded node by node, as `docs/releases.md` describes, while clients of both versions call it.
@Timeout(300)
@Tag("process")
class RollingUpgradeTest {
    private static final int NODES = 3;
    private static final int OPEN_CALLS = 20;
    private static final String LOSSES = "calls were right; lost on \\[(.*)]";
    private static final String ON_RELEASED_NODES = "(released-\\d(, )?){0," + OPEN_CALLS * NODES + "}";

    @TempDir
    private Path folder;

    static List<ReleasedState> earlier() throws IOException {
        List<ReleasedState> lastTwo = ReleasedState.lastTwo();
        return ReleasedState.all().stream()
                .filter(each -> !lastTwo.contains(each))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("dev.hypha.compatibility.ReleasedState#lastTwo")
    void noCallIsLostOrWrongWhileNodesOfARecentReleaseAreReplaced(ReleasedState state) throws Exception {
        noCallIsLostOrWrongWhileNodesAreReplaced(state);
    }

    @ParameterizedTest
    @MethodSource("earlier")
    @Tag("long")
    void noCallIsLostOrWrongWhileNodesAreReplaced(ReleasedState state) throws Exception {
        Program released = Program.build("released", "then", state.classPath());
        Program today = Program.build("today", "then", ClassPath.forPrograms());
        Deque<ChildJvm> nodes = new ArrayDeque<>();
        try {
            nodes.add(released.node(1));
            for (int i = 2; i <= NODES; i++) {
                nodes.add(released.node(i, "--peer", nodes.getLast().endpoint()));
            }
            try (Client former = released.client("shop.Main", nodes.getLast(), "load", folder.toString());
                    Client current = today.client("shop.Main", nodes.getLast(), "load", folder.toString())) {
                former.await("under load");
                current.await("under load");
                for (int i = 1; i <= NODES; i++) {
                    nodes.add(today.node(i, "--peer", nodes.getLast().endpoint()));
                    nodes.getLast().await("released-" + i + " has joined");
                    nodes.removeFirst().terminateAndWait();
                }
                Files.createFile(folder.resolve("stop"));
                assertEquals("", current.awaitGroup(LOSSES));
                // Between two processes of the first release no code of today runs, and they lose those of the
                // client's open calls that cross the node's last moment: see docs/releases/second.md.
                String lostOn = former.awaitGroup(LOSSES);
                assertTrue(lostOn.matches(state.isFirst() ? ON_RELEASED_NODES : ""), "calls were lost on " + lostOn);
            }
            assertEquals(NODES, nodes.size());
        } finally {
            nodes.forEach(ChildJvm::close);
        }
    }
}
