package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.sql.FileTable;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.IntStream;

/// The objects of a table as files of this machine. The node downloads them, so DuckDB needs neither keys nor a
/// network.
record BucketFiles(List<DataFile> files, ObjectCopies copies) {
    static BucketFiles of(FileTable table) throws IOException {
        int start = DataFile.patternStart(table);
        ObjectPath top =
                ObjectPath.parse(start < 0 ? table.path() : table.path().substring(0, start));
        PathMatcher wanted = start < 0
                ? _ -> true
                : FileSystems.getDefault().getPathMatcher("glob:" + table.path().substring(start));
        ObjectStore store = ObjectStore.get();
        List<StoredObject> all = store.find(top);
        if (all.isEmpty() && table.columns().isEmpty()) {
            throw new NoSuchFileException(top.toString());
        }
        List<StoredObject> objects = all.stream()
                .filter(each -> each.size() > 0
                        && !top.relativize(each.path()).matches("(?s)(.*/)?[._].*")
                        && wanted.matches(ObjectPath.localNames(top.relativize(each.path()))))
                .toList();
        DataFile.requireFew(table, objects.size());
        ObjectCopies copies = store.copies(objects);
        List<Path> paths = copies.paths();
        return new BucketFiles(
                IntStream.range(0, objects.size())
                        .mapToObj(each -> new DataFile(
                                paths.get(each),
                                objects.get(each).size(),
                                FileTime.fromMillis(0),
                                objects.get(each).toString()))
                        .toList(),
                copies);
    }
}
