package dev.hypha.testkit.internal;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shortens the start of the many JVMs that tests launch from the same jars, by class data sharing.
///
/// The first JVM lists the classes that it loads. A few launches later these are parsed and verified once, into an
/// archive that all further JVMs map. If that fails, they start without one. Thread safe.
public final class SharedClasses {
    /// By this launch the first JVM has usually done its work, and more are likely to follow.
    private static final int ARCHIVING_LAUNCH = 5;

    private static final Map<List<Path>, SharedClasses> BY_JARS = new ConcurrentHashMap<>();

    private final List<Path> jars;
    private final Path loaded = temporary(".loaded");
    private List<String> sharing = List.of();
    private int launches;

    private SharedClasses(List<Path> jars) {
        this.jars = jars;
    }

    /// Returns the beginning of the command for one JVM: `java`, the class path and the options for sharing.
    ///
    /// @param classPath its folders are moved behind its jars, because an archive can only cover leading jars
    public static List<String> java(List<Path> classPath) throws IOException {
        List<Path> jars = classPath.stream().filter(Files::isRegularFile).toList();
        List<String> command =
                command(Stream.concat(jars.stream(), classPath.stream().filter(Files::isDirectory)));
        command.addAll(BY_JARS.computeIfAbsent(jars, SharedClasses::new).nextOptions());
        return command;
    }

    private synchronized List<String> nextOptions() throws IOException {
        launches++;
        if (launches == 1) {
            return List.of("-XX:DumpLoadedClassList=" + loaded);
        } else if (launches == ARCHIVING_LAUNCH) {
            sharing = archive();
        }
        return sharing;
    }

    private List<String> archive() throws IOException {
        String lines = Files.readString(loaded); // the last one may be half written
        Path list = Files.writeString(temporary(".list"), lines.substring(0, lines.lastIndexOf('\n') + 1));
        String archive = "-XX:SharedArchiveFile=" + temporary(".jsa");
        List<String> command = command(jars.stream());
        command.addAll(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + list, archive));
        Process dump = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        // The JVM's remarks on the archive must not mix with the output that tests read.
        return dump.onExit().join().exitValue() == 0 ? List.of(archive, "-Xlog:cds*=off,aot*=off") : List.of();
    }

    private static List<String> command(Stream<Path> classPath) {
        return new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classPath.map(Path::toString).collect(Collectors.joining(File.pathSeparator))));
    }

    private static Path temporary(String ending) {
        try {
            Path file = Files.createTempFile("hypha-classes", ending);
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
