package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.CommunityDetection;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.ShortestPaths;
import dev.hypha.graph.algorithms.TriangleCount;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spi.internal.NodeFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the released state 02c6289 has stored of graph jobs goes on with today's classes. `Writer.java` beside it says
/// how it was made.
@Timeout(300)
@ResourceLock(Resources.SYSTEM_ERR)
class ReleasedJobsTest {
    private static final Path STORED = Path.of("src/test/resources/dev/hypha/graph/released/02c6289");

    /// The stored jobs name it.
    private static final Path HERE = Path.of("target/released-02c6289");

    @BeforeEach
    void copy() throws IOException {
        NodeFolder.deleteTree(HERE);
        List<Path> all;
        try (Stream<Path> found = Files.walk(STORED)) {
            all = found.filter(Files::isRegularFile).toList();
        }
        for (Path each : all) {
            Path copy = HERE.resolve(STORED.relativize(each));
            Files.createDirectories(copy.getParent());
            Files.copy(each, copy);
        }
    }

    private record PathSource(int length) implements GraphSource {
        @Override
        public boolean directed() {
            return true;
        }

        @Override
        public boolean weighted() {
            return true;
        }

        @Override
        public void scanVertices(VertexConsumer vertices) {
            for (int i = 0; i <= length; i++) {
                vertices.vertex(i);
            }
        }

        @Override
        public void scanEdges(EdgeConsumer edges) {
            for (int i = 0; i < length; i++) {
                edges.edge(i, i + 1, 0.1 * (1 + i % 7));
            }
        }
    }

    private static GraphJob job(String name) {
        GraphSource path = new PathSource(60);
        GraphSource core = new RmatSource(6, 4, 1);
        GraphJob job = switch (name) {
            case "bfs" -> GraphJob.of(path, new BreadthFirstSearch(0));
            case "sssp" -> GraphJob.of(path, new ShortestPaths(0));
            case "cdlp" -> GraphJob.of(core, new CommunityDetection(60));
            case "pagerank" -> GraphJob.of(core, new PageRank(0.85, 60));
            default -> GraphJob.of(core, new TriangleCount());
        };
        return job.workers(2).partitions(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bfs", "cdlp", "pagerank", "sssp", "triangles"})
    void aCheckpointOfEachKindOfProgramGoesOn(String name) throws InterruptedException {
        Map<Long, Object> results = new ConcurrentHashMap<>();
        List<Long> supersteps = new ArrayList<>();
        ByteArrayOutputStream logged = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(logged, true, StandardCharsets.UTF_8));
        try (CheckpointStore store = CheckpointStores.open(
                "file", Map.of("path", HERE.resolve("checkpoints").toString()))) {
            job(name)
                    .checkpoints(store, "graph/" + name, 1000)
                    .listener(progress -> supersteps.add(progress.superstep()))
                    .sink(GraphSink.callback(results::put))
                    .run();
        } finally {
            System.setErr(before);
        }
        assertEquals(GraphalyticsTest.run(job(name)), results);
        assertTrue(!supersteps.contains(1L), () -> "it goes on, and does not begin anew: " + supersteps);
        String log = logged.toString(StandardCharsets.UTF_8);
        assertEquals(2, log.split("cannot be checked for changes", -1).length, () -> "it warns once: " + log);
    }

    @Test
    void aMasterKnowsItsJobsAndResumesThem() throws InterruptedException, IOException {
        try (LocalRuntime runtime =
                LocalRuntime.builder().node("one").node("two").start()) {
            GraphCluster.startMaster(
                    runtime,
                    new MasterSettings(
                            "file", Map.of("path", HERE.resolve("cluster").toString())));
            SubmittedJob done = GraphCluster.find(runtime, "done");
            assertEquals(JobStatus.State.DONE, done.status().state());
            assertEquals(29, done.join().vertices());
            SubmittedJob ranks = GraphCluster.find(runtime, "ranks");
            assertEquals(JobStatus.State.CANCELLED, ranks.status().state());
            assertThrows(GraphException.class, ranks::join);
            ranks.resume();
            assertEquals(2000, ranks.join().supersteps());
            List<String> log = ranks.log(0).lines();
            assertTrue(log.stream().anyMatch(line -> line.contains("begins after superstep ")), log::toString);
        }
        Map<Long, String> expected = new HashMap<>();
        GraphalyticsTest.run(GraphJob.of(new RmatSource(5, 4, 3), new PageRank(0.85, 2000))
                        .partitions(3))
                .forEach((vertex, rank) -> expected.put(vertex, rank.toString()));
        assertEquals(expected, FileSinkTest.results(HERE.resolve("ranks")));
    }

    @Test
    void resultsAreReadAndReplaced() throws InterruptedException, IOException {
        Path components = HERE.resolve("components");
        // The release has left this empty file, which the fixture omits.
        Files.createFile(Files.createDirectory(components.resolve(".staging")).resolve("lock"));
        Map<Long, String> before = FileSinkTest.results(components);
        assertEquals(29, before.size());
        GraphJob.of(new RmatSource(5, 4, 3), new ConnectedComponents())
                .partitions(2)
                .sink(FileSink.into(components))
                .run();
        assertEquals(List.of("_SUCCESS", "part-00000", "part-00001"), FileSinkTest.names(components));
        assertEquals(before, FileSinkTest.results(components));
    }
}
