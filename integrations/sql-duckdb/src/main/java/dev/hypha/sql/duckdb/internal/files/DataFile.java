package dev.hypha.sql.duckdb.internal.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.text.internal.FileSet;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// A file of a table, as it is now.
///
/// @param path without links
/// @param identity tells it from a file that has replaced it
record DataFile(Path path, long size, FileTime changed, String identity) {

    private static final Duration SETTLED = Duration.ofMinutes(1);

    /// The node downloads objects, so DuckDB needs neither keys nor a network.
    static List<DataFile> of(List<ListedFile> files, ObjectCopies copies) {
        List<Path> paths = copies.paths();
        return IntStream.range(0, files.size())
                .mapToObj(each -> switch (files.get(each)) {
                    case ListedFile.Local file ->
                        new DataFile(
                                file.path(),
                                file.attributes().size(),
                                file.attributes().lastModifiedTime(),
                                String.valueOf(file.attributes().fileKey()));
                    case ListedFile.Stored file ->
                        new DataFile(
                                paths.get(each),
                                file.object().size(),
                                FileTime.fromMillis(0),
                                file.object().toString());
                })
                .toList();
    }

    /// Returns true also if that cannot be found out, so that reading then says why.
    static boolean exists(FileTable table) {
        try {
            return ObjectPath.is(table.path())
                    || !Files.notExists(Path.of(FileSet.of(table.path()).top()));
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    boolean isParquet() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return new String(in.readNBytes(4), ISO_8859_1).equals("PAR1");
        }
    }

    boolean mayGrow() {
        return changed.toInstant().isAfter(Instant.now().minus(SETTLED));
    }

    /// The same on all nodes that see this file, also through different mounts.
    long fingerprint() {
        return 31L * changed.hashCode()
                + ((long) Objects.hash(String.valueOf(path.getFileName()), size, identity.replaceFirst("dev=\\w+", ""))
                        << 32);
    }
}
