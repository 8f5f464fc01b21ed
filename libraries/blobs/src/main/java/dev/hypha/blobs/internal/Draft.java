package dev.hypha.blobs.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A blob that is arriving, in pieces of any order. Thread safe.
final class Draft {
    final ValueKey key;
    final String owner;
    final boolean isKept;
    final Path file;

    private final Digest digest = new Digest();
    private boolean sealed;

    Draft(ValueKey key, String owner, boolean isKept, Path file) {
        this.key = key;
        this.owner = owner;
        this.isKept = isKept;
        this.file = file;
    }

    /// Leaves out a piece that could change checked bytes, or lies outside of the blob.
    synchronized void write(long offset, byte[] piece) throws IOException {
        if (sealed || offset < digest.bytes() || offset > key.bytes() - piece.length) {
            return;
        }
        // A channel for each piece, because an interrupt closes it.
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (ByteBuffer rest = ByteBuffer.wrap(piece); rest.hasRemaining(); ) {
                out.write(rest, offset + rest.position());
            }
        }
        if (offset == digest.bytes()) {
            digest.add(ByteBuffer.wrap(piece));
        }
    }

    /// Ends the writing, and returns whether the bytes are those of the key.
    synchronized boolean seal() throws IOException {
        sealed = true;
        return digest.addRest(file).bytes() == key.bytes() && digest.text().equals(key.digest());
    }
}
