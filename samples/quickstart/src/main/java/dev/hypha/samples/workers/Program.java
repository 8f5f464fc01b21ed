package dev.hypha.samples.workers;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The program of a process.
///
/// @param main the class with the main method
/// @param classPath the class path of the process
public record Program(String main, String classPath) {
    private static final String OPTIONS = "hypha.samples.options";

    /// A program with the class path of this JVM.
    ///
    /// @param main the class with the main method
    /// @return the program
    public static Program of(Class<?> main) {
        return new Program(main.getName(), System.getProperty("java.class.path"));
    }

    /// The same program with other versions of some classes.
    ///
    /// @param classes a folder or a jar, which is searched first
    /// @return the program
    public Program with(Path classes) {
        return new Program(main, classes + File.pathSeparator + classPath);
    }

    /// The command that runs the program in a JVM of its own.
    ///
    /// @param arguments the arguments of the main method
    /// @return the command, to which more arguments can be added
    public List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(cacheOptions());
        command.addAll(sharingOptions());
        command.addAll(inheritedOptions());
        command.addAll(List.of("-cp", classPath));
        command.addAll(isolation());
        command.add(main);
        command.addAll(List.of(arguments));
        return command;
    }

    /// Lets the process treat the jars of `--class-path` and `functions` as this one does.
    private static List<String> isolation() {
        List<String> options = Stream.of("hypha.class-path.given", "hypha.class-path.after")
                .filter(name -> System.getProperty(name) != null)
                .map(name -> "-D" + name + "=" + System.getProperty(name))
                .toList();
        return options.isEmpty()
                ? options
                : Stream.concat(options.stream(), Stream.of("dev.hypha.cli.internal.classpath.ClassPathCheck"))
                        .toList();
    }

    /// The options of a system property, one in each line, which processes hand on to those that they start.
    private static List<String> inheritedOptions() {
        String options = System.getProperty(OPTIONS, "");
        return options.isEmpty()
                ? List.of()
                : Stream.concat(options.lines(), Stream.of("-D" + OPTIONS + "=" + options))
                        .toList();
    }

    /// JVMs that share a few processors gain nothing from the threads of G1, nor from an early second compiler.
    /// Options of the user may choose a collector too, and two are an error.
    private static List<String> sharingOptions() {
        return Stream.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")
                        .anyMatch(System.getenv()::containsKey)
                ? List.of()
                : List.of("-XX:+UseSerialGC", "-XX:Tier4InvocationThreshold=40000", "-XX:Tier4CompileThreshold=100000");
    }

    /// The cache of classes that `./hypha` started this JVM with, if there is one. It is for this class path only.
    private List<String> cacheOptions() {
        String cache = System.getProperty("hypha.aot.cache", "");
        return cache.isEmpty() || !classPath.equals(System.getProperty("java.class.path"))
                ? List.of()
                : List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off", "-Xlog:cds*=off", "-Dhypha.aot.cache=" + cache);
    }
}
