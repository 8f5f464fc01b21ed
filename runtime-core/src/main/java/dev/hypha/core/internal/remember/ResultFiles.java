package dev.hypha.core.internal.remember;

import dev.hypha.DataFile;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.LocalFile;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/// Keeps the files of one remembered result in `result-files/ID/NUMBER/NAME`. The result has the version, the id, the
/// number, the hash and the name of each. A saved output may share its bytes with such a file, and nothing is flushed,
/// so each is checked before it is used again: by its content, or in a common folder by its size and its time.
final class ResultFiles implements DataFiles.Form {
    private static final String BY_CONTENT = "1";
    private static final String BY_TIMES = "2";
    private static final String FOLDER = "result-files";

    private final Path folder;
    private final ResultKey key;
    private final FileDigests digests;
    private final Map<DataFile, String> written = new HashMap<>();
    private boolean hasDamaged;

    /// @param folder that of the scope
    ResultFiles(Path folder, ResultKey key, FileDigests digests) {
        this.digests = digests;
        this.folder = folder.toAbsolutePath().resolve(FOLDER);
        this.key = key;
    }

    /// The same for each run of the call, so that its files replace those that a killed program has left.
    private String id() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(key.call().high())
                + hex.toHexDigits(key.call().low())
                + hex.toHexDigits(key.fingerprint());
    }

    @Override
    public String write(DataFile file) {
        return written.computeIfAbsent(file, _ -> keep(file, Integer.toString(written.size())));
    }

    private String keep(DataFile file, String number) {
        try {
            Path place = folder.resolve(id()).resolve(number);
            NodeFolder.deleteTree(place);
            DataFiles.localOf(file).rememberAs(place.resolve(file.name()));
            String version = digests.isCommon(file.path()) ? BY_TIMES : BY_CONTENT;
            if (version.equals(BY_TIMES)) {
                settle(FileTree.of(file.path()));
            }
            return String.join(" ", version, id(), number, hashOf(file.path(), version), file.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Makes sizes and times enough: no power failure changes the files, and any later write changes their times, also
    /// where these are whole seconds.
    private static void settle(FileTree tree) throws IOException {
        FileTime past = FileTime.from(Instant.now().minusSeconds(2));
        for (FileTree.Entry each : tree.entries()) {
            if (!each.isFolder()) {
                try (FileChannel file = FileChannel.open(each.path(), StandardOpenOption.WRITE)) {
                    Files.setLastModifiedTime(each.path(), past);
                    file.force(true);
                }
            }
        }
    }

    private static String hashOf(Path file, String version) throws IOException {
        FileTree tree = FileTree.of(file);
        return version.equals(BY_TIMES) ? FileDigests.ofTimes(tree) : FileDigests.of(tree);
    }

    @Override
    public DataFile read(String text) {
        String[] fields = text.split(" ", 5);
        if (fields.length < 5 || !(fields[0].equals(BY_CONTENT) || fields[0].equals(BY_TIMES))) {
            throw new IllegalStateException("a later release has stored their files");
        }
        try {
            Path file = FileTree.within(FileTree.within(FileTree.within(folder, fields[1]), fields[2]), fields[4]);
            if (!hashOf(file, fields[0]).equals(fields[3])) {
                throw new IOException(file + " was changed");
            }
            return DataFiles.of(LocalFile.ofRemembered(fields[4], file));
        } catch (IOException e) {
            hasDamaged = true;
            throw new UncheckedIOException(e);
        }
    }

    /// Whether a file was changed or deleted since it was stored.
    boolean hasDamaged() {
        return hasDamaged;
    }
}
