package dev.hypha.core.internal.remember;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/// Hashes the content of files and folders. A model that each call has is read once. Those in a common folder may be
/// terabytes, and count by their sizes and times instead. Thread safe.
final class FileDigests {
    private static final int RECENT_MAX = 256;

    private final SequencedMap<String, String> recent = new LinkedHashMap<>(16, 0.75f, true);

    private final Function<Path, Optional<Path>> commonNames;

    /// @param commonNames gives the path of a file that lies in a common folder
    FileDigests(Function<Path, Optional<Path>> commonNames) {
        this.commonNames = commonNames;
    }

    boolean isCommon(Path file) {
        return commonNames.apply(file).isPresent();
    }

    String of(FileSnapshot snapshot) throws IOException {
        Optional<Path> name = commonNames.apply(snapshot.tree().top().path()).filter(it -> !isTemporary(it));
        if (name.isPresent()) {
            return "common " + ofTimes(snapshot.tree()) + " " + snapshot.checksumsOfNewFiles() + " " + name.get();
        }
        String identity = snapshot.identity();
        Optional<String> known = find(identity);
        if (known.isPresent()) {
            return known.get();
        }
        String digest = of(snapshot.tree());
        add(identity, digest);
        return digest;
    }

    /// A result that was not saved has another path in each run.
    private static boolean isTemporary(Path file) {
        return StreamSupport.stream(file.spliterator(), false).anyMatch(FileTree::isOfResults);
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

    /// Stored results depend on this form too.
    static String of(StoredObject object) {
        return "object " + object.size() + " " + object.etag() + (object.hasContentHash() ? "" : " " + object.path());
    }

    /// The hash of a tree without reading its files. Stored results depend on this form too.
    static String ofTimes(FileTree tree) {
        Digest all = new Digest();
        for (FileTree.Entry each : tree.entries()) {
            String version = each.isFolder()
                    ? "folder"
                    : each.bytes() + " " + each.modified().to(TimeUnit.NANOSECONDS);
            all.add(ByteBuffer.wrap((version + " " + each.name() + "\0").getBytes(UTF_8)));
        }
        return all.text();
    }
}
