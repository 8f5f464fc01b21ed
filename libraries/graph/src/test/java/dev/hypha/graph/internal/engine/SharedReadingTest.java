package dev.hypha.graph.internal.engine;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.NodeId;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.SameGraph;
import dev.hypha.graph.internal.edges.SourceFingerprint;
import dev.hypha.graph.internal.edges.TopologyLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two workers with their own copies of a file.
@Timeout(60)
class SharedReadingTest {
    private static final String EDGES = "1 2\n2 3\n3 4\n4 5\n";

    @ParameterizedTest
    @ValueSource(strings = {EDGES, "4 5\n3 4\n2 3\n1 2\n", "# a title\n" + EDGES})
    void theyLoadTheGraphThatOneLoadsAlone(String copy, @TempDir Path folder) throws Exception {
        Path first = Files.writeString(folder.resolve("first"), EDGES);
        Path second =
                Files.setLastModifiedTime(Files.writeString(folder.resolve("second"), copy), FileTime.fromMillis(0));
        List<Links> links = MemoryLinks.between(2);
        FutureTask<SourceFingerprint> other = new FutureTask<>(() -> load(second, 1, Optional.of(links.getLast())));
        Thread.startVirtualThread(other);

        SourceFingerprint alone = load(first, 0, Optional.empty());
        assertEquals(alone, load(first, 0, Optional.of(links.getFirst())));
        assertEquals(alone, other.get());
    }

    @Test
    void copiesWithOtherEdgesAreRefusedByBoth(@TempDir Path folder) throws Exception {
        List<Path> copies = List.of(
                Files.writeString(folder.resolve("first"), EDGES),
                Files.writeString(folder.resolve("second"), EDGES + "5 6\n"));
        List<Links> links = MemoryLinks.between(2);
        IntFunction<String> refusal = worker -> assertThrows(
                        GraphException.class,
                        () -> SameGraph.require(
                                EdgeListSource.of(copies.get(worker)),
                                load(copies.get(worker), worker, Optional.of(links.get(worker))),
                                links.get(worker),
                                new Assignment(2, worker, List.of(0, 1)),
                                List.of(new NodeId("east"), new NodeId("west"))))
                .getMessage();
        FutureTask<String> other = new FutureTask<>(() -> refusal.apply(1));
        Thread.startVirtualThread(other);

        for (String each : List.of(refusal.apply(0), other.get())) {
            assertHas(each, "east and west", "4 and 5 edges");
        }
    }

    private static SourceFingerprint load(Path file, int worker, Optional<Links> links) {
        return TopologyLoader.load(
                        EdgeListSource.of(file),
                        Partitioner.hash(),
                        new Assignment(2, worker, List.of(0, 1)),
                        Needs.of(new ConnectedComponents()),
                        EdgeSpace.MEMORY,
                        links)
                .fingerprint();
    }
}
