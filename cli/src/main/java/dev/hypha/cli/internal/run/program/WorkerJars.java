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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    private static final Pattern IS_HYPHA = Pattern.compile("/(dev\\.hypha\\.|target/)[^/]*$");

    private WorkerJars() {}

    /// The core, the jars whose classes the program names, directly or through others of them, and their plug-ins.
    public static List<Path> of(Program program, RunCache cache) throws IOException {
        return asJars(entriesOf(program, List.of(), cache), cache);
    }

    /// The same as entries of this JVM's class path, which may be folders.
    ///
    /// @param classFiles of classes that are needed although nothing names them
    static List<Path> entriesOf(Program program, List<String> classFiles, RunCache cache) throws IOException {
        List<Path> more = classFiles.stream()
                .flatMap(each -> entryWith(each, program).stream())
                .toList();
        List<Path> named =
                choose(Stream.concat(program.jars().stream(), more.stream()).toList(), _ -> true, program, cache);
        return Stream.concat(named.stream(), more.stream()).distinct().toList();
    }

    /// The libraries of others that the program's own code takes from Hypha. A unit does not see those of its node.
    public static List<Path> forUnit(Program program, RunCache cache) throws IOException {
        return asJars(choose(program.jars().subList(0, 1), WorkerJars::isLibrary, program, cache), cache);
    }

    private static List<Path> choose(List<Path> users, Predicate<Path> mayBeChosen, Program program, RunCache cache)
            throws IOException {
        List<Path> all = ClassPathEntry.ofThisJvm().stream()
                .map(each -> each.path().toAbsolutePath().normalize())
                .filter(mayBeChosen.and(Files::exists))
                .toList();
        Set<Path> needed = all.stream().filter(WorkerJars::isCore).collect(Collectors.toCollection(HashSet::new));
        Queue<Path> unread = new ArrayDeque<>(users);
        while (!unread.isEmpty()) {
            for (String used : usedBy(cache.asJar(unread.remove()), cache)) {
                entryWith(used, program)
                        .filter(all::contains)
                        .filter(needed::add)
                        .ifPresent(unread::add);
            }
            if (unread.isEmpty() && needed.stream().anyMatch(WorkerJars::isLibrary)) {
                for (Path each : all) {
                    if (isLibrary(each) && !needed.contains(each) && isPlugIn(each, needed, program, cache)) {
                        needed.add(each);
                        unread.add(each);
                    }
                }
            }
        }
        return all.stream().filter(needed::contains).toList();
    }

    private static List<Path> asJars(List<Path> entries, RunCache cache) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path each : entries) {
            jars.add(cache.asJar(each));
        }
        return jars;
    }

    /// A class of Hypha that the program names, and that this installation lacks.
    static Optional<String> missingClassOf(Program program, RunCache cache) throws IOException {
        return usedBy(program.jars().getFirst(), cache).stream()
                .filter(used ->
                        used.startsWith("dev/hypha/") && program.classes().findResource(used) == null)
                .map(used -> used.replace(".class", "").replace('/', '.'))
                .findFirst();
    }

    private static boolean isPlugIn(Path jar, Set<Path> of, Program program, RunCache cache) throws IOException {
        return cache.linesAbout(jar, "services", JarClasses::servicesOf).stream()
                .flatMap(service -> entryWith(service, program).stream())
                .anyMatch(owner -> of.contains(owner) && isLibrary(owner));
    }

    private static boolean isLibrary(Path entry) {
        return !isCore(entry)
                && entry.toString().endsWith(".jar")
                && !IS_HYPHA.matcher(entry.toString().replace('\\', '/')).find();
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
