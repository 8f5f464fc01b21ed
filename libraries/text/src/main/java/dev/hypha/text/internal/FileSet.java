package dev.hypha.text.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/// What the path of a table or a graph names: a file, a folder with its subfolders, or a pattern; also in a bucket.
///
/// @param top the part before the pattern
public record FileSet(String top, Optional<PathPattern> pattern) {
    /// The files must not be read. The message has the remedy.
    public static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    /// A file that exists is meant as it is, also with `[` in its name.
    ///
    /// @throws IllegalArgumentException if the pattern is wrong
    public static FileSet of(String path) {
        String withSlashes = path.replace(File.separatorChar, '/');
        OptionalInt start = PathPattern.startIn(withSlashes);
        return start.isEmpty() || new File(path).exists()
                ? new FileSet(path, Optional.empty())
                : new FileSet(
                        path.substring(0, start.getAsInt()),
                        Optional.of(new PathPattern(withSlashes.substring(start.getAsInt()))));
    }

    private FileChoice choice() {
        return new FileChoice(
                pattern, pattern.isPresent() ? FileChoice.Folders.BY_PATTERN : FileChoice.Folders.ALL, "", false);
    }

    /// The whole path of the top, without links.
    String resolvedTop() throws IOException {
        return ObjectPath.is(top)
                ? ObjectPath.parse(top).toString()
                : Path.of(top).toRealPath().toString();
    }

    /// Whether a walk meets all names in the top folder.
    boolean showsTop() {
        return !ObjectPath.is(top)
                || pattern.map(PathPattern::prefix).orElse("").isEmpty();
    }

    /// Passes on the files that are not empty, in any order.
    ///
    /// @return false if a bucket has no key there
    /// @throws NoSuchFileException if the file or the folder does not exist
    boolean walk(TableLogs logs, Consumer<ListedFile> receiver) throws IOException {
        if (ObjectPath.is(top)) {
            ObjectPath prefix = ObjectPath.parse(top);
            return choice().list(ObjectStore.get(), prefix, logs, each -> {
                if (each.size() > 0) {
                    receiver.accept(new ListedFile.Stored(prefix.relativize(each.path()), each));
                }
            });
        }
        Path real = Path.of(top).toRealPath();
        Files.walkFileTree(
                real,
                Set.of(FileVisitOption.FOLLOW_LINKS),
                Integer.MAX_VALUE,
                new FolderWalk(real, choice(), logs, receiver));
        return true;
    }
}
