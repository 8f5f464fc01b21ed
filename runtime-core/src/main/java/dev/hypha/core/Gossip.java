package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.frames.GossipFrame;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.internal.ManagedConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Exchanges small packets with all connected nodes, whichever side opened the connection. A membership protocol
/// uses it. The packets travel on the control lane, so they do not wait behind calls, and do not need the thread of
/// a function.
///
/// While a connection is open, packets arrive once and in order. A lost packet is not reported.
public final class Gossip {
    /// The maximum length of a packet, in bytes.
    public static final int PACKET_BYTES_MAX = 32 * 1024;

    private static final Listener NOBODY = new Listener() {
        @Override
        public void connected(NodeId peer) {}

        @Override
        public void received(NodeId from, byte[] packet) {}
    };

    private final Map<NodeId, List<Connection>> connections = new ConcurrentHashMap<>();
    private volatile Listener listener = NOBODY;

    Gossip() {}

    /// Receives packets. Event loops call its methods, several of them at the same time, so the methods must
    /// be quick.
    public interface Listener {
        /// Called when a connection to a node was opened by either side.
        ///
        /// @param peer the node, by its authenticated name from the handshake
        void connected(NodeId peer);

        /// Called when a packet has arrived.
        ///
        /// @param from the node at the other end of the connection
        /// @param packet the bytes, which the listener may keep; they are not trusted
        void received(NodeId from, byte[] packet);
    }

    /// Sets the receiver of packets and connections, and reports the current connections to it.
    ///
    /// @param hears the only listener; packets that arrived before are lost
    public void listen(Listener hears) {
        listener = hears;
        connections.keySet().forEach(hears::connected);
    }

    /// The nodes that are connected at this moment, whichever side opened the connection.
    ///
    /// @return a copy
    public Set<NodeId> peers() {
        return Set.copyOf(connections.keySet());
    }

    /// Whether a node is connected at this moment, and runs calls.
    ///
    /// @param peer the node
    /// @return false also for a client
    public boolean hasWorker(NodeId peer) {
        return has(peer, true);
    }

    /// Whether a node is connected at this moment, and runs no calls.
    ///
    /// @param peer the node
    /// @return false also for a worker
    public boolean hasClient(NodeId peer) {
        return has(peer, false);
    }

    private boolean has(NodeId peer, boolean runsCalls) {
        return connections.getOrDefault(peer, List.of()).stream()
                .anyMatch(each -> each.peer().hello().runsCalls() == runsCalls);
    }

    /// Sends a packet to a node if it is connected.
    ///
    /// @param to the node
    /// @param packet at most [#PACKET_BYTES_MAX] bytes; must not be changed afterwards
    /// @return whether there was a connection; true does not guarantee that the packet arrives
    public boolean send(NodeId to, byte[] packet) {
        if (packet.length > PACKET_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a packet of " + packet.length + " bytes is longer than " + PACKET_BYTES_MAX);
        }
        List<Connection> known = connections.getOrDefault(to, List.of());
        if (known.isEmpty()) {
            return false;
        }
        known.getFirst().send(new GossipFrame(packet));
        return true;
    }

    /// Whether a node has recently sent or acknowledged many bytes. Packets may wait behind them.
    ///
    /// @param peer the node
    /// @param time how recently
    /// @return false also without a connection
    public boolean hasMovedBulkWithin(NodeId peer, Duration time) {
        return connections.getOrDefault(peer, List.of()).stream()
                .anyMatch(each -> ManagedConnection.of(each).hasMovedBulkWithin(time));
    }

    /// Closes the connections to a node that sent an invalid packet. Calls over these connections end as with any
    /// lost connection.
    ///
    /// @param peer the node
    /// @param why the error, with its code
    public void refuse(NodeId peer, String why) {
        CloseReason reason = new CloseReason(CloseReason.Kind.PROTOCOL_ERROR, why);
        connections.getOrDefault(peer, List.of()).forEach(connection -> connection.close(reason));
    }

    void opened(Connection connection) {
        NodeId peer = peerOf(connection);
        connections.merge(
                peer,
                List.of(connection),
                (some, one) -> Stream.concat(some.stream(), one.stream()).toList());
        listener.connected(peer);
    }

    void closed(Connection connection) {
        NodeId peer = peerOf(connection);
        connections.merge(
                peer,
                List.of(),
                (some, _) ->
                        some.stream().filter(each -> !each.equals(connection)).toList());
        connections.remove(peer, List.<Connection>of());
    }

    void received(Connection connection, WireReader body) {
        listener.received(peerOf(connection), GossipFrame.read(body));
    }

    private static NodeId peerOf(Connection connection) {
        return connection.peer().hello().node();
    }
}
