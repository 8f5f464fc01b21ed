package dev.hypha.checkpoint;

import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.spi.SealedPiece;
import dev.hypha.checkpoint.spi.SealedStore;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.StoreFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores each piece in a file of its own, `<directory>/<scope>/@<number>.<part>`. Processes that see the same
/// directory share the store.
///
/// A piece is written to a temporary file, flushed to the disk, and renamed; then its directory is flushed, once for
/// all pieces that are stored together. After a crash there is always either the old piece or the new one. It needs a
/// file system with atomic renames, as those of Linux, NFS and SMB. Temporary files that a crash left behind are
/// deleted when a store is opened, once they are an hour old. The directory may contain other files and folders, such
/// as `lost+found`, if their names are not valid names of scopes.
///
/// [#create] reserves a name with a hard link. Where hard links are not available, as on SMB shares, it reserves the
/// name with an empty file, which it then replaces. A process that reads the piece between these steps, or after a
/// crash between them, finds it damaged, and uses the previous checkpoint.
public final class FileCheckpointStore extends SealedStore {
    private static final Logger LOG = LoggerFactory.getLogger(FileCheckpointStore.class);
    private static final int OPEN_FILES_MAX = 16;
    private static final String NUMBER = "@";
    private static final String PART = ".";
    private static final String PREFIX = "file:";
    private static final int SEARCH_MAX = 1_000;

    private final Path directory;
    private final FileOperations files;
    private final DiskWriter disk;

    /// Whether the file system seems to have hard links.
    private volatile boolean links = true;

    private FileCheckpointStore(Path directory, FileOperations files) {
        this.directory = directory;
        this.files = files;
        this.disk = new DiskWriter(directory);
    }

    /// Opens a store. Creates the directory if it is missing. What it creates is closed to users outside its group.
    ///
    /// @param directory contains the files
    /// @return the store
    public static FileCheckpointStore open(Path directory) {
        return open(directory, new FileOperations());
    }

    static FileCheckpointStore open(Path directory, FileOperations files) {
        Path absolute = directory.toAbsolutePath().normalize();
        try {
            StoreFiles.createFolder(absolute);
            StaleTemporaryFiles.delete(absolute, files);
            return new FileCheckpointStore(absolute, files);
        } catch (IOException e) {
            throw failed(absolute, "cannot be opened", e);
        }
    }

    static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    @Override
    protected void saveSealed(CheckpointKey key, SealedPiece piece) {
        saveAllSealed(Map.of(key, piece));
    }

    @Override
    protected void saveAllSealed(Map<CheckpointKey, SealedPiece> pieces) {
        Set<Path> changed = new LinkedHashSet<>();
        List<TemporaryFile> written = new ArrayList<>();
        try {
            for (Map.Entry<CheckpointKey, SealedPiece> each : pieces.entrySet()) {
                written.add(TemporaryFile.write(disk, file(each.getKey()), each.getValue()));
                if (written.size() == OPEN_FILES_MAX) {
                    rename(written, changed);
                }
            }
            rename(written, changed);
            for (Path folder : changed) {
                TemporaryFile.flushUnlessGone(folder);
            }
        } catch (IOException e) {
            throw failed("cannot store " + describe(pieces.keySet()), e);
        } finally {
            written.forEach(TemporaryFile::discard);
        }
    }

    /// Flushes temporary files, and renames them. They are flushed together after all are written, because this is
    /// less work for a disk than flushing one after the other.
    private static void rename(List<TemporaryFile> written, Set<Path> changed) throws IOException {
        for (TemporaryFile each : written) {
            each.channel().force(true);
        }
        for (TemporaryFile each : written) {
            AtomicFiles.rename(each.temporary(), each.file());
            changed.add(TemporaryFile.parent(each.file()));
        }
        for (TemporaryFile each : written) {
            each.channel().close(); // it is renamed, so nothing is left to delete
        }
        written.clear();
    }

