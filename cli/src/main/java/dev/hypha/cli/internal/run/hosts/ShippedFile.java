package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// A file of this machine that hosts keep under its hash.
record ShippedFile(Path path, String hash, long bytes) {
    /// `host.sh` tells its own files by so many digits.
    static final int HASH_DIGITS = 32;

    static ShippedFile of(Path path, RunCache cache) throws IOException {
        return new ShippedFile(path, cache.hashOf(path), Files.size(path));
    }

    /// Its name on a host.
    String name() {
        return hash.substring(0, HASH_DIGITS) + "-"
                + String.valueOf(path.getFileName()).replaceAll("[^\\w.-]", "_");
    }

    /// Other bytes under this hash would spoil the host's cache for later runs too.
    byte[] read() throws IOException {
        byte[] content = Files.readAllBytes(path);
        if (!Digest.of(ByteBuffer.wrap(content)).equals(hash)) {
            throw LaunchException.ofWorker(path + " has changed since the program began; start the program again");
        }
        return content;
    }

    /// Such as `shop.jar (12 kB)` or `20 files (9.8 MB)`.
    static String describe(List<ShippedFile> files) {
        long bytes = files.stream().mapToLong(ShippedFile::bytes).sum();
        String size =
                bytes < 1e6 ? Math.ceilDiv(bytes, 1000) + " kB" : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
        return (files.size() == 1 ? files.getFirst().path.getFileName() : files.size() + " files") + " (" + size + ")";
    }
}
