package dev.hypha.units.internal;

import dev.hypha.blobs.internal.transfer.Digest;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.units.UnitException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// A worker's units on its disk: `states/NAME.json`, `files/SHA256`, and `work` for what a restart may delete. Thread
/// safe.
final class UnitFolder {
    private static final Logger LOG = NodeLog.of(UnitFolder.class);

    private final Path root;
    private final boolean temporary;
    private final FileChannel lock;

    private UnitFolder(Path root, boolean temporary, FileChannel lock) {
        this.root = root;
        this.temporary = temporary;
        this.lock = lock;
    }

    /// @param configured empty for a temporary folder
    static UnitFolder open(Optional<Path> configured) {
        try {
            Path root = configured.isPresent()
                    ? Files.createDirectories(configured.get().toAbsolutePath())
                    : Files.createTempDirectory("hypha-units");
            FileChannel lock =
                    FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!tryLock(lock)) {
                lock.close();
                throw new IOException("another node uses it");
            }
            delete(root.resolve("work"));
            return new UnitFolder(root, configured.isEmpty(), lock);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "HYP-UNIT-005 the folder of units, "
                            + configured.map(Path::toString).orElse("in java.io.tmpdir") + ", cannot be used: "
                            + FileTrouble.of(e) + "; give each worker its own units.folder",
                    e);
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    boolean isTemporary() {
        return temporary;
    }

    /// Creates a part on each use, because cleaners delete temporary files.
    private Path part(String name) throws IOException {
        if (!lock.isOpen()) {
            throw new IOException("the node is closed");
        }
        return AtomicFiles.createFolders(root.resolve(name));
    }

    UnitException trouble(IOException cause) {
        return new UnitException("HYP-UNIT-005 the worker cannot use " + root + ": " + FileTrouble.of(cause)
                + "; make room there, or set units.folder");
    }

    // ---- states

    List<Signed> readStates() {
        List<Signed> states = new ArrayList<>();
        for (Path each : list("states")) {
            try {
                states.add(Json.read(Files.readString(each), Signed.class));
            } catch (IOException | UnitException e) {
                LOG.warn(
                        "HYP-UNIT-005 {} cannot be read, so the worker asks the cluster for it: {}",
                        each,
                        e.toString());
            }
        }
        return states;
    }

    /// A state that cannot be written holds nevertheless, as the others have it.
    void writeState(String name, Signed state) {
        try {
            AtomicFiles.publish(
                    Files.writeString(newDraft(), Json.write(state)),
                    part("states").resolve(name + ".json"));
        } catch (IOException e) {
            LOG.warn("{}", trouble(e).getMessage());
        }
    }

    // ---- files

    Path path(Blob file) {
        return root.resolve("files").resolve(file.sha256());
    }

    boolean has(Blob file) {
        return Files.exists(path(file));
    }

    /// Deletes a file whose bytes have changed.
    ///
    /// @return whether it is there and whole
    boolean verify(Blob file) {
        try {
            if (!has(file) || Digest.of(path(file)).equals(file.sha256())) {
                return has(file);
            }
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                return false;
            }
        }
        LOG.warn("HYP-UNIT-005 {} differs from what was signed; it is deleted, and fetched again", path(file));
        delete(path(file));
        return false;
    }

    /// Returns empty if the file is missing or changed.
    Optional<Manifest> readManifest(Blob file) {
        try {
            return verify(file)
                    ? Optional.of(Json.read(Files.readString(path(file)), Manifest.class))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    Path newDraft() throws IOException {
        return Files.createTempFile(part("work"), "draft", "");
    }

    void add(Blob file, Path draft) throws IOException {
        AtomicFiles.publish(draft, part("files").resolve(file.sha256()));
    }

    /// Gives one load its own names for the files. The JDK shares open jars by their names, and closes them for all
    /// when one class loader closes.
    Path link(List<Manifest.File> files, List<Map.Entry<String, Path>> linked) throws IOException {
        Path folder = Files.createTempDirectory(part("work"), "unit");
        for (Manifest.File each : files) {
            String name = each.name().replaceAll("[^A-Za-z0-9._-]", "_");
            Path link = folder.resolve(linked.size() + "-" + name.substring(Math.max(0, name.length() - 100)));
            try {
                Files.createLink(link, path(each.blob()));
            } catch (IOException | UnsupportedOperationException e) {
                Files.copy(path(each.blob()), link);
            }
            linked.add(Map.entry(each.name(), link));
        }
        return folder;
    }

    void keepOnly(Set<String> hashes) {
        list("files").stream()
                .filter(each -> !hashes.contains(String.valueOf(each.getFileName())))
                .forEach(UnitFolder::delete);
    }

    long bytes() {
        return list("files").stream().mapToLong(each -> each.toFile().length()).sum();
    }

    private List<Path> list(String part) {
        try (Stream<Path> all = Files.list(root.resolve(part))) {
            return all.toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /// Deletes a file or a folder as far as it can.
    static void delete(Path path) {
        try {
            NodeFolder.deleteTree(path);
        } catch (IOException e) {
            // It is gone, or the next start deletes it.
        }
    }

    void close() {
        try {
            lock.close();
        } catch (IOException e) {
            // The lock ends with the process.
        }
        delete(temporary ? root : root.resolve("work"));
    }
}
