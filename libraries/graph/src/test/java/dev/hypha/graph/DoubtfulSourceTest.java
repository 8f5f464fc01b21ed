package dev.hypha.graph;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.graph.GraphSource.EdgeConsumer;
import dev.hypha.graph.GraphSource.VertexConsumer;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.PathTree;
import dev.hypha.graph.algorithms.ShortestPaths;
import dev.hypha.graph.algorithms.TriangleCount;
import dev.hypha.graph.internal.edges.SourceWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Loading does not trust a source.
@Timeout(120)
class DoubtfulSourceTest {
    @TempDir
    private Path folder;

    /// Gives other edges from one of its scans on.
    private record Changing(GraphSource before, GraphSource after, AtomicInteger scansBefore, boolean needsCopy)
            implements GraphSource {
        Changing(String before, String after, int scansBefore, boolean needsCopy) {
            this(Jobs.graph(before), Jobs.graph(after), new AtomicInteger(scansBefore), needsCopy);
        }

        @Override
        public boolean directed() {
            return false;
        }

        @Override
        public boolean weighted() {
            return before.weighted();
        }

        @Override
        public boolean edgesNameVertices() {
            return true;
        }

        @Override
        public void scanVertices(VertexConsumer vertices) {}

        @Override
        public void scanEdges(EdgeConsumer edges) throws IOException {
            (scansBefore.getAndDecrement() > 0 ? before : after).scanEdges(edges);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "2, 2", "2, 3"})
    void aSourceThatChangesBetweenScansIsRefusedUnlessItIsCopied(int workers, int scansBefore)
            throws InterruptedException {
        String before = "1 2, 3 4, 5 6";
        String after = "1 2, 5 6";

        GraphJob job = GraphJob.of(new Changing(before, after, scansBefore, false), new ConnectedComponents());
        assertHas(Jobs.refusal(job.workers(workers)), "other edges", "needsCopy()");

        GraphJob copied = GraphJob.of(new Changing(before, after, 1, true), new ConnectedComponents());
        assertEquals(
                "{1=1, 2=1, 3=3, 4=3, 5=5, 6=5}",
                Jobs.results(copied.workers(workers)).toString());
    }

    @Test
    void weightsThatChangeCountOnlyIfTheProgramReadsThem() throws InterruptedException {
        assertEquals(
                "{1=1, 2=1}",
                Jobs.results(GraphJob.of(new Changing("1 2 1", "1 2 5", 1, false), new ConnectedComponents()))
                        .toString());
        assertHas(
                Jobs.refusal(GraphJob.of(new Changing("1 2 1", "1 2 5", 1, false), new ShortestPaths(1))),
                "other edges");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void negativeWeightsKeepTheirDistancesUnlessACycleIsNegative(int workers) throws InterruptedException {
        GraphSource falling = Jobs.graph("4 3 -1, 3 2 -1, 2 1 -1, 1 4 3, 4 1 0");
        assertEquals(
                "{1=-3.0, 2=-2.0, 3=-1.0, 4=0.0}",
                Jobs.results(GraphJob.of(falling, new ShortestPaths(4)).workers(workers))
                        .toString());
        assertEquals(
                List.of(-3.0, 2L),
                ((ResultRow) Jobs.results(GraphJob.of(falling, new PathTree(4, true))
                                        .workers(workers))
                                .get("1"))
                        .values());

        GraphSource level = Jobs.graph("1 2 1.7, 2 3 6.3, 3 4 6.2, 4 2 -12.5");
        assertEquals(
                14.2,
                (Double) Jobs.results(GraphJob.of(level, new ShortestPaths(1)).workers(workers))
                        .get("4"),
                1e-9);

        for (GraphProgram search : List.of(new ShortestPaths(1), new PathTree(1, true))) {
            assertHas(
                    Jobs.refusal(GraphJob.of(Jobs.graph("1 2 1, 2 3 1, 3 1 -3"), search)
                            .workers(workers)),
                    "negative sum");
            assertHas(Jobs.refusal(GraphJob.of(Jobs.graph("1 2 NaN"), search).workers(workers)), "the weight NaN");
        }
        GraphJob unreached = GraphJob.of(Jobs.graph("1 2 3, 3 2 NaN"), new ShortestPaths(1));
        assertEquals(3.0, Jobs.results(unreached.workers(workers)).get("2"));
        assertHas(Jobs.refusal(GraphJob.of(falling, new PageRank(0.85, 2).weighted())), "the weight -1.0");
    }

    @Test
    void resultsInASubfolderAreNoEdgesUnlessTheSourceNamesIt() throws Exception {
        Path links = Files.createDirectory(folder.resolve("links"));
        Files.writeString(links.resolve("day-1"), "1 2\n7 8\n");
        Files.writeString(Files.createDirectory(links.resolve("spark")).resolve("part-00000"), "8 9\n");
        GraphJob.of(EdgeListSource.of(links), new TriangleCount())
                .sink(FileSink.into(links.resolve("counts")))
                .run();

        assertEquals("{1=1, 2=1, 7=7, 8=7, 9=7}", components(links));
        assertHas(SourceWarnings.of(EdgeListSource.of(links)).toString(), "in counts, which are left out");
        assertEquals("{0=0, 1=0, 2=0, 7=0, 8=0, 9=0}", components(links.resolve("counts")));
        assertEquals("{0=0, 1=0, 2=0, 7=0, 8=0, 9=0}", components(links.resolve("{counts,spark}/*")));
    }

    private static String components(Path source) throws InterruptedException {
        return Jobs.results(GraphJob.of(EdgeListSource.of(source), new ConnectedComponents()))
                .toString();
    }
}
