package dev.hypha.testkit.internal;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The command that starts a JVM for a test.
///
/// Such a JVM ends before the optimizing compiler pays off, and shares few processors with others. So it has only the
/// quick compiler and the serial collector, and maps the classes that earlier ones have loaded ([SharedClasses]).
public final class JvmCommand {
    /// The options of every such JVM.
    public static final List<String> LEAN = leanOptions();

    private final String main;
    private final List<String> arguments;
    private final List<String> options = new ArrayList<>(LEAN);
    private final Map<String, String> variables = new HashMap<>();
    private List<Path> classPath = ownClassPath();
    private Predicate<Path> isArchived = _ -> true;

    private JvmCommand(String main, List<String> arguments) {
        this.main = main;
        this.arguments = arguments;
    }

    private static List<String> leanOptions() {
        List<String> options = new ArrayList<>(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dio.netty.jfr.enabled=false", // as the launcher does
                "-XX:MetaspaceSize=128m", // no full collections while it loads its classes
                "-XX:TieredStopAtLevel=1"));
        // The user's options may choose a collector too, and two are an error.
        if (Stream.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")
                .noneMatch(System.getenv()::containsKey)) {
            options.add("-XX:+UseSerialGC");
        }
        // In Hypha's own build, an exception that the JVM logs fails the test.
        Optional.ofNullable(System.getProperty("hypha.test.bugs"))
                .ifPresent(file -> options.add("-Dhypha.test.bugs=" + file));
        return List.copyOf(options);
    }

    /// The command that runs a class, with the class path of this JVM.
    public static JvmCommand of(Class<?> main, String... arguments) {
        return of(main.getName(), List.of(arguments));
    }

    /// The command that runs a class of that name, with the class path of this JVM.
    public static JvmCommand of(String main, List<String> arguments) {
        return new JvmCommand(main, List.copyOf(arguments));
    }

    /// The `java` of this JVM.
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /// The class path of this JVM.
    public static List<Path> ownClassPath() {
        return paths(System.getProperty("java.class.path"));
    }

    /// The option that makes this JVM record which lines have run, if the build measures that.
    public static Optional<String> coverageAgent() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-javaagent:") && option.contains("includes=dev.hypha"))
                .findFirst();
    }

    /// Sets another class path.
    public JvmCommand classPath(List<Path> entries) {
        classPath = List.copyOf(entries);
        return this;
    }

    /// Sets another class path, given as for `java -cp`.
    public JvmCommand classPath(String entries) {
        return classPath(paths(entries));
    }

    /// Archives only the classes of some entries of the class path, and moves these to its front. So class paths that
    /// are each used too rarely for an archive share one for what they have in common.
    public JvmCommand archiving(List<Path> entries) {
        isArchived = Set.copyOf(entries)::contains;
        return this;
    }

    /// Adds options of the JVM. They come last, and so replace the values of earlier ones.
    public JvmCommand options(String... more) {
        options.addAll(List.of(more));
        return this;
    }

    /// Turns the optimizing compiler on, for a program that computes for seconds.
    public JvmCommand optimized() {
        return options("-XX:TieredStopAtLevel=4");
    }

    /// Adds environment variables.
    public JvmCommand variables(Map<String, String> more) {
        variables.putAll(more);
        return this;
    }

    /// Starts the JVM, with its errors among its output.
    public ChildJvm start() throws IOException {
        return ChildJvm.start(builder().redirectErrorStream(true));
    }

    /// The command, for a test that reads the streams of the process itself.
    public ProcessBuilder builder() throws IOException {
        if (Boolean.getBoolean("hypha.test.untagged")) { // only Hypha's own build sets it
            throw new IllegalStateException("this test starts a JVM for " + main + "; give it @Tag(\"process\")");
        }
        List<String> command = new ArrayList<>(List.of(java()));
        command.addAll(SharedClasses.options(classPath, isArchived));
        coverageAgent().ifPresent(command::add);
        command.addAll(options);
        command.add(main);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(Interruptible.command(command));
        builder.environment().putAll(variables);
        return builder;
    }

    private static List<Path> paths(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
    }
}
