package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The files of a checkout at one moment, without those that builds write. Paths are relative to its top folder, which
/// is `.`, and have slashes.
final class SourceTree {
    static final String TOP = ".";

    private static final Set<String> SKIPPED = Set.of("target", "node_modules", ".git", ".cifuzz-corpus");

    private record Content(long size, FileTime modified, String hash) {}

    private final Path root;
    private final NavigableMap<String, Content> files = new TreeMap<>();

    private SourceTree(Path root, Map<String, Content> known) throws IOException {
        this.root = root;
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return isSkipped(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!isSkipped(file) && !attributes.isOther()) {
                    add(file, attributes, known);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
    }

    static SourceTree read(Path root) throws IOException {
        return new SourceTree(root.toRealPath(), Map.of());
    }

    /// The files as they are now. Only those with another size or time are read again.
    SourceTree readAgain() throws IOException {
        return new SourceTree(root, files);
    }

    private boolean isSkipped(Path path) {
        return !path.equals(root) && SKIPPED.contains(String.valueOf(path.getFileName()));
    }

    private void add(Path file, BasicFileAttributes attributes, Map<String, Content> known) throws IOException {
        String path = root.relativize(file).toString().replace('\\', '/');
        Content before = known.get(path);
        if (before != null
                && before.size() == attributes.size()
                && before.modified().equals(attributes.lastModifiedTime())) {
            files.put(path, before);
            return;
        }
        try {
            Hash hash = attributes.isSymbolicLink()
                    ? new Hash().add(Files.readSymbolicLink(file).toString())
                    : new Hash().add(Files.readAllBytes(file)).add(String.valueOf(Files.isExecutable(file)));
            files.put(path, new Content(attributes.size(), attributes.lastModifiedTime(), hash.hex()));
        } catch (NoSuchFileException e) {
            // An editor has deleted its temporary file meanwhile.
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
