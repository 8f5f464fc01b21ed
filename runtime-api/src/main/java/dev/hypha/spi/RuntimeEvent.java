package dev.hypha.spi;

import dev.hypha.ClusterEvent;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.TaskId;

/// An event on a node that is not about a call or its execution, and that happens only now and then.
///
/// Later versions add no kinds, so a `switch` over all of them stays complete.
public sealed interface RuntimeEvent {
    /// The node that reports the event.
    ///
    /// @return its name
    NodeId node();

    /// The node's view of the cluster has changed.
    ///
    /// @param node the node that reports the event
    /// @param change the change
    record ClusterChanged(NodeId node, ClusterEvent change) implements RuntimeEvent {}

    /// The node has become fenced, which means that it starts no call that is unsafe to run twice, or is no
    /// longer fenced.
    ///
    /// @param node the node
    /// @param fenced whether it is fenced now
    record FenceChanged(NodeId node, boolean fenced) implements RuntimeEvent {}

    /// A connection has been opened and its handshake is complete.
    ///
    /// @param node the node that reports the event
    /// @param peer the node at the other end
    /// @param how which side opened it, and why
    /// @param nanos nanoseconds that it took to open it, including handshakes; 0 on the side that accepted it
    record ConnectionOpened(NodeId node, NodeId peer, Opening how, long nanos) implements RuntimeEvent {}

    /// Why a connection is opened.
    enum Opening {
        /// This node has dialled, for the first time.
        DIALLED,
        /// This node has dialled again because the last connection was lost.
        RECONNECTED,
        /// This node has dialled again to replace a connection that is still open.
        RENEWED,
        /// The other node has dialled.
        ACCEPTED
    }

    /// A connection that this node wanted could not be opened; it will try again.
    ///
    /// @param node the node
    /// @param endpoint the address that it dialled
    /// @param code the stable code, such as `HYP-NET-002`
    record ConnectionFailed(NodeId node, String endpoint, String code) implements RuntimeEvent {}

    /// An open connection was closed or lost.
    ///
    /// @param node the node that reports the event
    /// @param peer the node at the other end
    /// @param dialled whether this node had opened it
    record ConnectionClosed(NodeId node, NodeId peer, boolean dialled) implements RuntimeEvent {}

    /// A call was refused before its execution began: its sender is not allowed to call the function, or the node
    /// is draining, is fenced, or does not know the function.
    ///
    /// @param node the node that refuses
    /// @param function the function's name; empty if it is unknown
    /// @param why the refusal
    record CallRefused(NodeId node, String function, Failure why) implements RuntimeEvent {}

    /// A caller was not allowed to call a function, or to write to a task of that function.
    ///
    /// @param node the node that refuses
    /// @param function the function's name
    /// @param rule the name of the rule that denies it; empty if no rule allows it
    record AccessDenied(NodeId node, String function, String rule) implements RuntimeEvent {}

    /// A checkpoint of a task has arrived at the node that spawned the task.
    ///
    /// @param node that node
    /// @param task the task
    /// @param bytes its encoded size
    record CheckpointKept(NodeId node, TaskId task, int bytes) implements RuntimeEvent {}

    /// A probe of the membership protocol has ended.
    ///
    /// @param node the node that probed
    /// @param peer the node that it probed
    /// @param answered whether an answer arrived in time, directly or through other nodes
    /// @param nanos nanoseconds until the answer, or until the probe was given up
    record ProbeEnded(NodeId node, NodeId peer, boolean answered, long nanos) implements RuntimeEvent {}

    /// A node that was suspected to be dead has proved that it is alive: the suspicion was false.
    ///
    /// @param node the node that reports the event
    /// @param suspect the node that is alive
    record SuspicionRefuted(NodeId node, NodeId suspect) implements RuntimeEvent {}
}
