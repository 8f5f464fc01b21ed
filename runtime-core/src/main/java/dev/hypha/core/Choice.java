package dev.hypha.core;

import dev.hypha.Failure;

/// The decision where a call goes next.
sealed interface Choice {
    /// The call runs on this node.
    record Here() implements Choice {
        static final Here CHOICE = new Here();
    }

    /// The call goes to the node at the other end of a link.
    record There(CallerLink link) implements Choice {}

    /// No node takes the call now.
    sealed interface NoNode extends Choice {}

    /// The call has to wait, because a node that may run it is not connected.
    ///
    /// @param view the number of the view on which this decision is based
    record Later(long view) implements NoNode {}

    /// The call has to wait, because it is one of the [SuspectCalls], and each node has another one.
    record Apart() implements Choice {}

    /// No node may run the call.
    record Nowhere(Failure why) implements NoNode {}

    /// Every node that may run the call has refused it.
    record AllRefused() implements NoNode {}

    /// Every node that may run the call lacks its function, or the object on which the function runs.
    record Unable(Failure why) implements NoNode {}
}
