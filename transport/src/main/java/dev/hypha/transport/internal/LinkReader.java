package dev.hypha.transport.internal;

import hypha.shaded.io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// Gets the bytes of a [Link]. The link calls [#room], [#received] (or [#receive]) and [#readComplete] any number of
/// times, and then [#closed], all on its event loop.
interface LinkReader {
    /// Returns the buffer to read into, from its writer index on.
    ByteBuf room();

    /// Handles bytes that were read into [#room].
    void received();

    /// Handles bytes that were not read into [#room]. The caller keeps its reference to them.
    void receive(ByteBuf bytes);

    void readComplete();

    void closed(@Nullable Throwable cause);
}
