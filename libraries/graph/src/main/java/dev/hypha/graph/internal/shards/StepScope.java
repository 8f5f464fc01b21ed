package dev.hypha.graph.internal.shards;

import dev.hypha.graph.Aggregator;
import dev.hypha.graph.PartitionSums;
import dev.hypha.graph.Superstep;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.graph.internal.edges.Topology;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The [Superstep] that programs receive on one worker.
public final class StepScope implements Superstep, Warnings.Collector {
    private final Topology topology;
    private final List<Aggregator> aggregators;
    private final double[][] sums;
    private final Set<String> warned = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();
    private double[] aggregated;
    private double[] current = {};
    private double @Nullable [] outWeights;
    private long number;
    private long vertexCount;

    StepScope(Topology topology, List<Aggregator> aggregators) {
        this.topology = topology;
        this.aggregators = List.copyOf(aggregators);
        this.sums = new double[topology.assignment().partitions()][aggregators.size()];
        this.aggregated = toArray(identities(aggregators));
    }

    public static List<Double> identities(List<Aggregator> aggregators) {
        return aggregators.stream().map(Aggregator::identity).toList();
    }

    private static double[] toArray(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /// Begins the step in which values are set or restored.
    public void beginFirst(long vertices) {
        begin(0, vertices, identities(aggregators));
    }

    public void begin(long superstep, long vertices, List<Double> fromBefore) {
        number = superstep;
        vertexCount = vertices;
        aggregated = toArray(fromBefore);
        for (double[] partition : sums) {
            for (int i = 0; i < partition.length; i++) {
                partition[i] = aggregators.get(i).identity();
            }
        }
    }

    /// Sets the partition of the vertices that are computed next.
    void enter(int partition) {
        current = sums[partition];
    }

    /// The sums that were added to the aggregators, for each partition of this worker.
    public List<PartitionSums> sums() {
        List<PartitionSums> all = new ArrayList<>();
        for (int partition : topology.assignment().mine()) {
            List<Double> values = new ArrayList<>();
            for (double each : sums[partition]) {
                values.add(each);
            }
            all.add(new PartitionSums(partition, values));
        }
        return all;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public long vertexCount() {
        return vertexCount;
    }

    @Override
    public long id(int vertex) {
        return topology.id(vertex);
    }

    @Override
    public int outDegree(int vertex) {
        return topology.outDegree(vertex);
    }

    void useOutWeights(double[] ofVertices) {
        outWeights = ofVertices;
    }

    @Override
    public double outWeight(int vertex) {
        return outWeights == null ? topology.outDegree(vertex) : outWeights[vertex];
    }

    @Override
    public void aggregate(int aggregator, double value) {
        current[aggregator] = aggregators.get(aggregator).combine(current[aggregator], value);
    }

    @Override
    public double aggregated(int aggregator) {
        return aggregated[aggregator];
    }

    @Override
    public void warn(String warning) {
        if (warned.add(warning)) {
            warnings.add(Warnings.OTHER_WORK + " " + warning);
        }
    }

    /// The warnings since the last call.
    public List<String> takeWarnings() {
        List<String> taken = List.copyOf(warnings);
        warnings.clear();
        return taken;
    }
}
