package dev.hypha.spi.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Where the content of a [PlacedFile] lies.
public sealed interface FilePlace permits FilePlace.OnDisk, ObjectFile {
    /// Its path on this machine.
    Path path();

    boolean isGone();

    /// Puts it in the place of a file, whole or not at all.
    void saveAs(Path target, FileSaving.Way way) throws IOException;

    /// Puts it in the place of an object, and leaves it where it is.
    void saveAs(ObjectPath target) throws IOException;

    /// A file or a folder of this machine.
    record OnDisk(Path path) implements FilePlace {
        @Override
        public boolean isGone() {
            return !Files.exists(path);
        }

        @Override
        public void saveAs(Path target, FileSaving.Way way) throws IOException {
            FileSaving.save(path, target, way);
        }

        @Override
        public void saveAs(ObjectPath target) throws IOException {
            FileTree.Entry file = FileTree.of(path).top();
            if (file.isFolder()) {
                throw new IOException("HYP-FILE-005 the folder " + path + " cannot become the object " + target
                        + "; pack it into one file, or save each of its files");
            }
            ObjectTransfers.upload(file, target);
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }
}
