package dev.hypha.testkit.internal;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Halves the processor time with which the many JVMs of one class path start, by class data sharing.
///
/// The first JVMs list the classes that they load. A few launches later these are parsed, verified and linked once,
/// into an archive that all further JVMs map, also those of other forks of the tests. If that fails, they start without
/// one. The system property `hypha.test.archives` names the folder of the archives; without it nothing is shared.
/// Thread safe.
public final class SharedClasses {
    /// An archive costs as much as it saves in this many launches.
    private static final int LAUNCHES_WITHOUT = 4;

    /// By then the first JVMs have usually done more than start.
    private static final Duration LEARNING = Duration.ofSeconds(6);

    private static final String FOLDER = System.getProperty("hypha.test.archives", "");
    private static final Map<List<Path>, SharedClasses> BY_JARS = new HashMap<>();

    private final List<Path> jars;
    private final Path archive;
    private final String listPrefix = UUID.randomUUID() + "-";
    private final Instant begun = Instant.now();
    private int launches;
    private boolean tried;

    private SharedClasses(List<Path> jars) throws IOException {
        this.jars = jars;
        String identity = Runtime.version()
                + jars.stream()
                        .map(jar -> jar + " " + jar.toFile().lastModified() + " "
                                + jar.toFile().length())
                        .toList()
                        .toString();
        this.archive = Files.createDirectories(Path.of(FOLDER))
                .resolve(UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + ".jsa");
    }

    /// Returns the options for one JVM: its class path, and those for sharing.
    static synchronized List<String> options(List<Path> classPath, Predicate<Path> isArchived) throws IOException {
        if (!isOn()) {
            return List.of("-cp", text(classPath));
        }
        List<Path> archived = classPath.stream().filter(isArchived).toList();
        List<Path> all = Stream.concat(archived.stream(), classPath.stream().filter(isArchived.negate()))
                .toList();
        List<String> options = new ArrayList<>(List.of("-cp", jarsFirst(all)));
        options.addAll(of(archived).nextOptions());
        return List.copyOf(options);
    }

    /// Makes the archive for this JVM's class path now, for programs that start their JVMs themselves.
    ///
    /// @param training loads the classes that those JVMs need
    /// @return the archive, which is for the class path [#jarsFirst]
    public static synchronized Optional<Path> trainedBy(JvmCommand training) throws IOException, InterruptedException {
        if (!isOn()) {
            return Optional.empty();
        }
        SharedClasses classes = of(JvmCommand.ownClassPath());
        try (FileChannel _ = classes.locked()) {
            if (!Files.exists(classes.archive)) {
                training.start().endsWith(0);
                classes.dump();
            }
        }
        return Optional.of(classes.archive).filter(Files::exists);
    }

    /// A class path with its folders behind its jars, because an archive can only cover leading jars.
    public static String jarsFirst(List<Path> classPath) {
        return text(Stream.concat(
                        classPath.stream().filter(Files::isRegularFile),
                        classPath.stream().filter(Files::isDirectory))
                .toList());
    }

    /// An agent that changes classes would make the JVM ignore the archive.
    private static boolean isOn() {
        return !FOLDER.isEmpty() && JvmCommand.coverageAgent().isEmpty();
    }

    private static SharedClasses of(List<Path> classPath) throws IOException {
        List<Path> jars = classPath.stream().filter(Files::isRegularFile).toList();
        SharedClasses known = BY_JARS.get(jars);
        if (known == null) {
            known = new SharedClasses(jars);
            BY_JARS.put(jars, known);
        }
        return known;
    }

    private List<String> nextOptions() throws IOException {
        if (!tried && launches >= LAUNCHES_WITHOUT && Instant.now().isAfter(begun.plus(LEARNING))) {
            try (FileChannel _ = locked()) {
                if (!Files.exists(archive)) {
                    dump();
                }
            }
        }
        if (Files.exists(archive)) {
            tried = true;
            return List.of(
                    "-XX:SharedArchiveFile=" + archive,
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:ArchiveRelocationMode=0", // at a random address, each pointer in it would have to be changed
                    "-Xlog:cds*=off,aot*=off"); // its remarks must not mix with the output that tests read
        }
        if (tried) {
            return List.of();
        }
        launches++;
        // A JVM may pass its options on to others, which must not write into its list.
        return List.of("-XX:DumpLoadedClassList=" + Path.of(FOLDER, listPrefix + "%p.loaded"));
    }

    /// Keeps other forks from making the same archive, until the channel is closed.
    private FileChannel locked() throws IOException {
        FileChannel channel =
                FileChannel.open(Path.of(archive + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channel.lock();
        return channel;
    }

    private void dump() throws IOException {
        tried = true;
        Set<String> classes = new LinkedHashSet<>();
        for (Path list : lists()) {
            list.toFile().deleteOnExit();
            String lines = Files.readString(list); // the last one may be half written
            // Each list numbers its classes, which only matters for those of other class loaders.
            lines.substring(0, lines.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> !line.contains(" source: "))
                    .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        }
        Path made = temporary(".jsa");
        List<String> command = new ArrayList<>(List.of(JvmCommand.java(), "-cp", text(jars)));
        command.addAll(JvmCommand.LEAN);
        command.addAll(List.of(
                "-Xshare:dump",
                "-Xmixed", // else it only interprets, so that each dump has the same bytes
                "-XX:+AOTClassLinking",
                "-XX:SharedClassListFile=" + Files.write(temporary(".list"), classes),
                "-XX:SharedArchiveFile=" + made));
        Process dump = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of(archive + ".log").toFile())
                .start();
        if (dump.onExit().join().exitValue() == 0) {
            Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private List<Path> lists() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(FOLDER))) {
            return files.filter(each -> each.getFileName().toString().startsWith(listPrefix))
                    .toList();
        }
    }

    private Path temporary(String ending) throws IOException {
        Path file = Files.createTempFile(Path.of(FOLDER), "classes", ending);
        file.toFile().deleteOnExit();
        return file;
    }

    private static String text(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
