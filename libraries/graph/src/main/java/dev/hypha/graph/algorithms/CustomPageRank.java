package dev.hypha.graph.algorithms;

import dev.hypha.graph.Aggregator;
import dev.hypha.graph.DoubleVertexProgram;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.Superstep;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// [PageRank] with weights, seed vertices or a tolerance. The methods of that class create it.
///
/// A random jump leads to each seed with the same probability, or to each vertex if there are no seeds. So does the
/// rank of a vertex whose outgoing edges weigh nothing. Ranks begin with these probabilities, and add up to 1.
public final class CustomPageRank implements DoubleVertexProgram {
    private static final int DANGLING = 0;
    private static final int CHANGE = 1;
    private static final int SEEDS_FOUND = 2;
    private static final int SEEDS_SHOWN = 10;

    private final double damping;
    private final int iterations;
    private final double tolerance;
    private final boolean weighted;

    /// Sorted and distinct.
    private final long[] seeds;

    /// Checks the parameters.
    ///
    /// @param damping the probability of following an edge, from 0 to 1
    /// @param iterations the most iterations, at least 0
    /// @param tolerance the program ends when the absolute changes of all ranks add up to less; 0 for never
    /// @param weighted whether an edge carries its share of the weights that leave its source
    /// @param seeds the numbers of vertices; empty for all
    public CustomPageRank(double damping, int iterations, double tolerance, boolean weighted, Collection<Long> seeds) {
        var _ = new PageRank(damping, iterations);
        if (!(tolerance >= 0)) {
            throw new GraphException(
                    GraphException.Kind.SPECIFICATION, "pagerank has a tolerance of at least 0, was " + tolerance);
        }
        this.damping = damping;
        this.iterations = iterations;
        this.tolerance = tolerance;
        this.weighted = weighted;
        this.seeds =
                seeds.stream().mapToLong(Long::longValue).sorted().distinct().toArray();
    }

    /// See [PageRank#weighted].
    ///
    /// @return another program
    public CustomPageRank weighted() {
        return new CustomPageRank(damping, iterations, tolerance, true, boxed(seeds));
    }

    /// See [PageRank#seeds].
    ///
    /// @param vertices the numbers of at least one vertex
    /// @return another program
    public CustomPageRank seeds(long... vertices) {
        if (vertices.length == 0) {
            throw new GraphException(
                    GraphException.Kind.SPECIFICATION,
                    "pagerank was given an empty list of seeds; name a vertex, or leave the seeds out");
        }
        return new CustomPageRank(damping, iterations, tolerance, weighted, boxed(vertices));
    }

    /// See [PageRank#tolerance].
    ///
    /// @param change for the sum of the absolute changes of all ranks in an iteration
    /// @return another program
    public CustomPageRank tolerance(double change) {
        return new CustomPageRank(damping, iterations, change, weighted, boxed(seeds));
    }

    private static List<Long> boxed(long[] numbers) {
        return Arrays.stream(numbers).boxed().toList();
    }

    /// Whether jumps lead only to some vertices.
    ///
    /// @return true if there are seeds
    public boolean hasSeeds() {
        return seeds.length > 0;
    }

    @Override
    public boolean needsEdgeWeights() {
        return weighted;
    }

    @Override
    public Set<String> changeableParameters() {
        return Set.of("iterations");
    }

    @Override
    public int superstepsMax() {
        return iterations;
    }

    @Override
    public List<Aggregator> aggregators() {
        return List.of(Aggregator.SUM, Aggregator.SUM, Aggregator.SUM);
    }

    @Override
    public double initial(Superstep superstep, int vertex) {
        double rank = jumpsTo(superstep, vertex);
        superstep.aggregate(SEEDS_FOUND, rank > 0 ? 1 : 0);
        return changed(superstep, vertex, rank);
    }

    private double jumpsTo(Superstep superstep, int vertex) {
        if (!hasSeeds()) {
            return 1.0 / superstep.vertexCount();
        }
        return Arrays.binarySearch(seeds, superstep.id(vertex)) >= 0 ? 1.0 / seeds.length : 0;
    }

    @Override
    public double signal(Superstep superstep, int vertex, double value) {
        return value / superstep.outWeight(vertex);
    }

    @Override
    public double compute(Superstep superstep, int vertex, double value, double combined) {
        if (superstep.number() == 1 && superstep.aggregated(SEEDS_FOUND) < seeds.length) {
            throw new GraphException(
                    GraphException.Kind.SPECIFICATION,
                    "the graph has only " + (long) superstep.aggregated(SEEDS_FOUND) + " of the " + seeds.length
                            + " vertices of algorithm.seeds"
                            + (seeds.length > SEEDS_SHOWN ? "" : " " + Arrays.toString(seeds))
                            + "; name vertices that it has");
        }
        double jumping = 1 - damping + damping * superstep.aggregated(DANGLING);
        double rank = jumping * jumpsTo(superstep, vertex) + damping * combined;
        superstep.aggregate(CHANGE, Math.abs(rank - value));
        return changed(superstep, vertex, rank);
    }

    private static double changed(Superstep superstep, int vertex, double rank) {
        if (superstep.outWeight(vertex) == 0) {
            superstep.aggregate(DANGLING, rank);
        }
        return rank;
    }

    @Override
    public boolean endsAfter(long superstep, List<Double> aggregated) {
        return aggregated.get(CHANGE) < tolerance;
    }

    @Override
    public Optional<String> warningAtLastSuperstep(List<Double> aggregated) {
        return tolerance == 0 || aggregated.get(CHANGE) < tolerance
                ? Optional.empty()
                : Optional.of("the ranks still change by " + aggregated.get(CHANGE) + " after " + iterations
                        + " iterations, and the tolerance is " + tolerance + "; raise algorithm.iterations");
    }

    @Override
    public String toString() {
        return "PageRank (damping " + damping + ", iterations " + iterations
                + (tolerance > 0 ? ", tolerance " + tolerance : "")
                + (weighted ? ", weighted" : "")
                + (hasSeeds() ? ", " + seeds.length + " seeds" : "") + ")";
    }
}