    @Override
    protected boolean createSealed(CheckpointKey key, SealedPiece piece) {
        Path file = file(key);
        try {
            TemporaryFile written = TemporaryFile.write(disk, file, piece);
            try {
                written.channel().force(true);
                claim(written);
            } finally {
                written.discard();
            }
            TemporaryFile.flushUnlessGone(TemporaryFile.parent(file));
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (IOException e) {
            throw failed("cannot store " + key, e);
        }
    }

    /// Gives a file its name, unless a file with this name exists. A rename would replace that file.
    ///
    /// @throws FileAlreadyExistsException if the name exists
    private void claim(TemporaryFile written) throws IOException {
        if (links) {
            try {
                files.link(written.file(), written.temporary());
                return;
            } catch (FileAlreadyExistsException | NoSuchFileException e) {
                throw e;
            } catch (IOException | UnsupportedOperationException e) {
                LOG.debug("{} seems to have no hard links", directory, e);
            }
        }
        Files.createFile(written.file());
        try {
            AtomicFiles.rename(written.temporary(), written.file());
        } catch (IOException e) {
            Files.deleteIfExists(written.file());
            throw e;
        }
        links = false;
    }

    @Override
    protected Map<CheckpointKey, ByteBuffer> loadSealed(Collection<CheckpointKey> keys) {
        Map<CheckpointKey, ByteBuffer> found = new LinkedHashMap<>();
        for (CheckpointKey key : keys) {
            read(key).ifPresent(stored -> found.put(key, stored));
        }
        return found;
    }

    /// Loads some bytes of a piece, without reading the others. Unlike [#load], it cannot notice that they are damaged.
    ///
    /// @param key its name
    /// @param position of the first byte, in what [#load] returns
    /// @param length the number of bytes
    /// @return empty if there is no such piece, or it ends before them
    public Optional<byte[]> loadUnchecked(CheckpointKey key, int position, int length) {
        // Not a channel, which the interrupt of a cancelled caller would close.
        try (RandomAccessFile file = new RandomAccessFile(file(key).toFile(), "r")) {
            byte[] bytes = new byte[length];
            file.seek(position);
            file.readFully(bytes);
            return Optional.of(bytes);
        } catch (IOException e) {
            if (e instanceof EOFException || Files.notExists(file(key))) {
                return Optional.empty();
            }
            throw failed("cannot load " + key, e);
        }
    }

    private Optional<ByteBuffer> read(CheckpointKey key) {
        try {
            return Optional.of(ByteBuffer.wrap(Files.readAllBytes(file(key))));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed("cannot load " + key, e);
        }
    }

    @Override
    protected void remove(Collection<CheckpointKey> keys) {
        Set<Path> folders = new LinkedHashSet<>();
        try {
            for (CheckpointKey key : keys) {
                Path file = file(key);
                if (Files.deleteIfExists(file)) {
                    folders.add(TemporaryFile.parent(file));
                }
            }
        } catch (IOException e) {
            throw failed("cannot delete " + describe(keys), e);
        }
        folders.forEach(this::removeEmpty);
    }

    /// Deletes empty folders. Failures are ignored, because empty folders do no harm.
    private void removeEmpty(Path folder) {
        try {
            for (Path each = folder; !each.equals(directory) && isEmpty(each); each = TemporaryFile.parent(each)) {
                Files.deleteIfExists(each);
            }
        } catch (IOException e) {
            return; // another process fills the folder, or has deleted it
        }
    }

    /// Whether a folder is empty. This is checked before deleting, because it costs less than an exception for each
    /// folder that is not empty.
    private static boolean isEmpty(Path folder) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            return !children.iterator().hasNext();
        }
    }

    @Override
    protected Collection<CheckpointKey> find(String scope) {
        List<CheckpointKey> found = new ArrayList<>();
        Path folder = directory.resolve(scope);
        try {
            for (Path file : files.children(folder)) {
                if (isPiece(file)) {
                    found.add(key(scope, name(file)));
                }
            }
        } catch (IOException e) {
            throw failed("cannot list " + scope, e);
        } catch (IllegalArgumentException e) {
            throw foreign(folder, e);
        }
        return found;
    }

    /// Tells a folder of scopes from one of the user, which may be large.
    static boolean hasPieces(Path folder) {
        try (Stream<Path> entries = Files.walk(folder)) {
            return entries.limit(SEARCH_MAX).anyMatch(FileCheckpointStore::isPiece);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    /// Whether a name begins like the names of pieces. Some storage systems create folders such as `@eaDir`
    /// everywhere.
    private static boolean isPiece(Path file) {
        String name = name(file);
        return name.startsWith(NUMBER) && name.length() > 1 && Character.isDigit(name.charAt(1));
    }

    private static CheckpointKey key(String scope, String name) {
        int part = name.indexOf(PART);
        if (part < 0) {
            throw new IllegalArgumentException(name + " has no part");
        }
        return new CheckpointKey(
                scope, Long.parseLong(name, NUMBER.length(), part, 10), name.substring(part + PART.length()));
    }

    @Override
    protected Collection<String> findScopes() {
        try {
            List<String> found = new ArrayList<>();
            collectScopes(directory, files.children(directory), found);
            return found;
        } catch (IOException e) {
            throw failed("cannot list the scopes", e);
        }
    }

    private void collectScopes(Path folder, List<Path> children, List<String> found) throws IOException {
        boolean hasPieces = false;
        for (Path child : children) {
            if (isPiece(child)) {
                hasPieces = true;
            } else if (CheckpointKey.isSegment(name(child))) {
                collectScopes(child, files.childrenUnlessDenied(child), found);
            }
        }
        if (hasPieces) {
            found.add(directory.relativize(folder).toString().replace('\\', '/'));
        }
    }

    private CheckpointException foreign(Path folder, RuntimeException e) {
        return new CheckpointException(
                Kind.CORRUPT,
                "there is a file in " + folder + " that was not made by a checkpoint store; move it elsewhere",
                e);
    }

    private Path file(CheckpointKey key) {
        return directory.resolve(key.scope()).resolve(NUMBER + key.number() + PART + key.part());
    }

    private static String describe(Collection<CheckpointKey> keys) {
        return keys.size() == 1 ? keys.iterator().next().toString() : keys.size() + " pieces";
    }

    private CheckpointException failed(String what, IOException e) {
        return failed(directory, what, e);
    }

    private static CheckpointException failed(Path directory, String what, IOException e) {
        String store = PREFIX + directory;
        String reason = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        if (reason.contains("no space left") || reason.contains("quota exceeded")) {
            return new CheckpointException(
                    Kind.FULL, "the store " + store + " " + what + " as the disk is full; make room on it", e);
        }
        return new CheckpointException(
                Kind.UNAVAILABLE,
                "the store " + store + " " + what + " (" + e.getClass().getSimpleName()
                        + "); see that the directory can be read and written",
                e);
    }

    @Override
    protected void release() {}

    @Override
    public String toString() {
        return PREFIX + directory;
    }
}
