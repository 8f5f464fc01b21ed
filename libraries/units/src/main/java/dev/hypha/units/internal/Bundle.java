package dev.hypha.units.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.Digest;
import dev.hypha.units.UnitException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// The files of a deployment with their hashes, ready to be sent. Closing it deletes the files that it has made.
public final class Bundle implements AutoCloseable {
    private final Path temporary;
    private final Map<Blob, Path> files = new HashMap<>();
    private final List<Map.Entry<String, Path>> sources;
    private final Function<List<Manifest.File>, Manifest> describing;
    private List<String> warnings = List.of();
    private Optional<Blob> manifest = Optional.empty();

    private Bundle(
            Path temporary, List<Map.Entry<String, Path>> sources, Function<List<Manifest.File>, Manifest> describing) {
        this.sources = sources;
        this.describing = describing;
        this.temporary = temporary;
    }

    /// Hashes the files, and packs each folder as a jar.
    ///
    /// @throws UnitException if one cannot be read, or they are too large
    public static Bundle read(
            String kind,
            List<Map.Entry<String, Path>> files,
            Map<String, String> options,
            Map<String, String> settings) {
        if (files.stream().mapToLong(each -> each.getValue().toFile().length()).sum() > Manifest.FILES_BYTES_MAX) {
            throw tooLarge();
        }
        Bundle bundle;
        try {
            bundle = new Bundle(
                    Files.createTempDirectory("hypha-deploy"),
                    files,
                    named -> new Manifest(Json.FORMAT, kind, named, options, settings));
        } catch (IOException e) {
            throw unreadable(Path.of(System.getProperty("java.io.tmpdir")), e);
        }
        try {
            bundle.describe(true);
            return bundle;
        } catch (UnitException e) {
            bundle.close();
            throw e;
        }
    }

    private void describe(boolean likeJar) {
        Path current = temporary;
        try {
            List<Manifest.File> named = new ArrayList<>();
            for (Map.Entry<String, Path> each : sources) {
                current = each.getValue();
                named.add(new Manifest.File(
                        each.getKey(), add(Files.isDirectory(current) ? pack(current, likeJar) : current)));
            }
            Manifest content = describing.apply(named);
            current = Files.createTempFile(temporary, "manifest", "");
            manifest = Optional.of(add(Files.writeString(current, Json.write(content))));
            warnings = content.kind().equals("java") ? JarWarnings.of(named, this::path) : List.of();
        } catch (IOException e) {
            throw unreadable(current, e);
        }
    }

    /// A release has packed only the files of a folder, and its versions must be deployable again.
    ///
    /// @param known the hash that the version has had
    Blob manifestLike(Optional<String> known) {
        if (known.isPresent()
                && !known.get().equals(manifest().sha256())
                && sources.stream().map(Map.Entry::getValue).anyMatch(Files::isDirectory)) {
            describe(false);
        }
        return manifest();
    }

    List<String> warnings() {
        return warnings;
    }

    static UnitException tooLarge() {
        return new UnitException("HYP-UNIT-005 a version has at most " + Manifest.FILES_BYTES_MAX + " bytes of files,"
                + " and " + Manifest.BYTES_MAX + " of names and settings; give large data to calls as a shared file");
    }

    static UnitException unreadable(Path file, IOException cause) {
        return new UnitException("HYP-UNIT-009 " + file + " cannot be read: " + FileTrouble.of(cause)
                + "; correct the path, or build it");
    }

    private Blob add(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException("it is no regular file");
        }
        Blob blob = Blob.of(new Digest().addRest(file));
        files.put(blob, file);
        return blob;
    }

    /// The same content gives the same bytes.
    ///
    /// @param likeJar whether folders have entries, by which frameworks scan them, and linked ones are followed
    private Path pack(Path folder, boolean likeJar) throws IOException {
        Path jar = Files.createTempFile(temporary, "classes", ".jar");
        Path root = folder.toRealPath();
        Set<Path> all = new TreeSet<>();
        Files.walkFileTree(
                root,
                likeJar ? Set.of(FileVisitOption.FOLLOW_LINKS) : Set.of(),
                Integer.MAX_VALUE,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                        if (likeJar && !each.equals(root)) {
                            all.add(each);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path each, BasicFileAttributes attributes) {
                        if (Files.isRegularFile(each)) {
                            all.add(each);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path each, IOException cause) throws IOException {
                        return cause instanceof FileSystemLoopException
                                ? FileVisitResult.CONTINUE
                                : super.visitFileFailed(each, cause);
                    }
                });
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (Path each : all) {
                ZipEntry entry = new ZipEntry(
                        root.relativize(each).toString().replace('\\', '/') + (Files.isDirectory(each) ? "/" : ""));
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                out.putNextEntry(entry);
                if (!entry.isDirectory()) {
                    Files.copy(each, out);
                }
            }
        }
        return jar;
    }

    Blob manifest() {
        return manifest.orElseThrow();
    }

    Path path(Blob file) {
        return Objects.requireNonNull(files.get(file), "a worker asks only for files of the manifest");
    }

    @Override
    public void close() {
        UnitFolder.delete(temporary);
    }
}
