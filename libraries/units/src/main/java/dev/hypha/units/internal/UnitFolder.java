package dev.hypha.units.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.StoreFiles;
import dev.hypha.units.UnitException;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// A worker's units on its disk. The folder may have the files of others too. Thread safe.
///
/// | path | content |
/// |---|---|
/// | `states/NAME.json` | the state of a unit |
/// | `hypha-conflicts/NAME.json` | all its states, while it has several |
/// | `files/SHA256` | a file or a manifest |
/// | `hypha-files/SHA256` | empty; says that this file is the worker's to delete |
/// | `work` | drafts and links, which a restart deletes |
final class UnitFolder {
    private static final Logger LOG = NodeLog.of(UnitFolder.class);

    private static final String CONFLICTS = "hypha-conflicts";
    private static final String OWN = "hypha-files";
    private static final String STATE_BEGINS = "{\"state\":";

    record Conflict(int format, List<Signed> states) {}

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
                    ? StoreFiles.createFolder(configured.get().toAbsolutePath())
                    : Files.createTempDirectory("hypha-units");
            FileChannel lock =
                    FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!tryLock(lock)) {
                lock.close();
                throw new IOException("another node uses it");
            }
            UnitFolder folder = new UnitFolder(root, configured.isEmpty(), lock);
            folder.deleteWork();
            return folder;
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
        return StoreFiles.createFolderWithin(root.resolve(name));
    }

    UnitException trouble(IOException cause) {
        return new UnitException("HYP-UNIT-005 the worker cannot use " + root + ": " + FileTrouble.of(cause)
                + "; make room there, or set units.folder");
    }

    // ---- states

    /// @param damaged gets the name of each unit whose state cannot be read
    List<Signed> readStates(Consumer<String> damaged) {
        List<Signed> states = new ArrayList<>();
        for (Path each : Stream.concat(list("states").stream().filter(UnitFolder::isState), list(CONFLICTS).stream())
                .toList()) {
            try {
                String text = Files.readString(each);
                states.addAll(
                        text.startsWith(STATE_BEGINS)
                                ? List.of(Json.read(text, Signed.class))
                                : Json.read(text, Conflict.class).states());
            } catch (IOException | UnitException e) {
                damaged.accept(String.valueOf(each.getFileName()).replaceFirst("\\.json$", ""));
                LOG.warn(
                        "HYP-UNIT-005 {} cannot be read, so the worker asks the cluster for it: {}",
                        each,
                        e.toString());
            }
        }
        return states;
    }

    /// Also one that is cut off.
    private static boolean isState(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return file.toString().endsWith(".json")
                    && STATE_BEGINS.startsWith(new String(in.readNBytes(STATE_BEGINS.length()), UTF_8));
        } catch (IOException e) {
            return false;
        }
    }

    /// @param states the one that serves comes first
    void writeStates(String name, List<Signed> states) throws IOException {
        Path file = part("states").resolve(name + ".json");
        if (Files.exists(file) && !isState(file)) {
            Path aside = Files.move(file, file.resolveSibling(name + ".json." + UUID.randomUUID()));
            LOG.warn(
                    "HYP-UNIT-005 {} was no state of a unit, and is now {}; give units.folder to nothing else",
                    file,
                    aside);
        }
        if (states.size() > 1) {
            write(part(CONFLICTS).resolve(name + ".json"), new Conflict(Json.FORMAT, states));
        }
        write(file, states.getFirst());
        if (states.size() == 1) {
            Files.deleteIfExists(root.resolve(CONFLICTS).resolve(name + ".json"));
        }
    }

    private void write(Path file, Record content) throws IOException {
        Path draft = newDraft();
        try {
            AtomicFiles.publish(Files.writeString(draft, Json.write(content)), file);
        } finally {
            delete(draft);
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
        own(file.sha256());
        AtomicFiles.publish(draft, part("files").resolve(file.sha256()));
    }

    private void own(String hash) throws IOException {
        if (Files.notExists(root.resolve(OWN).resolve(hash))) {
            Files.write(part(OWN).resolve(hash), new byte[0]);
        }
    }

    /// Takes the files that states name as its own, because releases have not marked theirs.
    void adopt(Stream<Blob> named) {
        try {
            for (Blob each : named.filter(this::has).toList()) {
                own(each.sha256());
            }
        } catch (IOException e) {
            // They stay on the disk when they are no longer needed.
        }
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

    private Stream<String> ownHashes() {
        return list(OWN).stream()
                .map(each -> String.valueOf(each.getFileName()))
                .filter(Blob.HASH.asMatchPredicate());
    }

    void keepOnly(Set<String> hashes) {
        ownHashes().filter(each -> !hashes.contains(each)).forEach(each -> {
            delete(root.resolve("files").resolve(each));
            delete(root.resolve(OWN).resolve(each));
        });
    }

    long bytes() {
        return ownHashes()
                .mapToLong(each -> root.resolve("files").resolve(each).toFile().length())
                .sum();
    }

    private void deleteWork() {
        list("work").stream()
                .filter(each -> NodeFolder.isTemporary(each, "draft") || NodeFolder.isTemporary(each, "unit"))
                .forEach(UnitFolder::delete);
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
        if (temporary) {
            delete(root);
        } else {
            deleteWork();
        }
    }
}
