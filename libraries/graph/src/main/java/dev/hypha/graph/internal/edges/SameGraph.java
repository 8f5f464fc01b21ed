package dev.hypha.graph.internal.edges;

import dev.hypha.NodeId;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.Links;
import java.io.IOException;
import java.util.List;

/// Checks that the workers' copies of some files have one graph. Their order of rows and their format may differ.
public final class SameGraph {
    private SameGraph() {}

    /// Needs all workers, and throws on all alike.
    ///
    /// @param nodes that of each worker
    public static void require(
            GraphSource source, SourceFingerprint own, Links links, Assignment assignment, List<NodeId> nodes) {
        // A user's source may give each node only the edges that it needs.
        if (!source.getClass().getPackageName().equals(SameGraph.class.getPackageName())
                && EdgeReader.ofFiles(source).isEmpty()) {
            return;
        }
        List<SourceFingerprint> all = gather(source, own, links, assignment);
        SourceFingerprint first = all.getFirst();
        for (int worker = 1; worker < all.size(); worker++) {
            SourceFingerprint other = all.get(worker);
            if (!other.equals(first)) {
                throw new GraphException(
                        GraphException.Kind.SOURCE,
                        Descriptions.of(source) + " differs between the nodes " + nodes.getFirst() + " and "
                                + nodes.get(worker) + ": "
                                + (first.edges() == other.edges()
                                        ? other.changeSince(first).orElseThrow()
                                        : "they have " + first.edges() + " and " + other.edges() + " edges")
                                + "; give each node the same files");
            }
        }
    }

    /// Checks that a source has not changed between the scans of the workers of one process. Needs all workers.
    public static void requireInProcess(GraphSource source, Topology own, Needs needs, Links links) {
        if (own.assignment().workers() > 1
                && !gather(source, own.fingerprint(), links, own.assignment()).stream()
                        .allMatch(other -> other.hasEdgesOf(own.fingerprint(), needs))) {
            throw EdgeTable.changed();
        }
    }

    private static List<SourceFingerprint> gather(
            GraphSource source, SourceFingerprint own, Links links, Assignment assignment) {
        try {
            return NumberMail.gather(
                            links, assignment, own.vertices(), own.ids(), own.edges(), own.ends(), own.weights())
                    .stream()
                    .map(each -> new SourceFingerprint(each[0], each[1], each[2], each[3], each[4]))
                    .toList();
        } catch (IOException e) {
            throw Failures.unreadable(
                    GraphException.Kind.SOURCE, "the workers cannot compare " + Descriptions.of(source), e);
        }
    }
}
