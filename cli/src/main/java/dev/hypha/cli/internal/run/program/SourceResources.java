package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.classpath.ClassJars;
import dev.hypha.core.internal.reach.Reach;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Adds the other files of a folder of sources to its jar. Such a folder often holds a batch's data and the keys of a
/// cluster too, which must not travel.
record SourceResources(RunCache cache, PrintWriter warnings) {
    private static final long BYTES_MAX = 10_000_000;

    /// What a small file counts for, so that their number is limited too.
    private static final long FILE_BYTES_MIN = 4_000;

    private static final Pattern NO_RESOURCE =
            Pattern.compile("\\..*|.*\\.(java|class|jar|key|pem)|MANIFEST\\.MF|hypha\\.(ya?ml|properties)");

    /// A file or a folder at the top, which is taken whole or not at all.
    private record Part(Path top, List<Path> files, long bytes) {}

    Path addTo(Path jar, Path sources) throws IOException {
        Path standard = sources.resolve("src/main/resources");
        Path folder =
                Files.isDirectory(standard) || Files.isDirectory(standard.resolveSibling("java")) ? standard : sources;
        List<Path> files = choose(folder);
        if (files.isEmpty()) {
            return jar;
        }
        StringBuilder inputs = new StringBuilder(jar.toString());
        for (Path each : files) {
            inputs.append('\n').append(nameOf(each, folder)).append(' ').append(Digest.of(each));
        }
        return cache.version(
                sources, Digest.of(UTF_8.encode(inputs.toString())), String.valueOf(jar.getFileName()), made -> {
                    try (FileSystem content = FileSystems.newFileSystem(
                            Files.copy(jar, cache.newFolder().resolve("all.jar")))) {
                        for (Path each : files) {
                            Path entry = content.getPath("/" + nameOf(each, folder));
                            if (!Files.exists(entry)) { // else an earlier compilation has left it in the folder
                                Files.createDirectories(Objects.requireNonNull(entry.getParent()));
                                Files.copy(each, entry);
                            }
                        }
                        if (folder.equals(sources)) {
                            Files.createDirectories(content.getPath("/META-INF"));
                            Files.write(content.getPath("/" + Reach.BESIDE_SOURCES), new byte[0]);
                        }
                        ClassJars.pack(content.getPath("/"), made);
                    }
                });
    }

    /// A URI has the bytes of a name, which a string loses if the locale lacks its letters.
    private static String nameOf(Path file, Path folder) {
        return folder.toUri().relativize(file.toUri()).getPath();
    }

    private List<Path> choose(Path folder) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (Path top : candidatesIn(folder)) {
            List<Path> files = new ArrayList<>();
            parts.add(new Part(top, files, collect(top, files)));
        }
        parts.sort(Comparator.comparingLong(Part::bytes));
        List<Path> chosen = new ArrayList<>();
        List<Path> leftOut = new ArrayList<>();
        long bytes = 0;
        for (Part each : parts) {
            bytes += each.bytes();
            if (bytes <= BYTES_MAX) {
                chosen.addAll(each.files());
            } else {
                leftOut.add(each.top());
            }
        }
        if (!leftOut.isEmpty()) {
            warnings.println("hypha: the resources of a folder of sources may have " + BYTES_MAX / 1_000_000
                    + " MB, so they lack " + leftOut.getLast()
                    + (leftOut.size() > 1 ? " and " + (leftOut.size() - 1) + " more" : "")
                    + "; if the program needs all, add --class-path " + folder);
        }
        return chosen;
    }

    /// Returns the bytes, and stops when they are too many.
    private long collect(Path path, List<Path> files) {
        if (Files.isRegularFile(path)) {
            files.add(path);
            return Math.max(FILE_BYTES_MIN, path.toFile().length());
        }
        long bytes = 0;
        for (Iterator<Path> all = candidatesIn(path).iterator(); all.hasNext() && bytes <= BYTES_MAX; ) {
            bytes += collect(all.next(), files);
        }
        return bytes;
    }

    private List<Path> candidatesIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of(); // opening a named pipe would wait for its writer
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each -> !NO_RESOURCE
                            .matcher(String.valueOf(each.getFileName()))
                            .matches())
                    .filter(each -> Files.isReadable(each) && !cache.has(each.toAbsolutePath()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of(); // such as a folder of another user
        }
    }
}
