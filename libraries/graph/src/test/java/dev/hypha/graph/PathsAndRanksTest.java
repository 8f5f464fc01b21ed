package dev.hypha.graph;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.PathTree;
import dev.hypha.graph.algorithms.StrongComponents;
import dev.hypha.testkit.internal.Repeats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.GabowStrongConnectivityInspector;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.AsUnweightedGraph;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.DirectedWeightedPseudograph;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Strong components, predecessors and the variants of PageRank agree with JGraphT, whatever the workers are. The
/// system property `hypha.graph.graphs` says on how many graphs.
@Timeout(600)
class PathsAndRanksTest {
    private static final int GRAPHS = Integer.getInteger("hypha.graph.graphs", Repeats.count(15, 100));
    private static final double DAMPING = 0.85;
    private static final int ITERATIONS = 6;

    /// The same graph by Hypha's rules: without loops, and with the smallest weight of repeated edges.
    private static Graph<Long, DefaultWeightedEdge> peerOf(RandomGraph graph) {
        Graph<Long, DefaultWeightedEdge> peer = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        IntStream.range(0, graph.size()).forEach(vertex -> peer.addVertex(graph.id(vertex)));
        GraphSource.EdgeConsumer add = (from, to, weight) -> {
            if (from != to && !peer.containsEdge(from, to)) {
                Graphs.addEdge(peer, from, to, weight);
            } else if (from != to) {
                peer.setEdgeWeight(from, to, Math.min(weight, peer.getEdgeWeight(peer.getEdge(from, to))));
            }
        };
        graph.scanEdges(add);
        if (!graph.directed()) {
            graph.scanEdges((from, to, weight) -> add.edge(to, from, weight));
        }
        return peer;
    }

    private static Map<Long, Object> sameEverywhere(GraphSource graph, GraphProgram program, Random random)
            throws InterruptedException {
        int partitions = 3 + random.nextInt(3);
        Supplier<GraphJob> job = () -> GraphJob.of(graph, program).partitions(partitions);
        Map<Long, Object> alone = GraphalyticsTest.run(job.get());
        assertEquals(alone, GraphalyticsTest.run(job.get().workers(3)), program + " on three workers");
        Map<Long, Object> killed = new ConcurrentHashMap<>();
        JobResult result = Jobs.withKill(job.get(), 2 + random.nextInt(6))
                .sink(GraphSink.callback(killed::put))
                .run();
        assertEquals(1, result.recoveries());
        assertEquals(alone, killed, program + " after a kill");
        return alone;
    }

    @Test
    void randomGraphs() {
        for (int seed = 1; seed <= GRAPHS; seed++) {
            Random random = new Random(seed);
            RandomGraph graph = new RandomGraph(random);
            Graph<Long, DefaultWeightedEdge> peer = peerOf(graph);
            long source = graph.id(random.nextInt(graph.size()));
            long other = graph.id(random.nextInt(graph.size()));
            PageRank ranks = new PageRank(DAMPING, ITERATIONS);
            assertAll(
                    "seed " + seed + ", " + graph,
                    () -> checkComponents(peer, sameEverywhere(graph, new StrongComponents(), random)),
                    () -> checkPaths(peer, source, sameEverywhere(graph, new PathTree(source, true), random)),
                    () -> checkPaths(
                            new AsUnweightedGraph<>(peer),
                            source,
                            sameEverywhere(graph, new PathTree(source, false), random)),
                    () -> checkRanks(
                            jumping(peer, peer.vertexSet(), true),
                            ITERATIONS,
                            1e-12,
                            sameEverywhere(graph, ranks.weighted(), random)),
                    () -> checkRanks(
                            jumping(peer, Set.copyOf(List.of(source, other)), false),
                            200,
                            1e-3,
                            sameEverywhere(
                                    graph,
                                    new PageRank(DAMPING, 200)
                                            .seeds(source, other)
                                            .tolerance(1e-4),
                                    random)));
        }
    }

    private static void checkComponents(Graph<Long, DefaultWeightedEdge> peer, Map<Long, Object> found) {
        Map<Long, Object> expected = new HashMap<>();
        for (Set<Long> component : new GabowStrongConnectivityInspector<>(peer).stronglyConnectedSets()) {
            component.forEach(vertex -> expected.put(vertex, Collections.min(component)));
        }
        assertEquals(expected, found);
    }

    private static void checkPaths(Graph<Long, DefaultWeightedEdge> peer, long source, Map<Long, Object> found) {
        var paths = new DijkstraShortestPath<>(peer).getPaths(source);
        assertEquals(peer.vertexSet(), found.keySet());
        for (long vertex : peer.vertexSet()) {
            List<Object> row = ((ResultRow) found.get(vertex)).values();
            double distance = row.getFirst().equals(Long.MAX_VALUE)
                    ? Double.POSITIVE_INFINITY
                    : ((Number) row.getFirst()).doubleValue();
            assertEquals(paths.getWeight(vertex), distance, 1e-9, "the distance of " + vertex);
            double length = 0;
            long at = vertex;
            for (int edges = 0; ((ResultRow) found.get(at)).values().getLast() instanceof Long before; edges++) {
                assertTrue(edges < found.size(), "the predecessors have a cycle");
                length += peer.getEdgeWeight(peer.getEdge(before, at));
                at = before;
            }
            assertEquals(Double.isFinite(distance) ? source : vertex, at);
            assertEquals(Double.isFinite(distance) ? distance : 0, length, 1e-9);
        }
    }

