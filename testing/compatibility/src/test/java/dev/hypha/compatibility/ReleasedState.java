package dev.hypha.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A released version of Hypha.
///
/// @param name the commit from which it was built
/// @param jars its artifacts
record ReleasedState(String name, List<Path> jars) {
    private static final Path FOLDER = Path.of("released");

    private static final Map<ReleasedState, URLClassLoader> LOADERS = new ConcurrentHashMap<>();

    /// The releases whose manifests have no number, in their order.
    private static final List<String> UNNUMBERED = List.of("02c6289", "cf31f80", "bdb0278", "c18b575");

    /// All released versions, the oldest first.
    static List<ReleasedState> all() throws IOException {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            return folders.filter(Files::isDirectory)
                    .map(ReleasedState::in)
                    .sorted(Comparator.comparingInt(ReleasedState::number))
                    .toList();
        }
    }

    /// The released versions that have an artifact, such as `stream`.
    static List<ReleasedState> with(String artifact) throws IOException {
        return all().stream().filter(state -> state.has(artifact)).toList();
    }

    /// The last release.
    static ReleasedState newest() throws IOException {
        return all().getLast();
    }

    /// The last release, and before it the previous one.
    static List<ReleasedState> lastTwo() throws IOException {
        List<ReleasedState> all = all();
        return all.subList(all.size() - 2, all.size());
    }

    private static ReleasedState in(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return new ReleasedState(
                    folder.getFileName().toString(),
                    files.filter(file -> file.toString().endsWith(".jar"))
                            .map(Path::toAbsolutePath)
                            .sorted()
                            .toList());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Its place among the releases, from 1.
    int number() {
        if (UNNUMBERED.contains(name)) {
            return UNNUMBERED.indexOf(name) + 1;
        }
        try (JarFile jar = new JarFile(jars.getFirst().toFile())) {
            return Integer.parseInt(jar.getManifest().getMainAttributes().getValue("Hypha-Release"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its jars without the relocated Netty, which is no part of its API.
    List<Path> ownJars() {
        return jars.stream().filter(jar -> !jar.endsWith("netty-shaded.jar")).toList();
    }

    boolean has(String artifact) {
        return jars.stream().anyMatch(jar -> jar.endsWith(artifact + ".jar"));
    }

    /// Whether this is the first release, whose nodes lack much that all later ones have.
    boolean isFirst() {
        return number() == 1;
    }

    /// Whether this is the second release, whose coordination has only the commands of its first format.
    boolean isSecond() {
        return number() == 2;
    }

    /// Its jars, and the libraries that the current code uses.
    List<Path> classPath() {
        List<Path> all = new ArrayList<>(jars);
        all.addAll(ClassPath.libraries());
        return all;
    }

    /// Loads its classes into this JVM, in addition to the current ones. The libraries are shared. All tests get the
    /// same loader, and must not close it.
    URLClassLoader loader() {
        return LOADERS.computeIfAbsent(this, _ -> new URLClassLoader(name, ClassPath.urls(jars), new LibrariesOnly()));
    }

    /// Runs an action with the classes and services of a released version.
    ///
    /// @param loader the result of [#loader]
    static <T> T within(ClassLoader loader, Callable<T> action) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return action.call();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /// The libraries of this JVM, without the current version of Hypha and its relocated Netty.
    private static final class LibrariesOnly extends ClassLoader {
        LibrariesOnly() {
            super(ReleasedState.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("dev.hypha.") || name.startsWith("hypha.shaded.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }

        @Override
        public @Nullable URL getResource(String name) {
            return isOurs(name) ? null : super.getResource(name);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return isOurs(name) ? Collections.emptyEnumeration() : super.getResources(name);
        }

        private static boolean isOurs(String resource) {
            return resource.startsWith("dev/hypha/")
                    || resource.startsWith("META-INF/services/dev.hypha.")
                    || resource.matches(".*hypha[./_]shaded.*");
        }
    }
}
