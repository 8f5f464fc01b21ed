package dev.hypha.core.internal.caller;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingBody;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The arguments of a call as they were when it was spawned, for all its attempts. Thread safe, because a deadline may
/// return their memory to the pool while another thread sends them.
public final class EncodedArguments {
    private final OutgoingBody body;
    private final @Nullable ValueCodec agreed;

    /// @param agreed the codec of the agreement that has written the body, if one has
    public EncodedArguments(OutgoingBody body, @Nullable ValueCodec agreed) {
        this.body = body;
        this.agreed = agreed;
    }

    /// Whether a peer with this agreement can read them.
    @SuppressWarnings("ReferenceEquality") // equal agreements are one object
    public boolean suit(@Nullable ValueCodec ofPeer) {
        return agreed == null || agreed == ofPeer;
    }

    public int size() {
        return body.size();
    }

    public synchronized void appendTo(FrameWriter out) {
        out.append(body);
    }

    public Object decode(FunctionDescriptor<?, ?> function, ValueCodec values) {
        return function.readArguments(new WireReader(values, copy()));
    }

    /// They are empty if the call has ended.
    private synchronized ByteBuffer copy() {
        ByteBuffer written = body.buffer().duplicate().flip();
        return ByteBuffer.allocate(written.remaining()).put(written).flip();
    }

    public synchronized void release() {
        body.close();
    }
}
