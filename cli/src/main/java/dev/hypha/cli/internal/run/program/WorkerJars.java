package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Chooses those of Hypha's jars that a program's workers need. The others are more than nine tenths of the bytes.
public final class WorkerJars {
    private static final String CORE_MODULES =
            "(annotations|blobs|checkpoint|cli|codec|discovery|membership|netty-shaded|placement"
                    + "|processes|runtime-api|runtime-cluster|runtime-core|runtime-local|security|transport)";
    private static final String CORE_LIBRARIES =
            "(fory-core|logback-classic|logback-core|slf4j-api|slf4j-jdk-platform-logging)";

    /// The paths of what every worker needs.
    private static final Pattern IS_CORE = Pattern.compile(String.join(
            "|",
            "/dev\\.hypha\\." + CORE_MODULES + "-\\d[^/]*$", // in the archive
            "/" + CORE_MODULES + "/target/[^/]*$", // in a checkout
            CORE_LIBRARIES + "-\\d[^/]*$"));

    private WorkerJars() {}

    /// The core, and the jars whose classes the program names, directly or through others of them.
    public static List<Path> of(Program program, RunCache cache) throws IOException {
        List<Path> all = ClassPathEntry.ofThisJvm().stream()
                .map(each -> each.path().toAbsolutePath().normalize())
                .filter(Files::exists)
                .toList();
        Set<Path> needed = all.stream().filter(WorkerJars::isCore).collect(Collectors.toCollection(HashSet::new));
        Queue<Path> unread = new ArrayDeque<>(program.jars());
        while (!unread.isEmpty()) {
            for (String used : usedBy(cache.asJar(unread.remove()), cache)) {
                entryWith(used, program)
                        .filter(all::contains)
                        .filter(needed::add)
                        .ifPresent(unread::add);
            }
        }
        List<Path> jars = new ArrayList<>();
        for (Path each : all) {
            if (needed.contains(each)) {
                jars.add(cache.asJar(each));
            }
        }
        return jars;
    }

    private static boolean isCore(Path entry) {
        return IS_CORE.matcher(entry.toString().replace('\\', '/')).find();
    }

    /// Reads a jar only once for all runs, because large libraries take seconds.
    private static List<String> usedBy(Path jar, RunCache cache) throws IOException {
        return cache.linesAbout(jar, "used-classes", it -> List.copyOf(JarClasses.usedBy(it)));
    }

    /// The jar or folder from which the program gets a class.
    private static Optional<Path> entryWith(String classFile, Program program) {
        return Optional.ofNullable(program.classes().findResource(classFile))
                .map(URL::toString)
                .map(url -> url.startsWith("jar:")
                        ? url.substring("jar:".length(), url.lastIndexOf("!/"))
                        : url.replace(classFile, ""))
                .map(url -> Path.of(URI.create(url)).normalize());
    }
}
