package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.classpath.ClassJars;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that runs make on this machine: compiled programs, copies of jars, packed folders, and a Java for
/// hosts. Each is in a folder with the hash of its inputs as the name, which is deleted after a month without use.
/// Thread safe.
public final class RunCache {
    private static final Duration KEPT = Duration.ofDays(30);
    private static final String WORK = "hypha-run";

    /// Two changes within this time may leave a file with the same times.
    private static final Duration CLOCK_STEP_MAX = Duration.ofSeconds(2);

    private final Path root;
    private final Path work;
    private final InstantSource clock;

    /// Writes a file of the cache.
    @FunctionalInterface
    public interface Maker {
        void write(Path file) throws IOException;
    }

    /// Finds out something about a file.
    @FunctionalInterface
    public interface Reader {
        List<String> read(Path source) throws IOException;
    }

    private RunCache(Path root, NodeFolder work, InstantSource clock) {
        this.clock = clock;
        this.root = root;
        this.work = work.path();
        Runtime.getRuntime().addShutdownHook(new Thread(work::close, "hypha-run-cache"));
    }

    /// Opens the user's cache. If that cannot be written, the files last only for this run.
    public static RunCache open(Map<String, String> environment, InstantSource clock) throws IOException {
        String caches = environment.getOrDefault("XDG_CACHE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        Path root = (caches.isBlank() ? Path.of(home, ".cache") : Path.of(caches))
                .resolve("hypha", "run", "made")
                .toAbsolutePath();
        try {
            Files.createDirectories(root, AtomicFiles.attributes(root, "rwx------"));
            deleteUnused(root);
            return new RunCache(root, NodeFolder.create(root, WORK), clock);
        } catch (IOException e) {
            NodeFolder temporary = NodeFolder.create(Path.of(System.getProperty("java.io.tmpdir")), WORK);
            return new RunCache(temporary.path(), temporary, clock);
        }
    }

    private static void deleteUnused(Path root) throws IOException {
        Instant oldest = Instant.now().minus(KEPT);
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(root, "[0-9a-f]".repeat(64))) {
            for (Path each : folders) {
                if (Files.getLastModifiedTime(each).toInstant().isBefore(oldest)) {
                    NodeFolder.deleteTree(each);
                }
            }
        }
    }

    /// Returns a file, and makes it if it is missing.
    ///
    /// @param hash the SHA-256 of all that decides its content
    public Path file(String hash, String name, Maker maker) throws IOException {
        Path folder = root.resolve(hash);
        if (!Files.exists(folder.resolve(name))) {
            Path draft = newFolder().resolve(name);
            maker.write(draft);
            AtomicFiles.publish(draft, Files.createDirectories(folder).resolve(name));
        }
        return Files.setLastModifiedTime(folder, FileTime.from(Instant.now())).resolve(name);
    }

    /// Like [#file], for what is large and changes often: a new version replaces those that no run uses any more.
    ///
    /// @param origin the jar or folder that it is made of
    Path version(Path origin, String hash, String name, Maker maker) throws IOException {
        Path versions = root.resolve(
                Digest.of(UTF_8.encode(name + " of " + origin.toAbsolutePath().normalize())));
        Path folder = versions.resolve(hash);
        Files.write(work.resolve(hash), new byte[0]); // tells other runs that it is in use
        if (!Files.exists(folder.resolve(name))) {
            Path draft = newFolder().resolve(name);
            maker.write(draft);
            Files.createDirectories(folder);
            try {
                AtomicFiles.publish(draft, folder.resolve(name));
            } catch (FileSystemException e) {
                if (!Files.exists(folder.resolve(name))) { // else another run was faster
                    throw e;
                }
            }
            deleteVersionsWithoutRun(versions);
        }
        Files.setLastModifiedTime(versions, FileTime.from(Instant.now()));
        return folder.resolve(name);
    }

    private void deleteVersionsWithoutRun(Path versions) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(versions)) {
            for (Path each : all) {
                try (Stream<Path> others = Files.list(root)) {
                    if (Stream.concat(Stream.of(work), others.filter(it -> NodeFolder.isTemporary(it, WORK)))
                            .noneMatch(run -> Files.exists(run.resolve(each.getFileName())))) {
                        NodeFolder.deleteTree(each);
                    }
                }
            }
        }
    }

    /// Whether a file is one of the cache, which never changes.
    public boolean has(Path file) {
        return file.normalize().startsWith(root.normalize());
    }

    /// Returns the SHA-256 of a file.
    public String hashOf(Path file) throws IOException {
        return linesAbout(file, "hash", it -> List.of(Digest.of(it))).getFirst();
    }

    /// Returns lines that depend only on a file's content, and reads that only once for all runs.
    ///
    /// @param name tells the readers of one file apart
    public List<String> linesAbout(Path source, String name, Reader reader) throws IOException {
        if (!source.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return reader.read(source);
        }
        // Reproducible builds give each version of a jar the same time of modification, but cannot set this one.
        Instant changed = ((FileTime) Files.getAttribute(source, "unix:ctime")).toInstant();
        if (changed.plus(CLOCK_STEP_MAX).isAfter(clock.instant())) {
            return reader.read(source);
        }
        String version = List.of(
                        source.toRealPath(), Files.getAttribute(source, "unix:ino"), Files.size(source), changed)
                .toString();
        return Files.readAllLines(
                file(Digest.of(UTF_8.encode(version)), name, made -> Files.write(made, reader.read(source))));
    }

    /// Returns a jar itself, and packs a folder.
    public Path asJar(Path entry) throws IOException {
        if (!Files.isDirectory(entry)) {
            return entry.toAbsolutePath().normalize();
        }
        Path packed = newFolder().resolve("classes.jar");
        ClassJars.pack(entry.toRealPath(), packed);
        return version(entry, Digest.of(packed), "classes.jar", jar -> Files.move(packed, jar));
    }

    /// Creates a folder that lasts for this run.
    public Path newFolder() throws IOException {
        return Files.createTempDirectory(work, "part");
    }
}
