package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.Combiner;
import dev.hypha.graph.DoubleVertexProgram;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.RowOrder;
import dev.hypha.graph.internal.edges.Rows;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.spi.RowBlock;
import java.io.IOException;
import java.util.Arrays;

/// Runs a [DoubleVertexProgram]: every vertex pulls the values of its neighbours from one column.
///
/// The twin of [LongShard], for speed: common code would have to box each value, or call a method for it. Changes
/// must be made in both, except for weights, which only this one has.
final class DoubleShard extends Shard {
    private final DoubleVertexProgram program;
    private final Combiner combiner;
    private final boolean isWeighted;
    private final Rows collected;
    private final double[] values;
    private final VertexColumn column;

    /// The values that vertices and mirrors send, at their places in the column.
    private final double[] signals;

    /// The combined values that each vertex of a window receives.
    private final double[] combined;

    private double[] received = {};

    DoubleShard(Topology topology, DoubleVertexProgram program) {
        super(topology, program);
        this.program = program;
        this.combiner = program.combiner();
        this.collected = topology.collected();
        this.values = new double[topology.size()];
        this.column = new VertexColumn(collected, topology.assignment().workers());
        this.signals = new double[topology.size()];
        this.combined = new double[Math.min(topology.size(), RowOrder.WINDOW)];
        this.isWeighted = program.needsEdgeWeights();
        if (isWeighted) {
            step.useOutWeights(OutWeights.of(topology));
            if (topology.hasRepeatedEdges()) {
                step.warn(
                        "some edges are repeated, and only the smallest weight of each counts; to add them up, read the"
                                + " edges by a query with sum() and group by");
            }
        }
    }

    @Override
    public long initialize() {
        eachBlock((from, to) -> {
            for (int vertex = from; vertex < to; vertex++) {
                values[vertex] = program.initial(step, vertex);
            }
        });
        return topology.vertices();
    }

    @Override
    void onMirrorsKnown(int worker) {
        column.setExchanged(worker, exports(worker), mirrors(worker));
    }

    @Override
    public void prepare() {
        int[] places = column.places();
        eachBlock((from, to) -> {
            for (int vertex = from; vertex < to; vertex++) {
                int place = places == null ? vertex : places[vertex];
                signals[place] = program.signal(step, vertex, values[vertex]);
            }
        });
    }

    @Override
    public void send(int worker, ColumnWriter out) throws IOException, InterruptedException {
        access().write(out, signals, column.exports(worker));
        access().flush(out);
    }

    @Override
    public void receive(int worker, ColumnReader in) throws IOException, InterruptedException {
        access().read(in, signals, column.mirrors(worker));
    }

    @Override
    public long compute() {
        for (int partition : partitions()) {
            step.enter(partition);
            Rows.Scan scan = collected.scan(topology.start(partition), topology.end(partition));
            while (scan.next()) {
                RowBlock block = scan.block();
                for (int from = block.begin(); from < block.end(); from += RowOrder.WINDOW) {
                    int to = Math.min(block.end(), from + RowOrder.WINDOW);
                    combine(block, from, to);
                    compute(from, to);
                }
            }
        }
        return topology.vertices();
    }

    /// Computes the vertices of a window.
    private void compute(int first, int end) {
        for (int from = first; from < end; from += Interruption.BLOCK) {
            Interruption.check();
            int to = Math.min(end, from + Interruption.BLOCK);
            for (int vertex = from; vertex < to; vertex++) {
                values[vertex] = program.compute(step, vertex, values[vertex], combined[vertex - first]);
            }
        }
    }

    /// Combines the received values of the vertices of a window, whose rows may be in another order.
    private void combine(RowBlock block, int from, int to) {
        int base = block.base();
        int[] offsets = block.offsets();
        int[] targets = block.targets();
        int[] sequence = collected.sequence();
        for (int row = from; row < to; row++) {
            int vertex = sequence == null ? row : sequence[row];
            int first = offsets[row - base];
            int end = offsets[row + 1 - base];
            combined[vertex - from] = switch (combiner) {
                case SUM -> isWeighted ? weightedSum(block, first, end) : sum(targets, first, end);
                case MIN -> min(targets, first, end);
                case NONE -> reduce(vertex, targets, first, end);
            };
        }
    }

    /// Adds up four partial sums, because otherwise each addition would have to wait for the previous one.
    private double sum(int[] targets, int from, int to) {
        double first = 0;
        double second = 0;
        double third = 0;
        double fourth = 0;
        int i = from;
        for (; i < to - 3; i += 4) {
            first += signals[targets[i]];
            second += signals[targets[i + 1]];
            third += signals[targets[i + 2]];
            fourth += signals[targets[i + 3]];
        }
        for (; i < to; i++) {
            first += signals[targets[i]];
        }
        return (first + second) + (third + fourth);
    }

    private double weightedSum(RowBlock block, int from, int to) {
        int[] targets = block.targets();
        double sum = 0;
        for (int i = from; i < to; i++) {
            double weight = block.weight(i);
            sum += weight == 0 ? 0 : weight * signals[targets[i]]; // a signal that was divided by 0 reaches nobody
        }
        return sum;
    }

    private double min(int[] targets, int from, int to) {
        double min = Double.POSITIVE_INFINITY;
        for (int i = from; i < to; i++) {
            min = Math.min(min, signals[targets[i]]);
        }
        return min;
    }

    private double reduce(int vertex, int[] targets, int from, int to) {
        int count = to - from;
        if (received.length < count) {
            received = Arrays.copyOf(received, Math.max(count, 2 * received.length));
        }
        for (int i = 0; i < count; i++) {
            received[i] = signals[targets[from + i]];
        }
        return program.reduce(values[vertex], received, count);
    }

    @Override
    public long messages() {
        return collected.entries();
    }

    @Override
    public void save(int partition, ColumnWriter out) throws IOException, InterruptedException {
        access().write(out, values, topology.start(partition), topology.end(partition));
    }

    @Override
    public void restore(int partition, ColumnReader in) throws IOException, InterruptedException {
        access().read(in, values, topology.start(partition), topology.end(partition));
    }

    @Override
    public void emit(int partition, GraphSink.Writer out) throws IOException {
        for (int vertex = topology.start(partition); vertex < topology.end(partition); vertex++) {
            out.write(topology.id(vertex), values[vertex]);
        }
    }
}
