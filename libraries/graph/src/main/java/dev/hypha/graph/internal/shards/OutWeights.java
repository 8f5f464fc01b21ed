package dev.hypha.graph.internal.shards;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.Rows;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.spi.RowBlock;

/// Adds up the weights of the edges that leave each vertex, in the order of their targets.
final class OutWeights {
    private OutWeights() {}

    static double[] of(Topology topology) {
        double[] sums = new double[topology.size()];
        for (int partition : topology.assignment().mine()) {
            Rows.Scan scan = topology.neighbours().scan(topology.start(partition), topology.end(partition));
            while (scan.next()) {
                Interruption.check();
                RowBlock block = scan.block();
                for (int vertex = block.begin(); vertex < block.end(); vertex++) {
                    for (int edge = block.from(vertex); edge < block.to(vertex); edge++) {
                        sums[vertex] += block.weight(edge);
                        if (block.weight(edge) < 0 || !Double.isFinite(sums[vertex])) {
                            throw new GraphException(
                                    GraphException.Kind.SOURCE,
                                    "an edge has the weight " + block.weight(edge) + ", and the program needs weights"
                                            + " of at least 0 with a finite sum; leave such edges out");
                        }
                    }
                }
            }
        }
        return sums;
    }
}
