package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Today's nodes hold back calls that wait for a processor, and today's callers move them. Released ones know nothing
/// of that, and still each call of a batch runs exactly once.
@Timeout(300)
@Tag("process")
class MixedBatchTest {
    private static final int CALLS = 40;

    private static Program today;
    private static ChildJvm first;
    private static ChildJvm second;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @BeforeAll
    @Timeout(300)
    static void start() throws IOException {
        today = Program.build("today", "then", ClassPath.forPrograms());
        first = today.withOneProcessor().node(1);
        second = today.withOneProcessor().nodeBeside(first, 2);
    }

    @AfterAll
    static void stop() {
        try (ChildJvm _ = first;
                ChildJvm _ = second) {
            // closes those that were started
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void eachCallOfAReleasedClientRunsOnceOnTodaysNodes(ReleasedState state) throws Exception {
        try (Client client = batch(Program.build("released", "then", state.classPath()), 2)) {
            assertEachRanOnce(client);
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void eachCallOfTodaysClientRunsOnceOnNodesOfBothStates(ReleasedState state) throws Exception {
        Program released = Program.build("released-" + state, "then", state.classPath());
        try (ChildJvm node = released.withOneProcessor().nodeBeside(first, 1);
                Client client = batch(today, 3)) {
            assertEachRanOnce(client);
            assertEquals("idle nodes: 0", client.await("idle nodes: "));
            node.terminateAndWait(); // a killed node would stay in the view of the next test
        }
    }

    private static Client batch(Program program, int nodes) throws Exception {
        return program.client("shop.Batch", first, String.valueOf(nodes), String.valueOf(CALLS));
    }

    private static void assertEachRanOnce(Client client) {
        List<Integer> numbers = IntStream.range(0, CALLS).boxed().toList();
        assertEquals("begun before: []", client.await("begun before: "), "calls of an earlier batch ran late");
        assertEquals("results: " + numbers.stream().map(each -> each * each).toList(), client.await("results: "));
        assertEquals("begun: " + numbers, client.await("begun: "));
    }
}
