package dev.hypha.spi;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The current state and counters of a node, which can be read at any time. The counters cover events that are too
/// frequent for listeners.
///
/// Reading does not slow calls down. Counters only grow, from 0 at the start of the node; the values of one reading
/// are not all taken at the same moment. May be read from any thread, also after the node has stopped.
public interface NodeReadings {
    /// The node's name.
    ///
    /// @return the name
    NodeId node();

    /// The name of the cluster that it belongs to.
    ///
    /// @return the name
    String cluster();

    /// The state of the node.
    ///
    /// @return its state
    NodeInfo.State state();

    /// Whether the node runs calls of other nodes.
    ///
    /// @return false for a client
    boolean runsCalls();

    /// Whether the node is on the losing side of a partition, and therefore starts no call that is unsafe to run
    /// twice.
    ///
    /// @return true while it is fenced
    boolean fenced();

    /// Whether the node is alone because the others of its cluster refuse it: its name is in use, or its
    /// certificate is revoked or has expired.
    ///
    /// @return false also for a node that is alone because there are no others
    default boolean refused() {
        return false;
    }

    /// The calls that are running on this node.
    ///
    /// @return their number, without those that wait for other calls
    int running();

    /// The calls that wait for a slot, a processor or resources on this node.
    ///
    /// @return their number
    int queued();

    /// The maximum number of calls that run on this node at a time.
    ///
    /// @return their number
    int concurrency();

    /// The processors that the node has for calls.
    ///
    /// @return their number; 0 for a client
    default int processors() {
        return 0;
    }

    /// The calls that compute for long enough to be noticed.
    ///
    /// @return their number, without abandoned ones
    default int computing() {
        return 0;
    }

    /// The calls that wait for a processor.
    ///
    /// @return their number, which is part of [#queued]
    default int waitingForProcessor() {
        return 0;
    }

    /// The processor time that the calls need which wait for a processor.
    ///
    /// @return an estimate from earlier calls of their functions
    default Duration waitingWork() {
        return Duration.ZERO;
    }

    /// The calls that have ended for their callers, but whose functions still compute.
    ///
    /// @return their numbers, by the name of the function
    default Map<String, Long> abandoned() {
        return Map.of();
    }

    /// How many calls of a function the node runs at once, by its own estimate.
    ///
    /// @param function the name of the function
    /// @param calls the limit
    /// @param reason why it is not higher, as a stable word such as `heap`
    record Limit(String function, int calls, String reason) {}

    /// The limits of the functions whose calls run or wait. Quick functions have none.
    ///
    /// @return one for each function
    default List<Limit> limits() {
        return List.of();
    }

    /// Whether abandoned calls hold all processors, or a full heap has left a class unusable.
    ///
    /// @return true while the node is not ready for that reason
    default boolean stuck() {
        return false;
    }

    /// The nodes that this one knows, including itself.
    ///
    /// @return a snapshot
    List<NodeInfo> nodes();

    /// The traffic of its connections, including closed ones.
    ///
    /// @return the counts
    TransportReadings transport();

    /// The connections with one other node, or with a group of nodes. The counters include closed connections.
    ///
    /// @param peer the name of a worker; `_clients` for all clients, and `_other` for workers beyond the first 100
    /// @param roundTrip the longest among the latest pings of the open connections; empty if none was answered
    /// @param bytesSent bytes of frames, before encryption
    /// @param bytesReceived likewise
    /// @param resumptions how often a connection has continued on a new socket
    /// @param interrupted the connections that wait for a new socket now
    record PeerReadings(
            String peer,
            Optional<Duration> roundTrip,
            long bytesSent,
            long bytesReceived,
            long resumptions,
            int interrupted) {}

    /// The traffic by the node at the other end. A worker is forgotten ten minutes after its last connection.
    ///
    /// @return one for each peer or group
    default List<PeerReadings> peers() {
        return List.of();
    }

    /// The work of its codec.
    ///
    /// @return the counts; all 0 while there is no listener
    CodecReadings codec();

    /// The earliest time at which one of the certificates that the node needs expires.
    ///
    /// @return the time, or empty if it has none
    Optional<Instant> certificateExpiry();

    /// The measurements of the node's services, such as coordination.
    ///
    /// @return none by default
    default ServiceMetrics services() {
        return new ServiceMetrics();
    }

    /// The traffic of connections.
    ///
    /// @param connections the number of open ones
    /// @param bytesSent bytes of frames written, before encryption
    /// @param bytesReceived bytes of frames read, without the headers of chunks
    /// @param framesSent frames written; a message in chunks counts as one
    /// @param framesReceived frames read; a message in chunks counts as one
    /// @param batches the number of flushes, grouped by the number of frames that were flushed together: index
    ///     `i` counts the flushes of at least 2 to the power of `i` frames and less than twice as many
    /// @param creditStalls how often a connection had something to send and no credit left
    /// @param refusals the number of connections from others that were refused, or that were open and were cut
    ///     because security no longer admits the other node, by the stable code of the reason
    record TransportReadings(
            int connections,
            long bytesSent,
            long bytesReceived,
            long framesSent,
            long framesReceived,
            List<Long> batches,
            long creditStalls,
            Map<String, Long> refusals) {
        /// Nothing.
        public static final TransportReadings NONE = new TransportReadings(0, 0, 0, 0, 0, List.of(), 0, Map.of());

        /// Copies the collections.
        public TransportReadings {
            batches = List.copyOf(batches);
            refusals = Map.copyOf(refusals);
        }

        /// Adds the readings of another transport.
        ///
        /// @param other the readings to add
        /// @return the sums
        public TransportReadings plus(TransportReadings other) {
            List<Long> sizes = new ArrayList<>();
            for (int i = 0; i < Math.max(batches.size(), other.batches.size()); i++) {
                sizes.add((i < batches.size() ? batches.get(i) : 0)
                        + (i < other.batches.size() ? other.batches.get(i) : 0));
            }
            Map<String, Long> codes = new HashMap<>(refusals);
            other.refusals.forEach((code, count) -> codes.merge(code, count, Long::sum));
            return new TransportReadings(
                    connections + other.connections,
                    bytesSent + other.bytesSent,
                    bytesReceived + other.bytesReceived,
                    framesSent + other.framesSent,
                    framesReceived + other.framesReceived,
                    sizes,
                    creditStalls + other.creditStalls,
                    codes);
        }
    }

    /// The work of a codec. Simple arguments and results, such as numbers and strings, are written without the
    /// codec and are not counted.
    ///
    /// @param bytesWritten bytes of the values that it wrote
    /// @param bytesRead bytes of the values that it read
    /// @param writeNanos nanoseconds that writing took
    /// @param readNanos nanoseconds that reading took
    record CodecReadings(long bytesWritten, long bytesRead, long writeNanos, long readNanos) {
        /// Nothing.
        public static final CodecReadings NONE = new CodecReadings(0, 0, 0, 0);
    }
}
