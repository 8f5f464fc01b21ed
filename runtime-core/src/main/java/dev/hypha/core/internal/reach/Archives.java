package dev.hypha.core.internal.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The jars and folders of a class loader. Not thread safe. Its methods throw `UncheckedIOException`.
final class Archives implements AutoCloseable {
    /// What a build adds, sources, hidden files, the log's configuration, and remembered results.
    private static final Pattern NO_INPUT = Pattern.compile(
            "META-INF/(MANIFEST|INDEX|DEPENDENCIES|LICENSE|NOTICE|licenses?/|maven/|native-image/|[^/]*\\.(SF|RSA)$).*"
                    + "|META-INF/.*(hypha|fory|netty|slf4j|logback).*|(git|META-INF/build-info)\\.properties"
                    + "|.*(\\.java|module-info\\.class)|\\..*|(logback|log4j)[^/]*|(.*/)?(results|code)-\\d/[@.].*");

    private final ClassLoader loader;
    private final Map<Path, Archive> opened = new HashMap<>();
    private final Map<Archive, List<String>> listed = new HashMap<>();

    @FunctionalInterface
    interface Reading<T> {
        T get() throws IOException, URISyntaxException;
    }

    Archives(ClassLoader loader) {
        this.loader = loader;
    }

    static <T> T unchecked(Reading<T> reading) {
        try {
            return reading.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }

    /// Where the loader finds a file. Empty for those of the JDK.
    Optional<Archive> holding(String name) {
        return Optional.ofNullable(loader.getResource(name)).flatMap(url -> unchecked(() -> archiveOf(url, name)));
    }

    private Optional<Archive> archiveOf(URL file, String name) throws IOException, URISyntaxException {
        if (file.getProtocol().equals("jrt")) {
            return Optional.empty();
        }
        if (file.getProtocol().equals("file")) {
            Path path = Path.of(file.toURI());
            return Files.isRegularFile(path)
                    ? Optional.of(open(path.resolve("../".repeat(Path.of(name).getNameCount()))))
                    : Optional.empty();
        }
        if (!(file.openConnection() instanceof JarURLConnection jar)) {
            throw new IOException(file + " is neither in a jar nor in a folder");
        }
        // A jar within a jar, as Spring Boot has them, belongs to its loader. For others, the JDK's cache may be old.
        URL outer = jar.getJarFileURL();
        return Optional.of(
                outer.getProtocol().equals("file") ? open(Path.of(outer.toURI())) : new Archive.Jar(jar.getJarFile()));
    }

    private Archive open(Path entry) {
        return opened.computeIfAbsent(
                entry.toAbsolutePath().normalize(),
                path -> Files.isDirectory(path)
                        ? new Archive.Folder(path)
                        : new Archive.Jar(unchecked(
                                () -> new JarFile(path.toFile(), false, JarFile.OPEN_READ, Runtime.version()))));
    }

    private List<Archive> allHolding(String name) {
        return loader.resources(name)
                .flatMap(url -> unchecked(() -> archiveOf(url, name)).stream())
                .toList();
    }

    /// The whole class path, as far as the loader shows it.
    Set<Archive> all() {
        Set<Archive> all = new LinkedHashSet<>(allHolding(JarFile.MANIFEST_NAME));
        Stream<Path> entries = loader instanceof URLClassLoader urls
                ? Stream.of(urls.getURLs())
                        .filter(url -> url.getProtocol().equals("file"))
                        .map(url -> Path.of(unchecked(url::toURI)))
                : Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator))
                        .filter(each -> !each.isEmpty())
                        .map(Path::of);
        entries.filter(each -> Files.isDirectory(each)
                        || (Files.exists(each) && each.toString().endsWith(".jar")))
                .forEach(each ->
                        all.add(open(unchecked(() -> loader instanceof URLClassLoader ? each : each.toRealPath()))));
        return all;
    }

    /// The sorted names of the files that can change a result.
    List<String> inputsOf(Archive archive) {
        return listed.computeIfAbsent(
                archive,
                _ -> unchecked(archive::names).stream()
                        .filter(name -> !NO_INPUT.matcher(name).matches())
                        .sorted()
                        .toList());
    }

    /// The classes that are listed for a `ServiceLoader`. All names have slashes.
    List<String> providersOf(String service) {
        String list = "META-INF/services/" + service.replace('/', '.');
        return allHolding(list).stream()
                .flatMap(each -> new String(unchecked(() -> each.read(list)), UTF_8).lines())
                .map(line -> line.replaceFirst("#.*", "").strip().replace('.', '/'))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (Archive each : opened.values()) {
            if (each instanceof Archive.Jar(JarFile file)) {
                file.close();
            }
        }
    }
}
