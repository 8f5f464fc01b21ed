package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.transport.Connection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reports events of a node to its listeners, apart from those of single calls.
public final class NodeEvents {
    private final NodeId node;
    private final @Nullable Listeners listeners;
    private final PeerTotals peerTotals = new PeerTotals();

    public NodeEvents(NodeId node, @Nullable Listeners listeners) {
        this.node = node;
        this.listeners = listeners;
    }

    /// The listeners, which are called for each call; null if there are none.
    @Nullable
    public Listeners listeners() {
        return listeners;
    }

    /// What listeners read about the connections.
    public PeerTotals peerTotals() {
        return peerTotals;
    }

    /// Reports an event that happens only occasionally. The event is created only if there are listeners.
    ///
    /// @param event creates the event for this node
    public void report(Function<NodeId, RuntimeEvent> event) {
        if (listeners != null) {
            listeners.occurred(event.apply(node));
        }
    }

    public void callRefused(String function, Failure why) {
        report(self -> new RuntimeEvent.CallRefused(self, function, why));
    }

    public void connectionOpened(Connection connection, RuntimeEvent.Opening how, long nanos) {
        report(self -> new RuntimeEvent.ConnectionOpened(
                self, connection.peer().hello().node(), how, nanos));
    }

    public void connectionClosed(Connection connection, boolean dialled) {
        if (listeners != null) {
            peerTotals.closed(connection, System.nanoTime());
        }
        report(self -> new RuntimeEvent.ConnectionClosed(
                self, connection.peer().hello().node(), dialled));
    }
}
