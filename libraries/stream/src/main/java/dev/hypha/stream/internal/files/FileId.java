package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Hashes of what identifies a file besides its content.
///
/// @param name of its path below the source's folder; 0 if it is not known
/// @param inode 16 bits of its inode and its time of creation, which a rename keeps. The lowest bit says whether the
///     file system has such times; without them, a new file may get the hash of a deleted one
record FileId(int name, int inode) {
    static final int INODE_BITS = 16;

    /// That of a position of the second release.
    static final FileId UNKNOWN = new FileId(0, 0);

    static int nameOf(String path) {
        CRC32C sum = new CRC32C();
        sum.update(path.getBytes(UTF_8));
        return sum.getValue() == 0 ? 1 : (int) sum.getValue();
    }

    /// Leaves out the device, which differs between nodes.
    static int inodeOf(Object key, Optional<Instant> created) {
        String text = key.toString();
        int hash = nameOf(text.substring(Math.max(0, text.indexOf("ino=")))
                + created.map(time -> time.getEpochSecond() + "." + time.getNano())
                        .orElse(""));
        return (hash & ((1 << INODE_BITS) - 2)) | (created.isPresent() ? 1 : 0);
    }

    boolean isKnown() {
        return name != 0;
    }
}
