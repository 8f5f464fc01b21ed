package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The files of a checkout at one moment, without those that builds write. Paths are relative to its top folder, which
/// is `.`, and have slashes.
final class SourceTree {
    static final String TOP = ".";

    private static final Set<String> SKIPPED = Set.of("target", "node_modules", ".git", ".cifuzz-corpus");

    /// A larger file is a dump or a set of data, and counts by its size and time.
    private static final long READ_BYTES_MAX = 100 << 20;

    private record Content(String sizeAndTime, String hash) {}

    /// Finds the hash of a file.
    private interface Hashing {
        String of(Path file, String path, String sizeAndTime);
    }

    private final Path root;
    private final NavigableMap<String, Content> files = new TreeMap<>();

    private SourceTree(Path root, Hashing hashing) throws IOException {
        this.root = root;
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return isSkipped(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!isSkipped(file) && !attributes.isOther()) {
                    String path = root.relativize(file).toString().replace('\\', '/');
                    String sizeAndTime = attributes.size() + " " + attributes.lastModifiedTime();
                    files.put(path, new Content(sizeAndTime, hashing.of(file, path, sizeAndTime)));
                }
                return FileVisitResult.CONTINUE;
            }

            // What is deleted meanwhile, or closed to this user, is no input of a test.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    static SourceTree read(Path root) throws IOException {
        return new SourceTree(root.toRealPath(), (file, path, sizeAndTime) -> contentOf(file, sizeAndTime));
    }

    /// The same tree, in which each file that was written since has another hash. That holds also if it has its old
    /// content again, because a test may have read it in between.
    SourceTree withEdits() throws IOException {
        return new SourceTree(root, (file, path, sizeAndTime) -> {
            Content before = files.get(path);
            return before != null && before.sizeAndTime().equals(sizeAndTime) ? before.hash() : "edited";
        });
    }

    private boolean isSkipped(Path path) {
        return !path.equals(root) && SKIPPED.contains(String.valueOf(path.getFileName()));
    }

    private static String contentOf(Path file, String sizeAndTime) {
        try {
            if (Files.isSymbolicLink(file)) {
                return Files.readSymbolicLink(file).toString();
            }
            return Files.size(file) > READ_BYTES_MAX
                    ? sizeAndTime
                    : new Hash().add(Files.readAllBytes(file)).hex() + Files.isExecutable(file);
        } catch (IOException e) {
            return "unreadable";
        }
    }

    /// The hash of a file, or of the files below a folder. A missing one has a hash too.
    String hashOf(String path) {
        return hashOf(path, file -> true);
    }

    /// The hash of some of the files below a folder.
    String hashOf(String path, Predicate<String> counts) {
        Hash hash = new Hash();
        (path.equals(TOP) ? files : files.subMap(path, path + Character.MAX_VALUE)).forEach((file, content) -> {
            if (isWithin(file, path) && counts.test(file)) {
                hash.add(file).add(content.hash());
            }
        });
        return hash.hex();
    }

    boolean has(String file) {
        return files.containsKey(file);
    }

    /// Whether a path is another one, or lies below it.
    static boolean isWithin(String path, String folder) {
        return folder.equals(TOP)
                || (path.startsWith(folder)
                        && (path.length() == folder.length() || path.charAt(folder.length()) == '/'));
    }
}
