package dev.hypha.text.internal;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/// A file or an object of a [FileSet], as it was when that was listed.
public sealed interface ListedFile {
    /// Its path below the set's folder, with slashes; empty if the set names just this file.
    String below();

    /// The folder in that path.
    default String folder() {
        return FileChoice.folderOf(below());
    }

    /// A file of this machine, whose path has no links.
    record Local(String below, Path path, BasicFileAttributes attributes) implements ListedFile {
        @Override
        public String toString() {
            return path.toString();
        }
    }

    record Stored(String below, StoredObject object) implements ListedFile {
        @Override
        public String toString() {
            return object.path().toString();
        }
    }

    /// Returns files of one set as files of this machine. Objects are downloaded, unless they are in the cache.
    static ObjectCopies copies(List<ListedFile> files) throws IOException {
        if (files.stream().anyMatch(Stored.class::isInstance)) {
            return ObjectStore.get()
                    .copies(files.stream().map(each -> ((Stored) each).object).toList());
        }
        return new ObjectCopies() {
            @Override
            public List<Path> paths() {
                return files.stream().map(each -> ((Local) each).path).toList();
            }

            @Override
            public void close() {}
        };
    }
}
