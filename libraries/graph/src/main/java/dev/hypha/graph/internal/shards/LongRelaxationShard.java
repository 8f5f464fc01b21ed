package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.Rows;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.spi.RowBlock;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Runs a [LongRelaxation]: if few vertices were lowered, they push their values; if many were, all vertices pull.
///
/// All values that are offered in a superstep are at least the smallest one that was lowered before it, because other
/// vertices have made their offers already. So a pull skips vertices whose value is as low, and stops reading a row
/// when it has found an offer as low (Beamer, Asanović, Patterson, SC 2012, do this for breadth-first search).
public final class LongRelaxationShard extends RelaxationShard {
    private final LongRelaxation program;
    private final int edgeLength;
    private final Rows collected;
    private final long[] values;

    private @Nullable ComponentValues components;
    private @Nullable LabelShortcuts shortcuts;

    /// The edges with a length along which values were offered so far.
    private long offered;

    /// The smallest value that is offered in this superstep.
    private long least;

    LongRelaxationShard(Topology topology, LongRelaxation program) {
        super(topology, program);
        this.program = program;
        this.edgeLength = program.edgeLength();
        this.collected = topology.collected();
        this.values = new long[topology.size()];
        Arrays.fill(values, LongRelaxation.UNREACHED);
    }

    @Override
    boolean initialize(int vertex) {
        values[vertex] = program.initial(step, vertex);
        return values[vertex] != LongRelaxation.UNREACHED;
    }

    @Override
    public void exchangeAhead(Links links) throws IOException, InterruptedException {
        if (program instanceof ConnectedComponents && step.number() > LabelShortcuts.PLAIN_SUPERSTEPS) {
            if (shortcuts == null) {
                shortcuts = new LabelShortcuts(this, values);
            }
            shortcuts.exchange(links, current);
        }
    }

    @Override
    void relax() {
        if (edgeLength == 0 && topology.isShared()) {
            if (components == null) {
                components = new ComponentValues(topology, values);
            }
            components.lower(current, next);
        } else if (isPullCheaper()) {
            least = LongRelaxation.UNREACHED;
            for (int i = 0; i < current.count(); i++) {
                least = Math.min(least, values[current.vertex(i)]);
            }
            if (topology.isShared()) {
                eachActiveMirror(this::push); // the pull does not read mirrors
            }
            for (int partition : partitions()) {
                Rows.Scan scan = collected.scan(topology.start(partition), topology.end(partition));
                while (scan.next()) {
                    RowBlock block = scan.block();
                    for (int from = block.begin(); from < block.end(); from += Interruption.BLOCK) {
                        Interruption.check();
                        pull(block, from, Math.min(block.end(), from + Interruption.BLOCK));
                    }
                }
            }
        } else {
            eachActive(this::push);
        }
    }

    /// With lengths, a vertex is rarely lowered twice. A pull then reads only the rows of those that are not reached.
    private boolean isPullCheaper() {
        offered += edgeLength * messages;
        return messages > pushed.entries() / 2
                || (messages > values.length && messages > (pushed.entries() - offered) / 2);
    }

    private void push(int vertex, RowBlock rows) {
        int[] targets = rows.targets();
        long offer = values[vertex] + edgeLength;
        for (int i = rows.from(vertex), last = rows.to(vertex); i < last; i++) {
            int target = targets[i];
            if (offer < values[target]) {
                values[target] = offer;
                next.add(target);
            }
        }
    }

    private void pull(RowBlock rows, int from, int to) {
        int base = rows.base();
        int[] offsets = rows.offsets();
        int[] targets = rows.targets();
        for (int vertex = from; vertex < to; vertex++) {
            long value = values[vertex];
            if (least + edgeLength < value) {
                long min = LongRelaxation.UNREACHED;
                for (int i = offsets[vertex - base], last = offsets[vertex + 1 - base]; i < last && min > least; i++) {
                    min = Math.min(min, values[targets[i]]);
                }
                if (min != LongRelaxation.UNREACHED && min + edgeLength < value) {
                    values[vertex] = min + edgeLength;
                    next.add(vertex);
                }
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
            long value = in.readLong();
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
}
