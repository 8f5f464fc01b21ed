package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.DoubleRelaxation;
import dev.hypha.graph.DoubleVertexProgram;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.LongVertexProgram;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.Topology;
import java.io.IOException;
import java.util.List;

/// The state of a program for one worker's vertices. In a superstep, the worker calls [#prepare], then [#send] and
/// [#receive] for each other worker, then [#compute].
///
/// One thread works on a shard, but `receive` may run on a separate thread for each other worker.
public abstract class Shard {
    private static final int NEAR = 16;

    public final Topology topology;
    public final StepScope step;
    private final int[][] exports;
    private final int[][] mirrors;

    Shard(Topology topology, GraphProgram program) {
        this.topology = topology;
        this.step = new StepScope(topology, program.aggregators());
        int workers = topology.assignment().workers();
        this.exports = new int[workers][0];
        this.mirrors = new int[workers][];
        for (int worker = 0; worker < workers; worker++) {
            mirrors[worker] = topology.mirrorsOf(worker);
        }
    }

    public static Shard of(Topology topology, GraphProgram program) {
        return switch (program) {
            case DoubleVertexProgram it -> new DoubleShard(topology, it);
            case LongVertexProgram it -> new LongShard(topology, it);
            case LongRelaxation it -> new LongRelaxationShard(topology, it);
            case DoubleRelaxation it -> new DoubleRelaxationShard(topology, it);
            case VertexProgram<?, ?> it -> new ObjectShard<>(topology, it);
        };
    }

    /// Sends another worker the ids of its vertices that have mirrors here.
    public final void sendMirrorIds(int worker, ColumnWriter out) throws IOException, InterruptedException {
        out.writeInt(mirrors[worker].length);
        for (int mirror : mirrors[worker]) {
            out.writeLong(topology.id(mirror));
        }
        access().flush(out);
    }

    /// Receives the ids of the vertices that have mirrors at another worker.
    public final void receiveMirrorIds(int worker, ColumnReader in) throws IOException, InterruptedException {
        int[] wanted = new int[in.readCount(topology.size())];
        int last = -1;
        int partitionEnd = 0;
        for (int i = 0; i < wanted.length; i++) {
            long id = in.readLong();
            // The ids of a partition ascend, so most are found soon after the one before.
            last = topology.indexOf(id, last + 1, Math.min(partitionEnd, last + NEAR));
            if (last < 0) {
                last = here(id);
                partitionEnd = topology.end(topology.partitionOf(id));
            }
            wanted[i] = last;
        }
        exports[worker] = wanted;
        onMirrorsKnown(worker);
    }

    /// Called when it is known which vertices are exchanged with a worker.
    void onMirrorsKnown(int worker) {}

    /// The number of a vertex of this worker.
    final int here(long id) {
        int partition = topology.partitionOf(id);
        int vertex = topology.assignment().isMine(partition) ? topology.find(partition, id) : -1;
        if (vertex < 0) {
            throw new GraphException(
                    Kind.SOURCE,
                    "vertex " + id
                            + " receives a message, but does not exist; the source must be the same on all nodes,"
                            + " and messages go to vertices of the graph");
        }
        return vertex;
    }

    /// The vertices that have mirrors at a worker, in the order of its [#mirrors].
    final int[] exports(int worker) {
        return exports[worker];
    }

    /// The mirrors of a worker's vertices.
    final int[] mirrors(int worker) {
        return mirrors[worker];
    }

    final List<Integer> partitions() {
        return topology.assignment().mine();
    }

    /// Iterates over this worker's vertices, in blocks of [Interruption#BLOCK] within partitions.
    final void eachBlock(VertexBlock task) {
        for (int partition : partitions()) {
            step.enter(partition);
            int end = topology.end(partition);
            for (int from = topology.start(partition); from < end; from += Interruption.BLOCK) {
                Interruption.check();
                task.vertices(from, Math.min(end, from + Interruption.BLOCK));
            }
        }
    }

    /// Handles a block of consecutive vertices.
    @FunctionalInterface
    interface VertexBlock {
        void vertices(int from, int to);
    }

    /// Sets the values before the first superstep.
    ///
    /// @return how many vertices are active
    public abstract long initialize();

    /// Exchanges what a superstep needs besides the values of mirrors. All workers do this alike, or none.
    public void exchangeAhead(Links links) throws IOException, InterruptedException {}

    /// Computes the values or messages that are sent in this superstep.
    public void prepare() {}

    /// Sends the data that a worker needs for this superstep.
    public abstract void send(int worker, ColumnWriter out) throws IOException, InterruptedException;

    /// Receives the data that a worker has sent.
    public abstract void receive(int worker, ColumnReader in) throws IOException, InterruptedException;

    /// Computes the vertices.
    ///
    /// @return the number of active vertices; when there are none on any worker, the job is done
    public abstract long compute();

    /// The number of edges along which values arrived in the last superstep.
    public abstract long messages();

    /// Stores the state of a partition between supersteps.
    public abstract void save(int partition, ColumnWriter out) throws IOException, InterruptedException;

    /// Loads the state that [#save] has stored.
    public abstract void restore(int partition, ColumnReader in) throws IOException, InterruptedException;

    /// Writes a partition's values to the results.
    public abstract void emit(int partition, GraphSink.Writer out) throws IOException;
}
