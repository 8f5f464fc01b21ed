package dev.hypha.transport.internal;

import dev.hypha.transport.FrameType;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The incomplete messages, of which some chunks have arrived, by id. Credit limits the memory that they use together.
final class Reassembly {
    /// The maximum number of incomplete messages at a time.
    static final int MESSAGES_MAX = 1024;

    /// The space behind each message, into which the header of the next chunk may be read: the longest one, that of a
    /// first chunk, includes the length of its message.
    static final int HEAD_BYTES = FrameLayout.HEADER_BYTES + Integer.BYTES;

    private final ByteBufAllocator memory;
    private final int messageBytesMax;
    private final FrameParser.Sink sink;
    private final Map<Long, Message> messages = new HashMap<>();

    Reassembly(ByteBufAllocator memory, int messageBytesMax, FrameParser.Sink sink) {
        this.sink = sink;
        this.memory = memory;
        this.messageBytesMax = messageBytesMax;
    }

    @Nullable
    Message find(long id) {
        return messages.isEmpty() ? null : messages.get(id);
    }

    /// Begins a message. Its first chunk contains its total length.
    Message start(byte type, int flags, long id, int total) {
        if (total <= 0 || total > messageBytesMax) {
            throw new ProtocolException("a message of " + total + " bytes, the limit is " + messageBytesMax);
        }
        if (messages.size() == MESSAGES_MAX) {
            throw new ProtocolException("more than " + MESSAGES_MAX + " unfinished messages");
        }
        @Nullable ByteBuf whole = sink.acceptsLarge(type, id, FrameParser.sizeOf(total)) ? allocate(type, total) : null;
        ByteBuf bytes =
                whole != null ? whole : memory.directBuffer(Math.min(total, FrameLayout.LENGTH_MAX) + HEAD_BYTES);
        Message message = new Message(type, flags, id, total, bytes, whole != null);
        messages.put(id, message);
        return message;
    }

    /// Returns null for arguments or a result that do not fit: their call can fail without the connection.
    private @Nullable ByteBuf allocate(byte type, int total) {
        try {
            return memory.directBuffer(total + HEAD_BYTES);
        } catch (OutOfMemoryError e) {
            if (type != FrameType.SPAWN && type != FrameType.OUTCOME) {
                throw e;
            }
            return null;
        }
    }

    void finish(Message message) {
        messages.remove(message.id);
    }

    void clear() {
        messages.values().forEach(message -> message.bytes.release());
        messages.clear();
    }

    /// The part of a message that has arrived.
    static final class Message {
        final byte type;
        final int flags;
        final long id;
        final int total;
        final ByteBuf bytes;
        /// If false, each chunk overwrites the one before.
        final boolean kept;

        private int discarded;

        Message(byte type, int flags, long id, int total, ByteBuf bytes, boolean kept) {
            this.type = type;
            this.flags = flags;
            this.id = id;
            this.total = total;
            this.bytes = bytes;
            this.kept = kept;
        }

        int missing() {
            return total - discarded - bytes.writerIndex();
        }

        /// Prepares [#bytes] for the next chunk.
        void makeRoom() {
            if (!kept) {
                discarded += bytes.writerIndex();
                bytes.clear();
            }
        }

        /// Checks that a chunk is valid as the next one.
        void check(byte chunkType, int chunkFlags, boolean more, int length) {
            int missing = missing();
            if (length == 0
                    || type != chunkType
                    || flags != chunkFlags
                    || (more ? length >= missing : length != missing)) {
                throw new ProtocolException("a chunk of " + length + " bytes and type " + chunkType + ", where "
                        + missing + " bytes of type " + type + " are missing");
            }
        }
    }
}
