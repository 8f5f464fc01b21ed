package dev.hypha.compatibility;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A released version of Hypha.
///
/// @param name the commit from which it was built
/// @param jars its artifacts
record ReleasedState(String name, List<Path> jars) {
    private static final Path FOLDER = Path.of("released");

    /// All released versions.
    static List<ReleasedState> all() throws IOException {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            return folders.filter(Files::isDirectory)
                    .sorted()
                    .map(ReleasedState::in)
                    .toList();
        }
    }

    /// The released versions that have an artifact, such as `stream`.
    static List<ReleasedState> with(String artifact) throws IOException {
        return all().stream().filter(state -> state.has(artifact)).toList();
    }

    /// The last release. No artifact is ever removed, so it has the most.
    static ReleasedState newest() throws IOException {
        return Collections.max(all(), Comparator.comparingInt(state -> state.jars.size()));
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

    boolean has(String artifact) {
        return jars.stream().anyMatch(jar -> jar.endsWith(artifact + ".jar"));
    }

    /// Whether this is the first release, whose nodes lack much that all later ones have.
    boolean isFirst() {
        return name.equals("02c6289");
    }

    /// Whether this is the second release, whose coordination has only the commands of its first format.
    boolean isSecond() {
        return name.equals("cf31f80");
    }

    /// Its jars, and the libraries that the current code uses.
    List<Path> classPath() {
        List<Path> all = new ArrayList<>(jars);
        all.addAll(ClassPath.libraries());
        return all;
    }

    /// Loads its classes into this JVM, in addition to the current ones. The libraries are shared.
    URLClassLoader loader() {
        return new URLClassLoader(name, urls(), new LibrariesOnly());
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

    private URL[] urls() {
        return jars.stream().map(ReleasedState::url).toArray(URL[]::new);
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /// The libraries of this JVM, without the current version of Hypha.
    private static final class LibrariesOnly extends ClassLoader {
        LibrariesOnly() {
            super(ReleasedState.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("dev.hypha.")) {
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
            return resource.startsWith("dev/hypha/") || resource.startsWith("META-INF/services/dev.hypha.");
        }
    }
}
