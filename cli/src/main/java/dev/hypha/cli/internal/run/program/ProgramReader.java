package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.SmallArchive;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/// Makes jars of sources and folders, and finds the libraries and the main class.
///
/// @param warnings also gets the messages of javac
/// @param environment the variables for Maven and its resolver
public record ProgramReader(RunCache cache, PrintWriter warnings, Map<String, String> environment) {
    private static final long LARGE_FOLDER_BYTES = 10_000_000;

    /// Reads what a command line names.
    ///
    /// @param files source files, or one jar or folder
    /// @param classPath the values of `--class-path`
    /// @param dependencies the values of `--deps`
    /// @throws LaunchException if the program cannot run
    public Program read(List<Path> files, List<String> classPath, List<String> dependencies, Optional<String> mainClass)
            throws IOException {
        Set<Path> libraries = new LinkedHashSet<>();
        for (String each : String.join(File.pathSeparator, classPath).split(File.pathSeparator, -1)) {
            if (!each.isEmpty()) {
                addLibraries(each, libraries);
            }
        }
        Request request = new Request(files, libraries, dependencies, mainClass);
        return MavenProject.isIn(files.getFirst()) ? readProject(request) : readFiles(request);
    }

    /// @param libraries the jars of `--class-path`
    private record Request(
            List<Path> files, Set<Path> libraries, List<String> dependencies, Optional<String> mainClass) {
        Path first() {
            return files.getFirst();
        }
    }

    /// A project whose build fails may still run as a folder of sources, such as on a machine without Maven.
    private Program readProject(Request request) throws IOException {
        Application built;
        try {
            built = new MavenProject(request.first().toRealPath(), cache, warnings, environment)
                    .build(request.mainClass());
        } catch (LaunchException failure) {
            StringWriter messages = new StringWriter();
            try {
                Program program = new ProgramReader(cache, new PrintWriter(messages), environment).readFiles(request);
                var _ = MainMethod.of(program);
                warnings.println("hypha: " + request.first() + " runs without its pom.xml: " + failure.getMessage());
                warnings.append(messages.toString()).flush();
                return program;
            } catch (LaunchException e) {
                throw failure;
            }
        }
        return assemble(request, built, resolve(request, ScriptLines.NONE));
    }

    private Program readFiles(Request request) throws IOException {
        List<Path> sources = sourcesOf(request.files());
        if (!sources.isEmpty()) {
            return readSources(request, ScriptLines.of(sources));
        }
        check(new ClassPathEntry(request.first()));
        Application code = BootApplication.unpack(request.first(), cache).orElse(new Application(request.first()));
        return assemble(request, code, resolve(request, ScriptLines.NONE));
    }

    /// `//DEPS` lines are comments to Java, so a script that compiles without their libraries runs without them.
    private Program readSources(Request request, ScriptLines script) throws IOException {
        List<Path> resolved;
        try {
            resolved = resolve(request, script);
        } catch (LaunchException failure) {
            if (!request.dependencies().isEmpty()) {
                throw failure;
            }
            Application code;
            try {
                code = compile(request, script, List.of());
            } catch (LaunchException e) {
                throw failure;
            }
            warnings.println(
                    "hypha: the program runs without the libraries of its //DEPS lines: " + failure.getMessage());
            return assemble(request, code, List.of());
        }
        return assemble(request, compile(request, script, resolved), resolved);
    }

    private List<Path> resolve(Request request, ScriptLines script) throws IOException {
        return request.dependencies().isEmpty() && script.dependencies().isEmpty()
                ? List.of()
                : new Dependencies(cache, warnings, environment)
                        .resolve(request.dependencies(), script, request.libraries());
    }

    private Application compile(Request request, ScriptLines script, List<Path> resolved) throws IOException {
        List<Path> libraries = new ArrayList<>(request.libraries());
        libraries.addAll(resolved);
        Path jar = new SourceCompiler(cache, warnings).compile(script.sources(), libraries);
        return new Application(
                Files.isDirectory(request.first())
                        ? new SourceResources(cache, warnings).addTo(jar, request.first())
                        : jar);
    }

    private Program assemble(Request request, Application application, List<Path> resolved) throws IOException {
        Set<Path> named = new LinkedHashSet<>();
        add(new ClassPathEntry(application.code()), named);
        named.addAll(request.libraries());
        Optional<String> chosen = request.mainClass().or(application::mainClass);
        String mainClass = chosen.isPresent()
                ? chosen.get()
                : findMainClass(named.iterator().next(), request.first());

        JarCopies copies = new JarCopies(cache, warnings);
        Set<Path> jars = new LinkedHashSet<>(copies.ofAll(List.copyOf(named), mainClass));
        for (Path each : application.libraries()) {
            if (!HyphaModules.replace(each)) {
                jars.add(copies.of(cache.asJar(each)));
            }
        }
        for (Path each : resolved) {
            jars.add(copies.of(each));
        }
        Program program = Program.of(List.copyOf(jars), mainClass, HyphaModules.maySeeDurable(application));
        if (SmallArchive.isInUse()) {
            WorkerJars.missingClassOf(program, cache)
                    .ifPresent(name -> warnings.println("hypha: " + SmallArchive.lacks(name)));
        }
        return program;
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

    private static void check(ClassPathEntry entry) {
        entry.problem().ifPresent(problem -> {
            throw LaunchException.ofProgram(entry + " " + problem + "; name a .java file, a jar or a folder");
        });
    }

    /// Adds an entry as a jar, and those that its manifest names.
    private void add(ClassPathEntry entry, Set<Path> jars) throws IOException {
        check(entry);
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
            List<Path> sources = MavenProject.withoutTestsAndOutput(first, filesBelow(first, ".java"));
            List<Path> classes = MavenProject.withoutTestsAndOutput(first, filesBelow(first, ".class"));
            return lastChange(sources) > lastChange(classes) ? sources : List.of();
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
            if (manifest.getValue("Main-Class") != null) {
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
