package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.classpath.ClassJars;
import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.SmallArchive;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// Compiles sources into a jar, with javac and the annotation processors of Hypha and of the libraries. Sources that
/// have not changed are not compiled again.
record SourceCompiler(RunCache cache, PrintWriter output) {
    Path compile(List<Path> sources, Collection<Path> libraries) throws IOException {
        List<Path> classPath = Stream.concat(
                        libraries.stream(), ClassPathEntry.ofThisJvm().stream().map(ClassPathEntry::path))
                .toList();
        String name = String.valueOf(sources.getFirst().getFileName()).replaceFirst("\\.java$", ".jar");
        List<Path> withNeighbours = NeighbourSources.addTo(sources);
        return cache.file(hashOf(withNeighbours, libraries), name, jar -> {
            // Neighbours are found by their names alone, so they must not break a program that is whole without them.
            Result result = javac(sources, classPath);
            if (!result.succeeded() && withNeighbours.size() > sources.size()) {
                result = javac(withNeighbours, classPath);
            }
            output.append(result.messages()).flush();
            if (!result.succeeded()) {
                throw LaunchException.ofProgram(
                        "the program does not compile; correct it, or name its other .java files,"
                                + " and its libraries with //DEPS or --class-path"
                                + (SmallArchive.isInUse()
                                        ? ". " + SmallArchive.lacks("most of Hypha's libraries")
                                        : ""));
            }
            ClassJars.pack(result.classes(), jar);
        });
    }

    private record Result(boolean succeeded, Path classes, String messages) {}

    /// Reading all of Hypha's own files would take longer than compiling, so these count by their size and time.
    private String hashOf(List<Path> sources, Collection<Path> libraries) throws IOException {
        StringBuilder inputs = new StringBuilder(Runtime.version().toString());
        for (Path each : sources) {
            inputs.append('\n').append(each.getFileName()).append(' ').append(Digest.of(each));
        }
        for (Path jar : libraries) {
            inputs.append('\n').append(cache.hashOf(jar));
        }
        for (ClassPathEntry own : ClassPathEntry.ofThisJvm()) {
            try (Stream<Path> files = Files.exists(own.path()) ? Files.walk(own.path()) : Stream.empty()) {
                files.map(Path::toFile)
                        .forEach(file -> inputs.append('\n').append(List.of(file, file.length(), file.lastModified())));
            }
        }
        return Digest.of(UTF_8.encode(inputs.toString()));
    }

    private Result javac(List<Path> sources, List<Path> classPath) throws IOException {
        Path classes = cache.newFolder();
        ToolProvider javac = ToolProvider.findFirst("javac")
                .orElseThrow(() -> LaunchException.ofProgram("the Java in " + System.getProperty("java.home")
                        + " has no compiler; set JAVA_HOME to a JDK, or run a jar"));
        List<String> arguments = new ArrayList<>(List.of("-g", "-parameters", "-proc:full", "-implicit:none"));
        arguments.addAll(List.of("-cp", ClassPathEntry.join(classPath)));
        arguments.addAll(
                List.of("-d", classes.toString(), "-s", cache.newFolder().toString()));
        sources.forEach(each -> arguments.add(each.toString()));
        arguments.addAll(previewOptions());
        StringWriter messages = new StringWriter();
        PrintWriter writer = new PrintWriter(messages);
        int exitCode = javac.run(writer, writer, arguments.toArray(String[]::new));
        return new Result(exitCode == 0, classes, messages.toString());
    }

    /// They are no part of the hash: asking for them is slow, and they change only what does not compile without them.
    private static List<String> previewOptions() {
        String own = System.getenv().getOrDefault("JDK_JAVAC_OPTIONS", "");
        return ManagementFactory.getRuntimeMXBean().getInputArguments().contains("--enable-preview")
                        && !own.contains("--release")
                        && !own.contains("-source")
                ? List.of(
                        "--enable-preview",
                        "--source",
                        Integer.toString(Runtime.version().feature()))
                : List.of();
    }
}
