package dev.hypha.membership;

import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import java.util.List;

/// An input of a [Membership].
public sealed interface Event {
    /// The node has started. This event comes once, before all others.
    record Started() implements Event {}

    /// Time has passed; see [Effects#wakeAt]. Superfluous ticks do no harm.
    record Tick() implements Event {}

    /// A packet arrived.
    ///
    /// @param from the authenticated node at the other end of the connection
    /// @param packet its bytes, which are not changed
    @SuppressWarnings("ArrayRecordComponent") // passed on without a copy; nobody compares packets
    record Received(NodeId from, byte[] packet) implements Event {}

    /// Discovery found these nodes, and they can receive packets. An empty list means that there are none: this
    /// node is the first of its cluster. The event may come again whenever discovery finds others.
    ///
    /// @param reachable nodes that are connected, in any order
    record Join(List<NodeId> reachable) implements Event {
        /// Copies the list.
        public Join {
            reachable = List.copyOf(reachable);
        }
    }

    /// A connection to a node was opened, by either side. If the node is not known as a member, this node asks for
    /// its state. So two parts of a cluster that have forgotten each other become one again when one finds the
    /// other.
    ///
    /// @param node the node
    record Reached(NodeId node) implements Event {}

    /// The node leaves. Continue with ticks until [Membership#isQuiet], or for a second or two, then stop.
    record Leave() implements Event {}

    /// The node's own facts changed.
    ///
    /// @param facts all facts
    record FactsChanged(NodeFacts facts) implements Event {}

    /// The node drains, is fenced, or takes part again. [Standing#JOINING] is refused, because only starting nodes
    /// join.
    ///
    /// @param standing the new standing
    record StandingChanged(Standing standing) implements Event {}
}
