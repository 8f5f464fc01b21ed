package dev.hypha.core.internal.channels;

import dev.hypha.TaskId;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.ValueCodec;
import org.jspecify.annotations.Nullable;

/// The running call that has opened an end of a channel.
public interface ChannelOwner {
    /// The call whose function runs on this thread.
    static @Nullable ChannelOwner currentOrNull() {
        return TaskBinding.CURRENT.isBound() && TaskBinding.CURRENT.get() instanceof ChannelOwner owner ? owner : null;
    }

    TaskId id();

    FunctionDescriptor<?, ?> function();

    /// The codec of the values in its channels.
    ValueCodec values();

    /// The identities on whose behalf the call runs.
    Callers callers();

    /// Called when an end was closed before the call has ended.
    void closed(ChannelEnd end);

    /// Called when the call begins to wait. It lends out its slot.
    void blocked();

    /// Called when the call continues. It takes a slot again.
    void unblocked();
}
