package dev.hypha.compatibility;

import dev.hypha.testkit.internal.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/// The class path of these tests: the current code of Hypha, and the libraries.
final class ClassPath {
    private static final String OWN = "dev/hypha/";

    /// Logback finds it by itself, in every JVM.
    private static final String LOG_SETUP = "cli/src/main/java/dev/hypha/cli/LogSetup.java";

    private static final Path TESTS = Path.of("target", "test-classes").toAbsolutePath();

    private static final List<Path> TODAY =
            entries().stream().filter(ClassPath::isOwn).toList();

    private ClassPath() {}

    private static List<Path> entries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(Files::exists)
                .filter(each -> !each.endsWith("pom.xml")) // Maven lists these for the scripts
                .filter(each -> !each.toString().contains("build-junit"))
                .filter(each -> !each.toAbsolutePath().equals(TESTS))
                .toList();
    }

    /// The current artifacts of Hypha.
    static List<Path> today() {
        useCommands();
        return TODAY;
    }

    /// The current artifacts of Hypha, and the libraries.
    static List<Path> all() {
        return Stream.concat(today().stream(), libraries().stream()).toList();
    }

    /// The same as [#all], for a [Program]. Its test runs again after a change of `cli` only if it starts a command.
    static List<Path> forPrograms() {
        var _ = Checkout.file(LOG_SETUP);
        return Stream.concat(TODAY.stream(), libraries().stream()).toList();
    }

    /// Tells the gate that the running test depends on `cli`.
    static void useCommands() {
        var _ = Checkout.file("cli/target");
    }

    /// Some entries, and then these tests with what serves them.
    static List<Path> withTests(List<Path> first) {
        Stream<Path> support = TODAY.stream().filter(each -> each.toString().contains("testkit-support"));
        return Stream.of(first.stream(), support, Stream.of(TESTS))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /// Those of some entries that the annotation processor needs. javac would open each of the others at every run.
    static List<Path> ofProcessor(List<Path> entries) {
        return entries.stream()
                .filter(each -> each.toString().matches(".*(annotations|runtime-api|processor|javapoet|jspecify).*"))
                .toList();
    }

    /// The libraries without Hypha.
    static List<Path> libraries() {
        return entries().stream().filter(each -> !TODAY.contains(each)).toList();
    }

    /// The libraries without the relocated Netty, of which releases have their own.
    static List<Path> librariesOfAllVersions() {
        return libraries().stream()
                .filter(each -> !each.toString().contains("netty-shaded"))
                .toList();
    }

    private static boolean isOwn(Path entry) {
        if (Files.isDirectory(entry)) {
            return !Files.exists(entry.resolve("hypha/shaded"));
        }
        try (JarFile jar = new JarFile(entry.toFile())) {
            return jar.getEntry(OWN) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The current classes of Hypha as one jar, whether they are in folders or in jars.
    static byte[] todayAsJar() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Set<String> names = new HashSet<>();
        try (JarOutputStream out = new JarOutputStream(bytes)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path entry : today()) {
                for (Path file : classesIn(entry)) {
                    String name = (Files.isDirectory(entry) ? entry.relativize(file) : file)
                            .toString()
                            .replace('\\', '/')
                            .replaceFirst("^/", "");
                    if (names.add(name)) {
                        out.putNextEntry(new JarEntry(name));
                        out.write(Files.readAllBytes(file));
                    }
                }
            }
        }
        return bytes.toByteArray();
    }

    static List<Path> classesIn(Path entry) throws IOException {
        Path root = Files.isDirectory(entry)
                ? entry
                : FileSystems.newFileSystem(entry).getPath("/");
        List<Path> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            files.filter(file -> file.toString().endsWith(".class")).forEach(classes::add);
        }
        return classes;
    }

    static URL[] urls(List<Path> entries) {
        return entries.stream().map(ClassPath::url).toArray(URL[]::new);
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    static String text(List<Path> entries) {
        return String.join(
                File.pathSeparator, entries.stream().map(Path::toString).toList());
    }
}
