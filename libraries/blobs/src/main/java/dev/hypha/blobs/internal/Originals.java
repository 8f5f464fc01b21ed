package dev.hypha.blobs.internal;

import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.spi.internal.OnceLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The bytes of a client's open shares, for [Deliveries]. A scheduler may replace all workers at once, hours after the
/// upload. They are on the disk, since the program's heap may have no room for them. Thread safe.
final class Originals {
    /// @param isOwn false for a file of the program
    private record Original(Path file, boolean isOwn) {}

    private final BlobFiles files;
    private final boolean areKept;
    private final Map<String, Original> byKey = new ConcurrentHashMap<>();
    private final OnceLog warnings = new OnceLog(Originals.class);

    /// @param areKept false if no worker will ask for them
    Originals(BlobFiles files, boolean areKept) {
        this.files = files;
        this.areKept = areKept;
    }

    /// @param source the program's file, if the value is one
    void add(ValueKey key, Pieces pieces, Optional<Path> source) {
        if (!areKept) {
            return;
        } else if (source.isPresent()) {
            byKey.put(key.text(), new Original(source.get(), false));
            return;
        }
        try {
            Path copy = files.newDraft();
            byKey.put(key.text(), new Original(copy, true));
            try (OutputStream out = Files.newOutputStream(copy)) {
                for (long offset = 0; offset < key.bytes(); offset += Pieces.BYTES) {
                    out.write(pieces.read(offset));
                }
            }
        } catch (IOException e) {
            remove(key.text());
            warnings.warn(
                    "disk",
                    "HYP-SHARE-002 " + key + " would be lost with its workers, because this program "
                            + files.trouble(e));
        }
    }

    Optional<Pieces> find(ValueKey key) {
        return Optional.ofNullable(byKey.get(key.text())).map(it -> Pieces.of(it.file, key.bytes()));
    }

    void remove(String key) {
        @Nullable Original original = byKey.remove(key);
        if (original != null && original.isOwn) {
            BlobFiles.delete(original.file);
        }
    }
}
