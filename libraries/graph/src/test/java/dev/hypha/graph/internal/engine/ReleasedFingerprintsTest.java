package dev.hypha.graph.internal.engine;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.NodeId;
import dev.hypha.graph.Direction;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.SameGraph;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.internal.edges.TopologyLoader;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A worker of today compares its copy of a file with the recorded fingerprint of a released one.
@Timeout(60)
class ReleasedFingerprintsTest {
    private static final String FIXTURE = "fingerprints.txt";
    private static final String EDGES = "1 2 0.5\n2 3 1.5\n9000000000 1 2\n";
    private static final Needs NEEDS = new Needs(Direction.FORWARD, false, true, true, false);

    /// Writes the fixture into a folder: a line with the batches of each worker.
    public static void main(String[] arguments) throws Exception {
        Path folder = Fixtures.scratch();
        BlockingQueue<String> toFirst = new LinkedBlockingQueue<>();
        BlockingQueue<String> toSecond = new LinkedBlockingQueue<>();
        FutureTask<String> second = new FutureTask<>(() -> compare(folder, 1, EDGES, toSecond, toFirst::add));
        Thread.startVirtualThread(second);
        Files.write(
                Path.of(arguments[0], FIXTURE),
                List.of(compare(folder, 0, EDGES, toFirst, toSecond::add), second.get()));
    }

    /// Returns the batches that the worker has sent.
    private static String compare(Path folder, int worker, String edges, BlockingQueue<String> in, Consumer<String> out)
            throws IOException {
        Path file = Files.writeString(folder.resolve("edges" + worker), edges);
        GraphSource source = new EdgeListSource(Optional.empty(), file, true, true);
        Assignment assignment = new Assignment(2, worker, List.of(0, 1));
        Topology part =
                TopologyLoader.load(source, Partitioner.hash(), assignment, NEEDS, EdgeSpace.MEMORY, Optional.empty());
        RecordedLinks links = new RecordedLinks(worker, in, out);
        SameGraph.require(source, part.fingerprint(), links, assignment, List.of(new NodeId("a"), new NodeId("b")));
        return String.join(" ", links.sent);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theSameGraphPassesAndAnotherWeightDoesNot(Path fixture, @TempDir Path folder) throws IOException {
        List<String> released = Files.readAllLines(fixture);
        for (int worker : List.of(0, 1)) {
            String other = released.get(1 - worker);

            assertEquals(released.get(worker), compare(folder, worker, EDGES, RecordedLinks.batches(other), _ -> {}));
            assertHas(
                    assertThrows(
                            GraphException.class,
                            () -> compare(
                                    folder,
                                    worker,
                                    EDGES.replace("1.5", "2.5"),
                                    RecordedLinks.batches(other),
                                    _ -> {})),
                    "differs between the nodes a and b");
        }
    }
}
