package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.DoubleRelaxation;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.internal.NegativeCycles;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.spi.RowBlock;
import java.io.IOException;
import java.util.Arrays;

/// Runs a [DoubleRelaxation]: vertices whose value was lowered push it along weighted edges.
public final class DoubleRelaxationShard extends RelaxationShard {
    private final DoubleRelaxation program;
    private final double[] values;

    DoubleRelaxationShard(Topology topology, DoubleRelaxation program) {
        super(topology, program);
        this.program = program;
        this.values = new double[topology.size()];
        Arrays.fill(values, DoubleRelaxation.UNREACHED);
    }

    @Override
    boolean initialize(int vertex) {
        values[vertex] = program.initial(step, vertex);
        return values[vertex] != DoubleRelaxation.UNREACHED;
    }

    @Override
    void relax() {
        eachActive((vertex, rows) -> {
            float[] floats = rows.floatWeights();
            double[] doubles = rows.doubleWeights();
            if (floats != null) {
                push(vertex, rows, floats);
            } else if (doubles != null) {
                push(vertex, rows, doubles);
            }
        });
        if (next.count() > 0) {
            NegativeCycles.check(step, values[next.vertex(0)]);
        }
    }

    private void push(int vertex, RowBlock rows, float[] weights) {
        int[] targets = rows.targets();
        double value = values[vertex];
        for (int i = rows.from(vertex), last = rows.to(vertex); i < last; i++) {
            double offer = value + weights[i];
            int target = targets[i];
            if (offer < values[target]) {
                values[target] = offer;
                next.add(target);
            } else if (Double.isNaN(weights[i])) {
                throw weightIsNaN();
            }
        }
    }

    private void push(int vertex, RowBlock rows, double[] weights) {
        int[] targets = rows.targets();
        double value = values[vertex];
        for (int i = rows.from(vertex), last = rows.to(vertex); i < last; i++) {
            double offer = value + weights[i];
            int target = targets[i];
            if (offer < values[target]) {
                values[target] = offer;
                next.add(target);
            } else if (Double.isNaN(weights[i])) {
                throw weightIsNaN();
            }
        }
    }

    @Override
    void writeValues(int[] vertices, ColumnWriter out) throws IOException, InterruptedException {
        access().write(out, values, vertices);
    }

    @Override
    void lower(int worker, int[] vertices, ColumnReader in) throws IOException, InterruptedException {
        for (int vertex : vertices) {
            double value = in.readDouble();
            if (value < values[vertex]) {
                values[vertex] = value;
                arrive(worker, vertex);
            }
        }
    }

    @Override
    void saveValues(int partition, ColumnWriter out) throws IOException, InterruptedException {
        access().write(out, values, topology.start(partition), topology.end(partition));
    }

    @Override
    void restoreValues(int partition, ColumnReader in) throws IOException, InterruptedException {
        access().read(in, values, topology.start(partition), topology.end(partition));
    }

    @Override
    public void emit(int partition, GraphSink.Writer out) throws IOException {
        for (int vertex = topology.start(partition); vertex < topology.end(partition); vertex++) {
            out.write(topology.id(vertex), values[vertex]);
        }
    }

    private static GraphException weightIsNaN() {
        return new GraphException(
                GraphException.Kind.SOURCE, "an edge has the weight NaN; give it a number, or leave it out");
    }
}
