package dev.hypha.core.internal.channels;

import dev.hypha.ChannelAddress;
import dev.hypha.NodeId;
import dev.hypha.core.internal.frames.Callers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The functions of a node that the ends of channels use.
public interface ChannelHost {
    /// The node's name.
    NodeId node();

    /// How many bytes a sender may be ahead of its receiver.
    int windowBytes();

    /// How long a sender and its receiver wait for each other.
    Duration openTimeout();

    /// The connection to another node, if there is one.
    @Nullable
    ChannelLink linkTo(NodeId other);

    /// Runs an action once, at the next change of the connections or after a timeout.
    void whenLinksChange(Runnable action, long nanosAtMost);

    /// Connects a sender to the receiver of a name on this node, lets it wait for one, or refuses it with
    /// a reason.
    ///
    /// @param callers the identities on whose behalf the sender writes
    void open(ChannelAddress address, ChannelInbox inbox, Callers callers);

    /// Frees the name of a reader that has closed.
    void unbind(ChannelReader reader);
}
