package dev.hypha.membership;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterView;
import dev.hypha.NodeId;
import java.util.List;

/// Performs what a [Membership] decides. [Membership#on] calls these methods on its own thread; they must not call
/// back into the membership.
public interface Effects {
    /// Sends a packet on the connection to a node. May drop the packet, for example without a connection, and may
    /// start to connect.
    ///
    /// @param to the node, never the sender itself
    /// @param packet the bytes, which nobody changes afterwards
    void send(NodeId to, byte[] packet);

    /// Requests an [Event.Tick] at a time or soon after. The last request replaces all earlier ones.
    ///
    /// @param nowMillis the time, on the clock of [Membership#on]
    void wakeAt(long nowMillis);

    /// Reports the end of a probe by this node, for monitoring the network.
    ///
    /// @param target the node that was probed
    /// @param answered whether it answered in time, directly or through others
    /// @param millis the time until the answer, or until the probe was abandoned
    default void probed(NodeId target, boolean answered, long millis) {}

    /// Reports a changed view. Called at most once for each event, after all other effects.
    ///
    /// @param view the new view
    /// @param events the changes since the previous view, in order
    void changed(ClusterView view, List<ClusterEvent> events);
}
