package dev.hypha.blobs.internal.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;

/// The bytes of a blob, in the pieces in which they travel.
@FunctionalInterface
public interface Pieces {
    int BYTES = 1 << 20;

    /// How many pieces are on their way at once.
    int WINDOW = 3;

    /// How long one may take.
    Duration TIMEOUT = Duration.ofSeconds(30);

    byte[] read(long offset) throws IOException;

    static int length(long bytes, long offset) {
        return Math.clamp(bytes - offset, 0, BYTES);
    }

    static Pieces of(ByteBuffer content) {
        return offset -> {
            byte[] piece = new byte[length(content.limit(), offset)];
            content.get((int) offset, piece);
            return piece;
        };
    }

    static Pieces of(Path file, long bytes) {
        return offset -> {
            byte[] read = new byte[length(bytes, offset)];
            ByteBuffer piece = ByteBuffer.wrap(read);
            try (FileChannel in = FileChannel.open(file)) {
                while (piece.hasRemaining()) {
                    if (in.read(piece, offset + piece.position()) < 0) {
                        throw new EOFException(file + " has become shorter than " + bytes + " bytes");
                    }
                }
            }
            return read;
        };
    }
}