    /// JGraphT knows no seeds, so this graph has the random jumps as edges, and is ranked without damping.
    private static Graph<Long, DefaultWeightedEdge> jumping(
            Graph<Long, DefaultWeightedEdge> peer, Set<Long> seeds, boolean isWeighted) {
        Graph<Long, DefaultWeightedEdge> edges = isWeighted ? peer : new AsUnweightedGraph<>(peer);
        Graph<Long, DefaultWeightedEdge> walk = new DirectedWeightedPseudograph<>(DefaultWeightedEdge.class);
        peer.vertexSet().forEach(walk::addVertex);
        for (long from : peer.vertexSet()) {
            double total = edges.outgoingEdgesOf(from).stream()
                    .mapToDouble(edges::getEdgeWeight)
                    .sum();
            for (DefaultWeightedEdge edge : total > 0 ? edges.outgoingEdgesOf(from) : Set.<DefaultWeightedEdge>of()) {
                Graphs.addEdge(walk, from, edges.getEdgeTarget(edge), DAMPING * edges.getEdgeWeight(edge) / total);
            }
            seeds.forEach(seed -> Graphs.addEdge(walk, from, seed, (total > 0 ? 1 - DAMPING : 1) / seeds.size()));
        }
        return walk;
    }

    private static void checkRanks(
            Graph<Long, DefaultWeightedEdge> walk, int iterations, double delta, Map<Long, Object> found) {
        Map<Long, Double> expected =
                new org.jgrapht.alg.scoring.PageRank<>(walk, 1, iterations, Double.MIN_VALUE).getScores();
        assertEquals(expected.keySet(), found.keySet());
        expected.forEach(
                (vertex, rank) -> assertEquals(rank, (Double) found.get(vertex), delta, "the rank of " + vertex));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theComponentOfALongChainTakesFewSupersteps(boolean isShuffled) throws InterruptedException {
        List<Integer> ids = IntStream.rangeClosed(1, Repeats.count(5_000, 100_000))
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        if (isShuffled) {
            Collections.shuffle(ids, new Random(1));
        }
        Set<Object> labels = ConcurrentHashMap.newKeySet();

        JobResult result = GraphJob.of(Jobs.chain(ids), new ConnectedComponents())
                .workers(2)
                .sink(GraphSink.callback((_, label) -> labels.add(label)))
                .run();

        assertEquals(Set.of(1L), labels);
        assertTrue(result.supersteps() <= 50, result::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aChainOfSmallCyclesTakesAFewSuperstepsForEachVertex(int workers) throws InterruptedException {
        GraphSource pairs = Jobs.graph(IntStream.range(1, 400)
                .mapToObj(id -> id + " " + (id + 1) + (id % 2 == 1 ? ", " + (id + 1) + " " + id : ""))
                .collect(Collectors.joining(", ")));
        Map<Long, Object> labels = new ConcurrentHashMap<>();

        JobResult result = GraphJob.of(pairs, new StrongComponents())
                .workers(workers)
                .sink(GraphSink.callback(labels::put))
                .run();

        assertEquals(400, labels.size());
        labels.forEach((id, label) -> assertEquals(id % 2 == 1 ? id : id - 1, label));
        assertTrue(result.supersteps() <= 2_000, result::toString);
    }

    @Test
    void aKillWhileLabelsJumpChangesNoComponent() throws InterruptedException {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            List<Integer> ids = IntStream.range(0, 2_000).boxed().collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(ids, random);
            GraphSource chains = new Jobs.Triples(
                    true,
                    false,
                    Jobs.chain(ids).edges().stream()
                            .filter(_ -> random.nextInt(300) > 0)
                            .toList());

            assertEquals(
                    Jobs.results(GraphJob.of(chains, new ConnectedComponents())),
                    Jobs.results(Jobs.withKill(GraphJob.of(chains, new ConnectedComponents()), 9 + seed)));
        }
    }

    @Test
    void aSourceOrSeedThatIsNoVertexIsNamed() {
        GraphSource graph = Jobs.graph("1 2, 2 3");

        assertHas(
                Jobs.refusal(GraphJob.of(graph, new BreadthFirstSearch(7).withPredecessors())),
                "algorithm.source is 7");
        assertHas(Jobs.refusal(GraphJob.of(graph, new PageRank(0.85, 5).seeds(1, 7))), "only 1 of the 2", "[1, 7]");
        assertHas(Jobs.refusal(GraphJob.of(graph, new PageRank(0.85, 5).weighted())), "needs the weights");
    }
}
