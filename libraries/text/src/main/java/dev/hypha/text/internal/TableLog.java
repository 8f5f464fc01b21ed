package dev.hypha.text.internal;

import dev.hypha.spi.internal.ObjectStoreException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The log of a table of Delta, Iceberg, Hudi or a stream of Spark, in a folder or a bucket.
public final class TableLog {
    private final TableFormat format;
    private final String folder;
    private final List<ListedFile> entries;

    private TableLog(TableFormat format, String folder, List<ListedFile> entries) {
        this.format = format;
        this.folder = folder;
        this.entries = entries;
    }

    /// Returns empty if the folder is no log, or may not be listed: a user's rights can end at the files.
    static Optional<TableLog> at(String folder) throws IOException {
        TableFormat format = TableFormat.withLog(FileChoice.nameOf(folder)).orElseThrow();
        List<ListedFile> entries = new ArrayList<>();
        try {
            var _ = new FileSet(folder, Optional.of(new PathPattern(format.entries)))
                    .walk(new TableLogs(folder), entries::add);
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.REFUSED) {
                throw e;
            }
        } catch (FileSystemException | FileSet.Refusal e) {
            return Optional.empty();
        }
        entries.removeIf(each -> each.below().isEmpty());
        entries.sort(Comparator.comparing(ListedFile::below));
        return Optional.of(new TableLog(format, folder, entries)).filter(_ -> !entries.isEmpty());
    }

    /// Whether a whole path is a part of the log.
    boolean has(String file) {
        return file.startsWith(folder + "/");
    }

    /// Says what the log shows about files that would give wrong rows.
    ///
    /// @param files the whole paths of those that would be read
    Optional<String> objection(List<String> files) throws IOException {
        return format.objection(
                root(),
                entries,
                files.stream().map(each -> each.substring(root().length() + 1)).toList());
    }

    /// Whether its table may keep files whose rows have been removed. Spark's log only adds files.
    public boolean removesRows() {
        return format != TableFormat.SPARK;
    }

    /// Says what it means that the files are read without their log.
    public String note() {
        return this + ": all its files are read, also those that are not committed";
    }

    boolean governs(String file) {
        return file.startsWith(root() + "/");
    }

    private String root() {
        return FileChoice.folderOf(folder);
    }

    /// The start of a note or a refusal.
    @Override
    public String toString() {
        return root() + " is a table of " + format.title + ", whose log in " + format.folder + " Hypha does not follow";
    }
}
