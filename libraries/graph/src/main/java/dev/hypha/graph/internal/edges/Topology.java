package dev.hypha.graph.internal.edges;

import dev.hypha.graph.Partitioner;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// One worker's part of a graph, in primitive arrays.
///
/// It has the vertices of the worker's own partitions, and mirrors: vertices of other workers that are connected to
/// them by edges. All are numbered together, in the order of partition and id. So a vertex's neighbours have the same
/// order however partitions are assigned, and sums are the same to the last bit.
public final class Topology {

    private final Assignment assignment;
    private final Partitioner.Division division;
    private final SourceFingerprint fingerprint;
    private final int[] starts;
    private final long[] ids;
    private final long[] members;
    private final int[] outDegrees;
    private final @Nullable Rows collected;
    private final @Nullable Rows pushed;
    private final @Nullable Rows neighbours;
    private final boolean tagged;
    private final long edges;
    private final boolean hasRepeatedEdges;

    Topology(
            Assignment assignment,
            Partitioner.Division division,
            SourceFingerprint fingerprint,
            int[] starts,
            long[] ids,
            int[] outDegrees,
            @Nullable Rows collected,
            @Nullable Rows pushed,
            @Nullable Rows neighbours,
            boolean tagged,
            long scannedEdges) {
        this.assignment = assignment;
        this.division = division;
        this.fingerprint = fingerprint;
        this.starts = starts;
        this.ids = ids;
        this.members = members(assignment, starts, ids);
        this.outDegrees = outDegrees;
        this.collected = collected;
        this.pushed = pushed;
        this.neighbours = neighbours;
        this.tagged = tagged;
        long sum = 0;
        for (int degree : outDegrees) {
            sum += degree;
        }
        this.edges = sum;
        this.hasRepeatedEdges = scannedEdges > sum;
    }

    public Assignment assignment() {
        return assignment;
    }

    /// The fingerprint of the whole source.
    public SourceFingerprint fingerprint() {
        return fingerprint;
    }

    /// The number of vertices and mirrors.
    public int size() {
        return ids.length;
    }

    /// The first number of a partition's vertices.
    public int start(int partition) {
        return starts[partition];
    }

    /// The number after the last one of a partition.
    public int end(int partition) {
        return starts[partition + 1];
    }

    public long id(int vertex) {
        return ids[vertex];
    }

    public int outDegree(int vertex) {
        return outDegrees[vertex];
    }

    /// For each vertex, the vertices from which it receives values; see [#tagged] and [#isShared].
    public Rows collected() {
        return require(collected);
    }

    /// For each vertex and mirror, the vertices of this worker to which it sends values.
    public Rows pushed() {
        return require(pushed);
    }

    /// Whether [#collected] and [#pushed] are the same rows, which do not contain mirrors as senders.
    @SuppressWarnings("ReferenceEquality") // the same object
    public boolean isShared() {
        return collected == pushed;
    }

    /// For each vertex of this worker, the vertices to which its edges lead; see [#tagged].
    public Rows neighbours() {
        return require(neighbours);
    }

    /// Whether [#collected] and [#neighbours] are the same rows. Their entries are vertices with a tag as their
    /// lowest bit: it is 1 if an edge leads to the vertex, and 0 if an edge comes from it.
    public boolean tagged() {
        return tagged;
    }

    private static Rows require(@Nullable Rows rows) {
        if (rows == null) {
            throw new IllegalStateException("the program did not say that it needs this");
        }
        return rows;
    }

    public int partitionOf(long id) {
        return division.partitionOf(id);
    }

    /// A hash of the ids of a partition's vertices. It detects values of other vertices, even if their number is
    /// the same.
    public long members(int partition) {
        return members[partition];
    }

    private static long[] members(Assignment assignment, int[] starts, long[] ids) {
        long[] members = new long[assignment.partitions()];
        for (int partition : assignment.mine()) {
            for (int vertex = starts[partition]; vertex < starts[partition + 1]; vertex++) {
                members[partition] = SourceFingerprint.mix(members[partition] + ids[vertex]);
            }
        }
        return members;
    }

    /// The number of a vertex or mirror; negative if this worker does not have it.
    public int find(int partition, long id) {
        return Arrays.binarySearch(ids, starts[partition], starts[partition + 1], id);
    }

    /// As [#find], by a look at each of some vertices.
    public int indexOf(long id, int from, int to) {
        for (int vertex = from; vertex < to; vertex++) {
            if (ids[vertex] == id) {
                return vertex;
            }
        }
        return -1;
    }

    /// The numbers of all mirrors of another worker's vertices, in ascending order.
    public int[] mirrorsOf(int worker) {
        int[] mirrors = new int[size()];
        int count = 0;
        for (int partition : assignment.partitionsOf(worker)) {
            for (int vertex = starts[partition]; vertex < starts[partition + 1]; vertex++) {
                mirrors[count++] = vertex;
            }
        }
        return Arrays.copyOf(mirrors, count);
    }

    public long vertices() {
        long count = 0;
        for (int partition : assignment.mine()) {
            count += end(partition) - start(partition);
        }
        return count;
    }

    /// The number of edges that leave this worker's vertices.
    public long edges() {
        return edges;
    }

    /// Whether one of the edges that leave this worker's vertices was scanned twice; known if it has [#neighbours].
    public boolean hasRepeatedEdges() {
        return hasRepeatedEdges;
    }

    /// The size of the arrays, in bytes.
    @SuppressWarnings("ReferenceEquality") // the same rows may serve for two purposes
    public long bytes() {
        long bytes = 8L * ids.length + 4L * outDegrees.length;
        bytes += collected == null ? 0 : collected.bytes();
        bytes += pushed == null || pushed == collected ? 0 : pushed.bytes();
        boolean shared = neighbours == pushed || neighbours == collected;
        return bytes + (neighbours == null || shared ? 0 : neighbours.bytes());
    }
}
