package dev.hypha.units.internal;

import dev.hypha.blobs.internal.transfer.Digest;
import dev.hypha.spi.FileTrouble;
import dev.hypha.units.UnitException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// The files of a deployment with their hashes, ready to be sent. Closing it deletes the files that it has made.
public final class Bundle implements AutoCloseable {
    private final Path temporary;
    private final Map<Blob, Path> files = new HashMap<>();
    private final List<Manifest.File> named = new ArrayList<>();
    private Optional<Blob> manifest = Optional.empty();

    private Bundle(Path temporary) {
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
            bundle = new Bundle(Files.createTempDirectory("hypha-deploy"));
        } catch (IOException e) {
            throw unreadable(Path.of(System.getProperty("java.io.tmpdir")), e);
        }
        Path current = bundle.temporary;
        try {
            for (Map.Entry<String, Path> each : files) {
                current = each.getValue();
                bundle.named.add(new Manifest.File(
                        each.getKey(), bundle.add(Files.isDirectory(current) ? bundle.pack(current) : current)));
            }
            current = bundle.temporary.resolve("manifest");
            Files.writeString(current, Json.write(new Manifest(Json.FORMAT, kind, bundle.named, options, settings)));
            bundle.manifest = Optional.of(bundle.add(current));
            return bundle;
        } catch (IOException e) {
            bundle.close();
            throw unreadable(current, e);
        }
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
    private Path pack(Path folder) throws IOException {
        Path jar = Files.createTempFile(temporary, "classes", ".jar");
        Path root = folder.toRealPath();
        try (Stream<Path> all = Files.walk(root);
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (Path each : all.filter(Files::isRegularFile).sorted().toList()) {
                ZipEntry entry = new ZipEntry(root.relativize(each).toString().replace('\\', '/'));
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                out.putNextEntry(entry);
                Files.copy(each, out);
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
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
