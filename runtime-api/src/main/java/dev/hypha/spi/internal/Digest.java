package dev.hypha.spi.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Computes a SHA-256, in hexadecimal, and a far cheaper checksum by which a node knows the same bytes again.
/// For one thread at a time.
public final class Digest {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Optional<MessageDigest> sha;
    private final CRC32C checksum = new CRC32C();
    private long bytes;

    public Digest() {
        this(Optional.of(newDigest("SHA-256")));
    }

    private Digest(Optional<MessageDigest> sha) {
        this.sha = sha;
    }

    /// One that has no [#text].
    public static Digest onlyChecksum() {
        return new Digest(Optional.empty());
    }

    /// The checksum that all stores of objects know.
    public static MessageDigest newMd5() {
        return newDigest("MD5");
    }

    private static MessageDigest newDigest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }

    public static String of(ByteBuffer content) {
        return new Digest().add(content).text();
    }

    public static String of(Path file) throws IOException {
        return new Digest().addRest(file).text();
    }

    /// The number of bytes that were added.
    public long bytes() {
        return bytes;
    }

    public Digest add(ByteBuffer more) {
        bytes += more.remaining();
        sha.ifPresent(it -> it.update(more.duplicate()));
        checksum.update(more.duplicate());
        return this;
    }

    /// Adds what a file has beyond the number of bytes that were added before.
    public Digest addRest(Path file) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            ByteBuffer buffer = ByteBuffer.allocate(Math.clamp(in.size() - bytes, 1, BUFFER_BYTES));
            while (in.read(buffer.clear(), bytes) > 0) {
                add(buffer.flip());
            }
        }
        return this;
    }

    public long checksum() {
        return checksum.getValue();
    }

    /// Ends the computation.
    public String text() {
        return HexFormat.of().formatHex(sha.orElseThrow().digest());
    }
}
