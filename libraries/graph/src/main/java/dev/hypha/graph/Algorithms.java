package dev.hypha.graph;

import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.ClusteringCoefficient;
import dev.hypha.graph.algorithms.CommunityDetection;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.algorithms.CustomPageRank;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.ShortestPaths;
import dev.hypha.graph.algorithms.StrongComponents;
import dev.hypha.graph.algorithms.TriangleCount;
import dev.hypha.spi.internal.Services;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The programs that jobs can name: the built-in ones, and those that [AlgorithmProvider]s on the class path provide.
final class Algorithms {
    private static final int PAGE_RANK_ITERATIONS = 20;
    private static final int ITERATIONS_WITH_TOLERANCE = 1000;
    private static final String SOURCE = "source";
    private static final String PREDECESSORS = "predecessors";
    private static final int CDLP_ITERATIONS = 10;

    private Algorithms() {}

    private record BuiltIn(String name, Set<String> parameters, Function<Options, GraphProgram> factory)
            implements AlgorithmProvider {
        @Override
        public GraphProgram create(Options options) {
            return factory.apply(options);
        }
    }

    /// These keep their names if a provider has one too, as they always have.
    private static List<BuiltIn> first() {
        Set<String> search = Set.of(SOURCE, PREDECESSORS);
        return List.of(
                new BuiltIn(
                        "bfs",
                        search,
                        it -> it.flag(PREDECESSORS, false)
                                ? new BreadthFirstSearch(it.vertex(SOURCE)).withPredecessors()
                                : new BreadthFirstSearch(it.vertex(SOURCE))),
                new BuiltIn(
                        "cdlp",
                        Set.of("iterations"),
                        it -> new CommunityDetection(it.number("iterations", CDLP_ITERATIONS))),
                new BuiltIn("lcc", Set.of(), it -> new ClusteringCoefficient()),
                new BuiltIn(
                        "pagerank",
                        Set.of("damping", "iterations", "seeds", "tolerance", "weighted"),
                        Algorithms::pageRank),
                new BuiltIn(
                        "sssp",
                        search,
                        it -> it.flag(PREDECESSORS, false)
                                ? new ShortestPaths(it.vertex(SOURCE)).withPredecessors()
                                : new ShortestPaths(it.vertex(SOURCE))),
                new BuiltIn("triangles", Set.of(), it -> new TriangleCount()),
                new BuiltIn("wcc", Set.of(), it -> new ConnectedComponents()));
    }

    /// A provider keeps a name that one of these has too, because its jobs are older.
    private static List<BuiltIn> later() {
        return List.of(new BuiltIn("scc", Set.of(), it -> new StrongComponents()));
    }

    private static GraphProgram pageRank(Options options) {
        double damping = options.decimal("damping", 0.85);
        double tolerance = options.decimal("tolerance", 0);
        int iterations = options.number("iterations", tolerance > 0 ? ITERATIONS_WITH_TOLERANCE : PAGE_RANK_ITERATIONS);
        boolean isWeighted = options.flag("weighted", false);
        List<Long> seeds = options.vertices("seeds");
        return tolerance == 0 && !isWeighted && seeds.isEmpty()
                ? new PageRank(damping, iterations)
                : new CustomPageRank(damping, iterations, tolerance, isWeighted, seeds);
    }

    /// The names that no provider can have.
    static Set<String> reserved() {
        return first().stream().map(BuiltIn::name).collect(Collectors.toSet());
    }

    private static Map<String, AlgorithmProvider> all() {
        Map<String, AlgorithmProvider> all = new TreeMap<>();
        first().forEach(each -> all.put(each.name(), each));
        Services.loadWithUnit(AlgorithmProvider.class).forEach(each -> all.putIfAbsent(each.name(), each));
        later().forEach(each -> all.putIfAbsent(each.name(), each));
        return all;
    }

    /// The unit that an algorithm belongs to. Only workers can create such an algorithm.
    static Optional<UnitPart> unitOf(String name) {
        return UnitPart.parse(name).filter(_ -> !all().containsKey(name));
    }

    static GraphProgram create(String name, Map<String, String> parameters, VertexIds ids, Consumer<String> warnings) {
        Map<String, AlgorithmProvider> all = all();
        unitOf(name).ifPresent(part -> {
            all.clear();
            try {
                part.servicesInTask(AlgorithmProvider.class)
                        .forEach(each -> all.putIfAbsent(part.unit() + "/" + each.name(), each));
            } catch (IllegalArgumentException e) {
                throw new GraphException(Kind.SPECIFICATION, String.valueOf(e.getMessage()), e);
            }
        });
        AlgorithmProvider provider = all.get(name);
        if (provider == null) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "algorithm.name is one of " + all.keySet() + ", was '" + name + "'" + Providers.REMEDY);
        }
        Options options = new Options("algorithm", parameters, ids);
        GraphProgram program = options.make(it -> provider.create(it.only(provider.parameters())));
        options.warningOnIds().ifPresent(warnings);
        return program;
    }
}
