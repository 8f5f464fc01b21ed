package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.cli.internal.classpath.JarOrigin;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Copies a program's jars into the cache, so that a build during the run changes nothing.
///
/// Code that asks where its jar is may read or write files beside it. So the classes of a copy report the place of the
/// original. A jar that is likely to ask stays there, because the URLs of its resources would still name the copy.
final class JarCopies {
    private final RunCache cache;
    private final PrintWriter warnings;

    JarCopies(RunCache cache, PrintWriter warnings) {
        this.cache = cache;
        this.warnings = warnings;
    }

    /// Returns the jars from which a program runs.
    ///
    /// @param named its own jar, and then its libraries
    List<Path> ofAll(List<Path> named, String mainClass) throws IOException {
        boolean someAsk = false;
        for (Path each : named) {
            someAsk |= !cache.has(each) && !HyphaModules.isOnClassPath(each) && asksForItsPlace(each, Optional.empty());
        }
        List<Path> jars = new ArrayList<>();
        for (Path each : named) {
            Path jar = jars.isEmpty() ? ofProgram(each, mainClass) : ofLibrary(each);
            if (someAsk && !jar.equals(each)) { // it takes a class loader of Hypha's on each worker
                JarOrigin.note(jar, each);
            } else if (!jar.equals(each)) {
                JarOrigin.forget(jar);
            }
            jars.add(jar);
        }
        return jars;
    }

    /// Only classes of the main class's domain count, such as `com.example`: most fat jars have a library that asks.
    private Path ofProgram(Path jar, String mainClass) throws IOException {
        if (!cache.has(jar) && asksForItsPlace(jar, Optional.of(domainOf(mainClass.replace('.', '/'))))) {
            warnings.println(
                    "hypha: " + jar.getFileName()
                            + " asks for its own location, so it runs from there, and not from a copy; do not rebuild it during the run");
            return jar;
        }
        return of(jar);
    }

    private Path ofLibrary(Path jar) throws IOException {
        return cache.has(jar) || HyphaModules.isOnClassPath(jar) || asksForItsPlace(jar, Optional.empty())
                ? jar
                : of(jar);
    }

    /// Copies in any case, as for a jar of a Maven repository, which has nothing beside it.
    Path of(Path jar) throws IOException {
        if (cache.has(jar)) {
            return jar;
        }
        String hash = cache.hashOf(jar);
        return cache.version(jar, hash, String.valueOf(jar.getFileName()), copy -> {
            try (InputStream bytes = Files.newInputStream(jar)) { // without the mode of a read-only original
                Files.copy(bytes, copy);
            }
            if (!Digest.of(copy).equals(hash)) {
                throw LaunchException.ofProgram(
                        jar + " has changed while it was read; start again when its build has ended");
            }
        });
    }

    private boolean asksForItsPlace(Path jar, Optional<String> domain) throws IOException {
        String name = "asks-for-place" + domain.map(it -> "-" + it).orElse("");
        return !cache.linesAbout(
                        jar, name, it -> classThatAsks(it, domain).stream().toList())
                .isEmpty();
    }

    private static Optional<String> classThatAsks(Path jar, Optional<String> domain) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry each : Collections.list(zip.entries())) {
                String name = each.getName();
                if (name.endsWith(".class") && (domain.isEmpty() || isIn(domain.get(), name))) {
                    try (InputStream bytes = zip.getInputStream(each)) {
                        String constants = new String(bytes.readAllBytes(), ISO_8859_1);
                        if (constants.contains("getCodeSource")
                                || constants.contains("getJarFileURL")
                                || constants.contains("boot/system/ApplicationHome")) {
                            return Optional.of(name);
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isIn(String domain, String classFile) {
        return (domainOf(classFile) + ".").startsWith(domain + ".");
    }

    /// The first two parts of a class's package.
    private static String domainOf(String path) {
        List<String> parts = List.of(path.split("/", -1));
        return String.join(".", parts.subList(0, Math.min(2, parts.size() - 1)));
    }
}
