package dev.hypha.core.internal.remember;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Hashes the content of files and folders. A model that each call has is read once. Thread safe.
final class FileDigests {
    private static final int RECENT_MAX = 256;

    private final SequencedMap<String, String> recent = new LinkedHashMap<>(16, 0.75f, true);

    String of(FileSnapshot snapshot) throws IOException {
        String identity = snapshot.identity();
        Optional<String> known = find(identity);
        if (known.isPresent()) {
            return known.get();
        }
        String digest = of(snapshot.tree());
        add(identity, digest);
        return digest;
    }

    private synchronized Optional<String> find(String identity) {
        return Optional.ofNullable(recent.get(identity));
    }

    private synchronized void add(String identity, String digest) {
        recent.put(identity, digest);
        if (recent.size() > RECENT_MAX) {
            recent.pollFirstEntry();
        }
    }

    /// The SHA-256 of a line for each entry. Stored results depend on its form.
    static String of(FileTree tree) throws IOException {
        Digest all = new Digest();
        for (FileTree.Entry each : tree.entries()) {
            String line = (each.isFolder() ? "folder" : Digest.of(each.path())) + " " + each.name() + "\0";
            all.add(ByteBuffer.wrap(line.getBytes(UTF_8)));
        }
        return all.text();
    }
}
