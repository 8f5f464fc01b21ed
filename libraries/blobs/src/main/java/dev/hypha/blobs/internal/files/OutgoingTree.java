package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.ObjectTransfers;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What a [FileSender] reads: files of this machine, or an object that passes through it.
sealed interface OutgoingTree {
    /// One file or folder.
    record Item(FileTree.Kind kind, long bytes, String name, Content content) {}

    @FunctionalInterface
    interface Content {
        InputStream open() throws IOException;
    }

    List<Item> items();

    /// Says after the reading why its bytes are of no use, if they are.
    ///
    /// @param thrown what has ended the reading
    Optional<String> trouble(Optional<IOException> thrown);

    static String describeChange(Path file, String when) {
        return describeChange(file, Files.exists(file) ? "changed" : "deleted or moved", when);
    }

    private static String describeChange(Object file, String how, String when) {
        return file + " was " + how + " " + when + "; leave it as it is until its call has ended";
    }

    record OfDisk(FileSnapshot snapshot) implements OutgoingTree {
        @Override
        public List<Item> items() {
            return snapshot.tree().entries().stream()
                    .map(each -> new Item(each.kind(), each.bytes(), each.name(), () -> open(each)))
                    .toList();
        }

        private static InputStream open(FileTree.Entry file) throws IOException {
            if (!file.isAsListed()) { // it may be a pipe by now, which would block for ever
                throw new IOException("it has changed");
            }
            return Files.newInputStream(file.path());
        }

        @Override
        public Optional<String> trouble(Optional<IOException> thrown) {
            return snapshot.changedFile()
                    .map(file -> describeChange(file, "before it had travelled"))
                    .or(() -> thrown.map(
                            e -> FileTree.trouble(snapshot.tree().top().path(), e)));
        }

        @Override
        public String toString() {
            return snapshot.tree().top().path().toString();
        }
    }

    record OfBucket(StoredObject object) implements OutgoingTree {
        @Override
        public List<Item> items() {
            return List.of(new Item(FileTree.Kind.FILE, object.size(), "", () -> ObjectTransfers.open(object)));
        }

        @Override
        public Optional<String> trouble(Optional<IOException> thrown) {
            return thrown.map(
                    e -> e instanceof ObjectStoreException known && known.kind() == ObjectStoreException.Kind.CHANGED
                            ? describeChange(this, "replaced or deleted", "before it had travelled")
                            : this + " cannot be read: " + e.getMessage());
        }

        @Override
        public String toString() {
            return object.path().toString();
        }
    }
}
