package dev.hypha.core;

import dev.hypha.Failure;
import org.jspecify.annotations.Nullable;

/// The decision where a call goes next.
sealed interface Choice {
    /// The call runs on this node.
    record Here() implements Choice {
        static final Here CHOICE = new Here();
    }

    /// The call goes to the node at the other end of a link.
    record There(CallerLink link) implements Choice {}

    /// The call has to wait, because a node that may run it is not connected.
    ///
    /// @param view the number of the view on which this decision is based
    record Later(long view) implements Choice {}

    /// The call has to wait, because it is one of the [SuspectCalls], and each node has another one.
    record Apart() implements Choice {}

    /// No node may run the call, or every node that may run it has refused it.
    ///
    /// @param why null if nodes have refused the call: their refusals contain the reasons
    record Nowhere(@Nullable Failure why) implements Choice {}

    /// Every node that may run the call lacks its function, or the object on which the function runs.
    record Unable(Failure why) implements Choice {}
}
