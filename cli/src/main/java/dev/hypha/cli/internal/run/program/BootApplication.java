package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.Digest;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Turns an executable archive of Spring Boot into plain jars, which workers can read.
final class BootApplication {
    private BootApplication() {}

    /// Empty for a jar or a folder of another kind.
    static Optional<Application> unpack(Path archive, RunCache cache) throws IOException {
        if (Files.isDirectory(archive)) {
            return Files.isDirectory(archive.resolve("BOOT-INF"))
                    ? unpack(cache.asJar(archive), archive, cache)
                    : Optional.empty();
        }
        return unpack(archive, archive, cache);
    }

    private static Optional<Application> unpack(Path archive, Path origin, RunCache cache) throws IOException {
        try (JarFile jar = new JarFile(archive.toFile(), false)) {
            Manifest manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new);
            String start = manifest.getMainAttributes().getValue("Start-Class");
            if (start == null || jar.stream().noneMatch(each -> each.getName().matches("(BOOT|WEB)-INF/classes/.+"))) {
                return Optional.empty();
            }
            String hash = cache.hashOf(archive);
            Path code = cache.version(
                    origin,
                    hash,
                    archive.equals(origin) ? String.valueOf(archive.getFileName()) : "application.jar",
                    made -> packClasses(jar, made));
            List<Path> libraries = new ArrayList<>();
            for (ZipEntry each : Collections.list(jar.entries())) { // in the order of the class path
                if (each.getName().matches("(BOOT|WEB)-INF/lib(-provided)?/[^/\\\\:]+\\.jar")) {
                    String name = each.getName().substring(each.getName().lastIndexOf('/') + 1);
                    // By its own content, so that a rebuild of the archive does not unpack it again.
                    String version = Digest.of(UTF_8.encode(name + " " + each.getSize() + " " + each.getCrc()));
                    libraries.add(cache.version(origin, version, name, made -> {
                        try (InputStream bytes = jar.getInputStream(each)) {
                            Files.copy(bytes, made);
                        }
                    }));
                }
            }
            return Optional.of(new Application(code, libraries, Optional.of(start.strip())));
        }
    }

    /// Boot's plug-in leaves the application's `META-INF` at the top, beside a service of its own launcher.
    private static void packClasses(JarFile archive, Path jar) throws IOException {
        Map<String, ZipEntry> entries = new TreeMap<>();
        for (ZipEntry each : Collections.list(archive.entries())) {
            String name = each.getName().replaceFirst("^(BOOT|WEB)-INF/classes/(?=.)", "");
            if (!name.equals(each.getName()) && !name.equals(JarFile.MANIFEST_NAME)) {
                entries.put(name, each);
            } else if (each.getName()
                    .matches("META-INF/(?![^/]+\\.(SF|RSA|DSA|EC)$|services/java\\.nio\\.file\\.spi\\.).*")) {
                entries.putIfAbsent(name, each);
            }
        }
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (Map.Entry<String, ZipEntry> each : entries.entrySet()) {
                ZipEntry entry = new ZipEntry(each.getKey());
                entry.setTime(each.getValue().getTime());
                zip.putNextEntry(entry);
                try (InputStream bytes = archive.getInputStream(each.getValue())) {
                    bytes.transferTo(zip);
                }
            }
        }
    }
}
