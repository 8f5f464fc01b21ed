package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.core.ConnectionInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The connections of some workers at one moment. Two samples give their throughput.
///
/// @param byNode the answers to [Operator#connections]
/// @param nanos when the answers had arrived, by [System#nanoTime]
public record ConnectionSample(Map<NodeId, List<ConnectionInfo>> byNode, long nanos) {
    private static final Comparator<ConnectionRow> TROUBLED_FIRST = Comparator.comparing(ConnectionRow::interrupted)
            .thenComparingLong(ConnectionRow::resumptions)
            .reversed()
            .thenComparing(ConnectionRow::node)
            .thenComparing(ConnectionRow::peer);

    /// A [ConnectionInfo] with its node and its throughput. The REST API uses these names.
    ///
    /// @param node the worker that reports it
    /// @param peer the node at the other end
    /// @param dialled whether the worker has opened it
    /// @param interrupted whether it waits for a new socket
    /// @param roundTripSeconds of the latest ping; not a duration, which the REST API would cut to milliseconds
    /// @param bytesSentPerSecond between the two samples
    /// @param bytesReceivedPerSecond likewise
    /// @param bytesSent since it was opened
    /// @param bytesReceived likewise
    /// @param resumptions how often it has continued on a new socket
    public record ConnectionRow(
            NodeId node,
            NodeId peer,
            boolean dialled,
            boolean interrupted,
            Optional<Double> roundTripSeconds,
            double bytesSentPerSecond,
            double bytesReceivedPerSecond,
            long bytesSent,
            long bytesReceived,
            long resumptions) {}

    /// Notes answers that have just arrived.
    ///
    /// @param byNode the answers
    /// @return the sample
    public static ConnectionSample of(Map<NodeId, List<ConnectionInfo>> byNode) {
        return new ConnectionSample(byNode, System.nanoTime());
    }

    /// The connections with their rates since an earlier sample.
    ///
    /// @param before that sample
    /// @return interrupted ones first, then by resumptions
    public List<ConnectionRow> since(ConnectionSample before) {
        double seconds = Math.max(1, nanos - before.nanos) / 1e9;
        List<ConnectionRow> rows = new ArrayList<>();
        byNode.forEach((node, connections) -> {
            // A node that did not answer then gets rates of 0, and not all its bytes as those of one interval.
            Map<NodeId, List<ConnectionInfo>> earlier = before.byNode.getOrDefault(node, connections).stream()
                    .collect(Collectors.groupingBy(ConnectionInfo::peer));
            connections.forEach(
                    each -> rows.add(row(node, each, earlier.getOrDefault(each.peer(), List.of()), seconds)));
        });
        rows.sort(TROUBLED_FIRST);
        return rows;
    }

    private static ConnectionRow row(NodeId node, ConnectionInfo now, List<ConnectionInfo> earlier, double seconds) {
        Optional<ConnectionInfo> then =
                earlier.stream().filter(each -> each.id() == now.id()).findAny();
        return new ConnectionRow(
                node,
                now.peer(),
                now.dialled(),
                now.interrupted(),
                now.roundTrip().map(time -> time.toNanos() / 1e9),
                Math.max(
                                0,
                                now.bytesSent()
                                        - then.map(ConnectionInfo::bytesSent).orElse(0L))
                        / seconds,
                Math.max(
                                0,
                                now.bytesReceived()
                                        - then.map(ConnectionInfo::bytesReceived)
                                                .orElse(0L))
                        / seconds,
                now.bytesSent(),
                now.bytesReceived(),
                now.resumptions());
    }
}
