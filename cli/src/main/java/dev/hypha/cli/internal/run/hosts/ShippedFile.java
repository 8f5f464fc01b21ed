package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// A file of this machine that hosts keep under its hash.
record ShippedFile(Path path, String hash, long bytes) {
    /// `host.sh` tells its own files by so many digits.
    static final int HASH_DIGITS = 32;

    private static final int PIECE_BYTES = 1 << 16;

    static ShippedFile of(Path path, RunCache cache) throws IOException {
        return new ShippedFile(path, cache.hashOf(path), Files.size(path));
    }

    /// Its name on a host.
    String name() {
        return hash.substring(0, HASH_DIGITS) + "-"
                + String.valueOf(path.getFileName()).replaceAll("[^\\w.-]", "_");
    }

    /// Takes the next bytes of a file.
    interface Pieces {
        void take(byte[] piece, int length) throws IOException;
    }

    /// Reads it piece by piece, so that the heap depends neither on its size nor on the number of hosts. Other
    /// bytes under this hash would spoil the host's cache for later runs too, so the last piece comes only if all
    /// fit.
    void copyTo(Pieces receiver) throws IOException {
        Digest digest = new Digest();
        byte[] piece = new byte[PIECE_BYTES];
        try (InputStream in = open()) {
            for (long left = bytes; left > 0; left -= PIECE_BYTES) {
                int length = (int) Math.min(left, PIECE_BYTES);
                read(in, piece, length);
                digest.add(ByteBuffer.wrap(piece, 0, length));
                if (left == length && !digest.text().equals(hash)) {
                    throw changed();
                }
                receiver.take(piece, length);
            }
        }
    }

    private InputStream open() {
        try {
            return Files.newInputStream(path);
        } catch (IOException e) {
            throw changed();
        }
    }

    private void read(InputStream in, byte[] piece, int length) {
        try {
            if (in.readNBytes(piece, 0, length) < length) {
                throw changed();
            }
        } catch (IOException e) {
            throw changed();
        }
    }

    private LaunchException changed() {
        return LaunchException.ofWorker(path + " has changed since the program began; start the program again");
    }

    /// Such as `shop.jar (12 kB)` or `20 files (9.8 MB)`.
    static String describe(List<ShippedFile> files) {
        long bytes = files.stream().mapToLong(ShippedFile::bytes).sum();
        String size =
                bytes < 1e6 ? Math.ceilDiv(bytes, 1000) + " kB" : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
        return (files.size() == 1 ? files.getFirst().path.getFileName() : files.size() + " files") + " (" + size + ")";
    }
}
