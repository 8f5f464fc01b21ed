package dev.hypha.transport.internal;

import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// What each side sends first on a new socket of a connection. It is no frame, because the bytes after it may continue
/// in the middle of one.
///
/// @param received how many bytes of the connection the sender has received
/// @param ages how long the bytes that it may have to repeat have waited
record ResumePoint(long received, List<Age> ages) {
    static final int AGES_MAX = 1_024;
    static final long AGE_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;
    private static final int AGE_BYTES = 2 * Long.BYTES;

    /// All bytes before the position `end` were written at least `nanos` ago.
    record Age(long end, long nanos) {}

    ByteBuf encode() {
        ByteBuf out = Unpooled.wrappedBuffer(new byte[HEAD_BYTES + ages.size() * AGE_BYTES])
                .clear();
        out.writeLongLE(received).writeIntLE(ages.size());
        ages.forEach(each -> out.writeLongLE(each.end).writeLongLE(each.nanos));
        return out;
    }

    /// Collects one from the first bytes of a socket.
    static final class Reader {
        private final ByteBuf seen = Unpooled.wrappedBuffer(new byte[HEAD_BYTES + AGES_MAX * AGE_BYTES])
                .clear();

        /// Takes only the bytes that belong to it.
        ///
        /// @return null while some are missing
        @Nullable
        ResumePoint read(ByteBuf bytes) {
            if (!fill(bytes, HEAD_BYTES)) {
                return null;
            }
            int count = seen.getIntLE(Long.BYTES);
            if (count < 0 || count > AGES_MAX) {
                throw new ProtocolException("a resumption with " + count + " ages, allowed are 0 to " + AGES_MAX);
            }
            if (!fill(bytes, HEAD_BYTES + count * AGE_BYTES)) {
                return null;
            }
            List<Age> ages = new ArrayList<>(count);
            for (int at = HEAD_BYTES; at < seen.writerIndex(); at += AGE_BYTES) {
                ages.add(new Age(seen.getLongLE(at), Math.max(0, seen.getLongLE(at + Long.BYTES))));
            }
            return new ResumePoint(seen.getLongLE(0), ages);
        }

        private boolean fill(ByteBuf bytes, int size) {
            seen.writeBytes(bytes, Math.max(0, Math.min(size - seen.writerIndex(), bytes.readableBytes())));
            return seen.writerIndex() >= size;
        }
    }
}
