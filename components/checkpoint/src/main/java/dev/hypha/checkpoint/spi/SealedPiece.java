package dev.hypha.checkpoint.spi;

import java.nio.ByteBuffer;

/// A piece in the form in which it is stored: the content, and a tail that reveals damage. They are separate buffers,
/// so a store that can write one after the other does not need to copy both into one array. A store that writes only
/// whole blocks may put zeros between them, less than 64 KiB.
///
/// The content belongs to the caller. A store must read it before it returns, and copy it if it keeps it.
///
/// @param content the first part
/// @param tail the last part; both are read from position to limit, and not changed
public record SealedPiece(ByteBuffer content, ByteBuffer tail) {
    /// Wraps bytes that were stored before and are stored again without change.
    ///
    /// @param stored content and tail
    /// @return the piece
    public static SealedPiece of(ByteBuffer stored) {
        return new SealedPiece(stored, ByteBuffer.allocate(0));
    }

    /// The total length to store.
    ///
    /// @return the length of content and tail, in bytes
    public int length() {
        return content.remaining() + tail.remaining();
    }

    /// Joins content and tail.
    ///
    /// @return a copy
    public byte[] toBytes() {
        byte[] bytes = new byte[length()];
        int contentBytes = content.remaining();
        content.get(content.position(), bytes, 0, contentBytes);
        tail.get(tail.position(), bytes, contentBytes, tail.remaining());
        return bytes;
    }
}
