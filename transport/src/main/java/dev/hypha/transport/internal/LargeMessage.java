package dev.hypha.transport.internal;

import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.CompositeByteBuf;
import org.jspecify.annotations.Nullable;

/// An outgoing message that is sent in chunks.
final class LargeMessage {
    final byte type;
    final int flags;
    final long id;
    final ByteBuf body;
    final int total;

    /// The next message with the same id, which must be sent after this one.
    @Nullable
    LargeMessage follower;

    @Nullable
    Runnable whenSent;

    LargeMessage(byte type, int flags, long id, ByteBuf body) {
        this.type = type;
        this.flags = flags;
        this.id = id;
        this.body = body;
        this.total = body.readableBytes();
    }

    static ByteBuf join(ByteBuf head, ByteBuf tail) {
        if (!head.isReadable()) {
            head.release();
            return tail;
        }
        CompositeByteBuf both = head.alloc().compositeDirectBuffer(2);
        return both.addComponents(true, head, tail);
    }

    void append(LargeMessage last) {
        LargeMessage each = this;
        while (each.follower != null) {
            each = each.follower;
        }
        each.follower = last;
    }

    /// Releases this message, without its followers.
    void end() {
        body.release();
        if (whenSent != null) {
            whenSent.run();
        }
    }

    void release() {
        for (LargeMessage each = this; each != null; each = each.follower) {
            each.end();
        }
    }
}
