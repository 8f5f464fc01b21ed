package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.classpath.FunctionsLoader;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/// Makes jars of sources and folders, and finds the libraries and the main class.
///
/// @param warnings also gets the messages of javac
public record ProgramReader(RunCache cache, PrintWriter warnings) {
    private static final long LARGE_FOLDER_BYTES = 10_000_000;

    /// Reads what a command line names.
    ///
    /// @param files source files, or one jar or folder
    /// @param classPath the values of `--class-path`
    /// @throws LaunchException if the program cannot run
    public Program read(List<Path> files, List<String> classPath, Optional<String> mainClass) throws IOException {
        Set<Path> libraries = new LinkedHashSet<>();
        for (String each : String.join(File.pathSeparator, classPath).split(File.pathSeparator, -1)) {
            if (!each.isEmpty()) {
                addLibraries(each, libraries);
            }
        }
        List<Path> sources = sourcesOf(files);
        Path code =
                sources.isEmpty() ? files.getFirst() : new SourceCompiler(cache, warnings).compile(sources, libraries);
        Set<Path> all = new LinkedHashSet<>();
        add(new ClassPathEntry(code), all);
        all.addAll(libraries);
        List<Path> jars = List.copyOf(all);
        return new Program(
                jars,
                mainClass.isPresent() ? mainClass.get() : findMainClass(jars.getFirst(), files.getFirst()),
                new FunctionsLoader(jars.stream().map(ClassPathEntry::new).toList(), ClassPathEntry.ofThisJvm())
                        .forRun());
    }

    private void addLibraries(String given, Set<Path> jars) throws IOException {
        List<ClassPathEntry> entries = ClassPathEntry.of(given);
        if (entries.isEmpty()) {
            throw LaunchException.ofProgram(given + " matches no jar; correct --class-path");
        }
        for (ClassPathEntry each : entries) {
            if (each.isFolder()
                    && filesBelow(each.path(), ".class").isEmpty()
                    && !filesBelow(each.path(), ".jar").isEmpty()) {
                throw LaunchException.ofProgram("Java reads no jars in the folder " + each + "; write --class-path '"
                        + each + "/*' with the quotes");
            }
            add(each, jars);
        }
    }

    /// Adds an entry as a jar, and those that its manifest names.
    private void add(ClassPathEntry entry, Set<Path> jars) throws IOException {
        entry.problem().ifPresent(problem -> {
            throw LaunchException.ofProgram(entry + " " + problem + "; name a .java file, a jar or a folder");
        });
        Path jar = cache.asJar(entry.path());
        if (entry.isFolder() && Files.size(jar) > LARGE_FOLDER_BYTES) {
            warnings.println("hypha: workers get all " + Files.size(jar) / 1_000_000 + " MB of the folder " + entry
                    + ", and again after each change; keep data out of the class path");
        }
        if (jars.add(jar)) {
            for (ClassPathEntry named : entry.named()) {
                add(named, jars);
            }
        }
    }

    /// Returns none for a program that is compiled. In a folder with both sources and classes, the newer ones count.
    private static List<Path> sourcesOf(List<Path> files) throws IOException {
        Path first = files.getFirst();
        if (Files.isDirectory(first)) {
            List<Path> sources = filesBelow(first, ".java");
            return lastChange(sources) > lastChange(filesBelow(first, ".class")) ? sources : List.of();
        }
        for (Path each : files) {
            if (!Files.exists(each)) {
                throw LaunchException.ofProgram(each + " does not exist; name a .java file, a jar or a folder");
            }
        }
        return first.toString().endsWith(".java") ? files : List.of();
    }

    private static long lastChange(List<Path> files) {
        return files.stream()
                .mapToLong(file -> file.toFile().lastModified())
                .max()
                .orElse(Long.MIN_VALUE);
    }

    private static List<Path> filesBelow(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /// Takes that of the manifest, or that of the first source file, or the only one.
    private static String findMainClass(Path jar, Path given) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            var manifest = Objects.requireNonNullElseGet(file.getManifest(), Manifest::new)
                    .getMainAttributes();
            if (manifest.getValue("Start-Class") != null) {
                throw LaunchException.ofProgram(given
                        + " is an archive of Spring Boot, whose classes workers cannot read; unpack it"
                        + " with 'java -Djarmode=tools -jar " + given + " extract', and run the jar that this makes");
            } else if (manifest.getValue("Main-Class") != null) {
                return manifest.getValue("Main-Class").strip();
            }
        }
        List<String> found = JarClasses.withMainMethod(jar);
        for (String each : found) {
            if (found.size() == 1 || given.endsWith(each.substring(each.lastIndexOf('.') + 1) + ".java")) {
                return each;
            }
        }
        throw LaunchException.ofProgram(
                found.isEmpty()
                        ? given + " has no main method; add 'public static void main(String[] arguments)'"
                        : given + " has main methods in " + String.join(", ", found) + "; choose one with --main");
    }
}
