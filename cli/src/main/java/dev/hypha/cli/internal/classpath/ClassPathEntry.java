package dev.hypha.cli.internal.classpath;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// A jar or a folder of a class path. Packages are written with slashes, as in a jar.
///
/// @param path where it is; it may not exist
public record ClassPathEntry(Path path) {
    private static final String AT_START = System.getProperty("java.class.path");

    /// The entries of a class path, with `*` replaced by the jars of its folder as Java does.
    public static List<ClassPathEntry> of(String classPath) {
        List<ClassPathEntry> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (isWildcard(entry)) {
                files(Path.of(entry.substring(0, entry.length() - 1)), ".jar", ".JAR")
                        .forEach(jar -> entries.add(new ClassPathEntry(jar)));
            } else {
                entries.add(new ClassPathEntry(Path.of(entry)));
            }
        }
        return entries;
    }

    /// The class path with which this JVM has started, without the program of `hypha run`.
    public static String pathOfThisJvm() {
        return AT_START;
    }

    public static List<ClassPathEntry> ofThisJvm() {
        return of(AT_START);
    }

    /// Writes a class path.
    public static String join(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    static boolean isWildcard(String entry) {
        return entry.equals("*") || entry.endsWith("/*") || entry.endsWith(File.separator + "*");
    }

    /// The files of a folder with one of these endings; none if it cannot be read.
    static List<Path> files(Path folder, String... endings) {
        String[] names = folder.toAbsolutePath().toFile().list();
        return Stream.of(names == null ? new String[0] : names)
                .filter(name -> Stream.of(endings).anyMatch(name::endsWith))
                .sorted()
                .map(folder::resolve)
                .toList();
    }

    public boolean isFolder() {
        return Files.isDirectory(path);
    }

    /// Why Java ignores this entry, if it does.
    public Optional<String> problem() {
        if (!Files.exists(path)) {
            return Optional.of("does not exist"
                    + (path.isAbsolute() ? "" : " in " + Path.of("").toAbsolutePath()));
        }
        if (!Files.isReadable(path)) {
            return Optional.of("cannot be read by the user " + System.getProperty("user.name"));
        }
        if (isFolder()) {
            return Optional.empty();
        }
        try (ZipFile _ = new ZipFile(path.toFile())) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("is no jar, or a damaged one (" + e.getMessage() + ")");
        }
    }

    /// The packages in which it has classes. A folder is searched to any depth, so this is not for the user's.
    Set<String> packages() throws IOException {
        Set<String> packages = new HashSet<>();
        if (isFolder()) {
            try (Stream<Path> all = Files.walk(path)) {
                all.forEach(file ->
                        addPackage(path.relativize(file).toString().replace(File.separatorChar, '/'), packages));
            }
            return packages;
        }
        try (ZipFile zip = new ZipFile(path.toFile())) {
            for (Enumeration<? extends ZipEntry> all = zip.entries(); all.hasMoreElements(); ) {
                addPackage(all.nextElement().getName(), packages);
            }
        }
        return packages;
    }

    private static void addPackage(String file, Set<String> packages) {
        int slash = file.lastIndexOf('/');
        if (slash > 0 && file.endsWith(".class") && !file.startsWith("META-INF/")) {
            packages.add(file.substring(0, slash));
        }
    }

    /// Whether this folder has classes in a package.
    boolean hasPackage(String name) {
        return !files(path.resolve(name), ".class").isEmpty();
    }

    /// The existing entries that the manifest of this jar adds to the class path.
    public List<ClassPathEntry> named() throws IOException {
        if (isFolder()) {
            return List.of();
        }
        try (ZipFile zip = new ZipFile(path.toFile())) {
            ZipEntry manifest = zip.getEntry(JarFile.MANIFEST_NAME);
            if (manifest == null) {
                return List.of();
            }
            try (InputStream text = zip.getInputStream(manifest)) {
                String names = new Manifest(text).getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
                return names == null
                        ? List.of()
                        : Stream.of(names.strip().split(" +"))
                                .flatMap(name -> beside(name).stream())
                                .toList();
            }
        }
    }

    private Optional<ClassPathEntry> beside(String name) {
        try {
            URI uri = path.toUri().resolve(name);
            return name.isEmpty() || !"file".equals(uri.getScheme())
                    ? Optional.empty()
                    : Optional.of(new ClassPathEntry(Path.of(uri)))
                            .filter(it -> it.problem().isEmpty());
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // no address of a file
        }
    }

    /// Whether two jars have the same bytes.
    boolean isCopyOf(ClassPathEntry other) throws IOException {
        return !isFolder()
                && !other.isFolder()
                && Files.size(path) == Files.size(other.path)
                && Files.mismatch(path, other.path) < 0;
    }

    String name() {
        return String.valueOf(path.getFileName());
    }

    @Override
    public String toString() {
        return path.toString().isEmpty() ? "." : path.toString();
    }
}
