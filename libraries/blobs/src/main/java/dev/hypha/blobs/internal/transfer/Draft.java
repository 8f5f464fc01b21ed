package dev.hypha.blobs.internal.transfer;

import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Predicate;

/// A file that is arriving, in pieces of any order. Thread safe.
public final class Draft {
    private final Path file;
    private final long bytes;
    private Digest digest = new Digest();
    private Predicate<Digest> isExpected;
    private boolean sealed;

    /// Begins to fill an empty file, whose final length and hash are known.
    public Draft(Path file, long bytes, String sha256) {
        this.file = file;
        this.bytes = bytes;
        this.isExpected = it -> it.text().equals(sha256);
    }

    /// Spares the hash of bytes that this node has hashed already. Call it before the first piece.
    public synchronized void expectChecksum(long checksum) {
        digest = Digest.onlyChecksum();
        isExpected = it -> it.checksum() == checksum;
    }

    public synchronized long checksum() {
        return digest.checksum();
    }

    public Path file() {
        return file;
    }

    /// How many bytes have arrived in their order.
    public synchronized long received() {
        return digest.bytes();
    }

    /// Leaves out a piece that could change checked bytes, or lies outside of the file.
    public synchronized void write(long offset, byte[] piece) throws IOException {
        if (sealed || offset < digest.bytes() || offset > bytes - piece.length) {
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

    /// Ends the writing, and returns whether the bytes are the expected ones.
    public synchronized boolean seal() throws IOException {
        sealed = true;
        return digest.addRest(file).bytes() == bytes && isExpected.test(digest);
    }
}
