package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.Rows;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.spi.RowBlock;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;

/// The common part of relaxations, whatever their values: it records which vertices were lowered, and sends their
/// values to other workers.
///
/// A worker sends the values of its lowered vertices, as columns of positions and values, or the values of all
/// vertices that the other worker mirrors if that is shorter. After a checkpoint is restored, all are sent once.
abstract class RelaxationShard extends Shard {
    private static final int DENSE = -1;
    private static final int BLOCK = Thresholds.of(4096, 2);
    private static final int SPARSE_BYTES = Integer.BYTES + Long.BYTES;

    final Rows pushed;
    Frontier current;
    Frontier next;
    long messages;

    /// The position of the first mirror in the current frontier.
    private int firstMirror;

    private final int[][] arrived;
    private final int[] arrivedCounts;
    private boolean restored;

    RelaxationShard(Topology topology, GraphProgram program) {
        super(topology, program);
        this.pushed = topology.pushed();
        this.current = new Frontier(topology.size());
        this.next = new Frontier(topology.size());
        int workers = topology.assignment().workers();
        this.arrived = new int[workers][];
        for (int worker = 0; worker < workers; worker++) {
            arrived[worker] = new int[mirrors(worker).length];
        }
        this.arrivedCounts = new int[workers];
    }

    @Override
    public final long initialize() {
        eachBlock((from, to) -> {
            for (int vertex = from; vertex < to; vertex++) {
                if (initialize(vertex)) {
                    current.add(vertex);
                }
            }
        });
        return current.count();
    }

    /// Sets a vertex's initial value.
    ///
    /// @return whether it has a value to offer
    abstract boolean initialize(int vertex);

    @Override
    public final void send(int worker, ColumnWriter out) throws IOException, InterruptedException {
        int[] exports = exports(worker);
        int[] positions = current.positionsAmong(exports);
        if (restored || (long) positions.length * SPARSE_BYTES > (long) exports.length * Long.BYTES) {
            out.writeInt(DENSE);
            writeValues(exports, out);
        } else {
            for (int from = 0; from < positions.length; from += BLOCK) {
                int count = Math.min(BLOCK, positions.length - from);
                int[] block = new int[count];
                out.writeInt(count);
                for (int i = 0; i < count; i++) {
                    out.writeInt(positions[from + i]);
                    block[i] = exports[positions[from + i]];
                }
                writeValues(block, out);
            }
            out.writeInt(0);
        }
        access().flush(out);
    }

    abstract void writeValues(int[] vertices, ColumnWriter out) throws IOException, InterruptedException;

    @Override
    public final void receive(int worker, ColumnReader in) throws IOException, InterruptedException {
        int[] mirrors = mirrors(worker);
        int count = in.readInt();
        if (count == DENSE) {
            lower(worker, mirrors, in);
            return;
        }
        for (int total = 0; count != 0; count = in.readInt()) {
            total += count;
            if (count < 0 || count > BLOCK || total > mirrors.length) {
                throw new IOException("a block of 1 to " + BLOCK + " values is expected, was " + count);
            }
            int[] block = new int[count];
            for (int i = 0; i < count; i++) {
                block[i] = mirrors[in.readCount(mirrors.length - 1)];
            }
            lower(worker, block, in);
        }
    }

    /// Reads values of mirrors, and keeps those that are lower.
    abstract void lower(int worker, int[] vertices, ColumnReader in) throws IOException, InterruptedException;

    /// Records that a mirror of a worker's vertex was lowered; called at most once for each in a superstep.
    final void arrive(int worker, int mirror) {
        arrived[worker][arrivedCounts[worker]++] = mirror;
    }

    @Override
    public final long compute() {
        firstMirror = current.count(); // because rows lead only to this worker's vertices
        for (int worker = 0; worker < arrived.length; worker++) {
            for (int i = 0; i < arrivedCounts[worker]; i++) {
                current.add(arrived[worker][i]);
            }
            arrivedCounts[worker] = 0;
        }
        messages = current.edges(pushed);
        relax();
        Frontier done = current;
        done.clear();
        current = next;
        next = done;
        restored = false;
        return current.count();
    }

    /// Passes each vertex of the current frontier to `pusher`, with the row along which it pushes.
    final void eachActive(Pusher pusher) {
        pushFrom(0, pusher);
    }

    /// Does the same for mirrors only.
    final void eachActiveMirror(Pusher pusher) {
        pushFrom(firstMirror, pusher);
    }

    private void pushFrom(int first, Pusher pusher) {
        Rows.Cursor rows = pushed.cursor();
        if (pushed.isOrdered()) {
            current.sort(first);
        }
        for (int from = first; from < current.count(); from += Interruption.BLOCK) {
            Interruption.check();
            int to = Math.min(current.count(), from + Interruption.BLOCK);
            for (int i = from; i < to; i++) {
                int vertex = current.vertex(i);
                pusher.push(vertex, rows.at(vertex));
            }
        }
    }

    /// Offers a vertex's value to its neighbours.
    @FunctionalInterface
    interface Pusher {
        void push(int vertex, RowBlock rows);
    }

    /// Offers the values of the current frontier to their neighbours, and adds those that accept an offer to the
    /// next one.
    abstract void relax();

    @Override
    public final long messages() {
        return messages;
    }

    /// The active vertices are stored in groups of 64, with one bit for each vertex.
    @Override
    public final void save(int partition, ColumnWriter out) throws IOException, InterruptedException {
        int end = topology.end(partition);
        for (int from = topology.start(partition); from < end; from += Long.SIZE) {
            long bits = 0;
            for (int vertex = from; vertex < Math.min(end, from + Long.SIZE); vertex++) {
                bits |= current.contains(vertex) ? 1L << (vertex - from) : 0;
            }
            out.writeLong(bits);
        }
        saveValues(partition, out);
    }

    abstract void saveValues(int partition, ColumnWriter out) throws IOException, InterruptedException;

    @Override
    public final void restore(int partition, ColumnReader in) throws IOException, InterruptedException {
        restored = true;
        int end = topology.end(partition);
        for (int from = topology.start(partition); from < end; from += Long.SIZE) {
            for (long bits = in.readLong(); bits != 0; bits &= bits - 1) {
                int vertex = from + Long.numberOfTrailingZeros(bits);
                if (vertex >= end) {
                    throw new IOException("vertex " + vertex + " is active, and the partition ends before it");
                }
                current.add(vertex);
            }
        }
        restoreValues(partition, in);
    }

    abstract void restoreValues(int partition, ColumnReader in) throws IOException, InterruptedException;
}
