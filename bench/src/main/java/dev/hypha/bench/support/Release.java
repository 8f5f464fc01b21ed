package dev.hypha.bench.support;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets the benchmarks of calls and batches run on the jars of a release. Such a system is named `hypha@COMMIT`.
public final class Release {
    private static final List<String> MODULES = List.of(
            "annotations",
            "checkpoint",
            "codec",
            "discovery",
            "membership",
            "netty-shaded",
            "placement",
            "processor",
            "runtime-api",
            "runtime-cluster",
            "runtime-core",
            "security",
            "transport",
            "yaml");

    /// The release's own processor must generate their calls.
    private static final List<String> FUNCTIONS = List.of("support/BenchFunctions.java", "batches/Hashing.java");

    private Release() {}

    /// The name of a system without its release.
    public static String withoutRelease(String system) {
        return system.replaceFirst("@.*", "");
    }

    /// Returns the options with which a JVM runs the release of a system; none for today's code.
    ///
    /// @param folder gets the classes
    public static List<String> jvmOptions(String system, Path folder) throws IOException {
        if (!system.contains("@")) {
            return List.of();
        }
        Path classes = Files.createTempDirectory(folder, "classes");
        copyBenchmarks(classes);
        String classPath = Stream.concat(
                        Stream.concat(Stream.of(classes), jars(system.replaceFirst(".*@", ""))), libraries())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of(
                "-processor",
                "dev.hypha.processor.DistributedFunctionProcessor",
                "-cp",
                classPath,
                "-d",
                classes.toString()));
        FUNCTIONS.forEach(each -> arguments.add(
                checkout().resolve("bench/src/main/java/dev/hypha/bench", each).toString()));
        Path log = classes.resolve("javac.log");
        arguments.addFirst(
                Path.of(System.getProperty("java.home"), "bin", "javac").toString());
        if (new ProcessBuilder(arguments)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .onExit()
                        .join()
                        .exitValue()
                != 0) {
            throw new IOException("the functions do not compile for " + system + ": " + Files.readString(log));
        }
        return List.of("-cp", classPath);
    }

    private static Path checkout() {
        return Path.of(Objects.requireNonNull(System.getProperty("hypha.bench.checkout"), "run it by ./hypha bench"));
    }

    /// Without the list of today's catalogues, which a release cannot load.
    private static void copyBenchmarks(Path to) throws IOException {
        Path from = checkout().resolve("bench/target/classes");
        try (Stream<Path> all = Files.walk(from.resolve("dev"))) {
            for (Path each : all.filter(file -> !file.toString().matches(".*(Calls|Catalogue)(\\$.*)?\\.class"))
                    .toList()) {
                Files.copy(each, to.resolve(from.relativize(each)));
            }
        }
    }

    private static Stream<Path> jars(String commit) throws IOException {
        Path releases = checkout().resolve("testing/compatibility/released");
        try (Stream<Path> all = Files.list(releases)) {
            List<String> commits =
                    all.map(each -> each.getFileName().toString()).sorted().toList();
            if (!commits.contains(commit)) {
                throw new IllegalArgumentException("there is no release '" + commit + "'; choose one of " + commits);
            }
        }
        return MODULES.stream().map(each -> releases.resolve(commit, each + ".jar"));
    }

    private static Stream<Path> libraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(each -> !each.toAbsolutePath().startsWith(checkout()));
    }
}
