package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.children.ProcessSessions;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.internal.JvmDefaults;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The command that starts the children of a class that have one shape.
final class ChildCommand {
    /// What a JVM takes beside its heap, before any native code.
    private static final long JVM_BYTES = 64 << 20;

    /// The options of the node on which the behaviour of code depends. Agents and their ports are not among them.
    private static final Pattern INHERITED = Pattern.compile(
            "-D(?!com\\.sun\\.management\\.|jdk\\.module\\.)|--add-modules=jdk\\.|--enable-preview|-Xss|-[ed]a\\b");

    private static final Pattern HEAP = Pattern.compile("^(?:-xmx|-xx:maxheapsize=)(\\d{1,18})([kmgt]?)$");

    private final List<String> options = new ArrayList<>();
    private final ProcessClass owner;
    private final ChildVariables variables;
    private final int processors;

    ChildCommand(ProcessClass owner, ChildVariables variables, ChildShape shape) {
        this.owner = owner;
        this.variables = variables;
        this.processors = shape.processors().orElse(1);
        long heapBytes = (shape.memoryBytes() - JVM_BYTES) / 5 * 3;
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(each -> INHERITED.matcher(each).lookingAt())
                .forEach(options::add);
        ModuleLayer.boot().modules().stream()
                .filter(each -> each.getName().matches("(java|jdk)\\..*"))
                .forEach(this::addAccessTo);
        options.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx" + heapBytes,
                "-XX:-ShrinkHeapInSteps", // see Wear
                JvmDefaults.zoneOption(),
                "-XX:+CrashOnOutOfMemoryError", // unlike an exit, this reports the cause and the stack
                "-XX:-CreateCoredumpOnCrash",
                "-XX:-UsePerfData",
                "-Dstdout.encoding=" + System.out.charset(),
                "-Dstderr.encoding=" + System.err.charset(),
                "-Dslf4j.provider=dev.hypha.processes.internal.child.ChildLogging",
                "-Dslf4j.internal.verbosity=WARN"));
        options.addAll(JvmDefaults.localeOptions());
        if (owner.javaOptions().stream().noneMatch(each -> each.matches("-XX:\\+Use\\w+GC"))) { // two are an error
            long heapMegabytes = Math.min(heapBytes, declaredHeapBytes().orElse(heapBytes)) >> 20;
            long youngMegabytes = Math.clamp(heapMegabytes / 8, 1, 64);
            options.addAll(List.of(
                    "-XX:+UseSerialGC",
                    "-Xmn" + youngMegabytes + "m",
                    "-Xms" + Math.min(youngMegabytes + 8, heapMegabytes) + "m"));
        }
        if (owner.limitsThreads()) {
            options.add("-XX:ActiveProcessorCount=" + processors);
        }
    }

    /// The JVM does not start if the initial heap exceeds this.
    private Optional<Long> declaredHeapBytes() {
        return owner.javaOptions().reversed().stream()
                .flatMap(each -> HEAP.matcher(each.toLowerCase(Locale.ROOT)).results())
                .map(each -> Long.parseLong(each.group(1))
                        << (each.group(2).isEmpty() ? 0 : 10 * ("kmgt".indexOf(each.group(2)) + 1)))
                .findFirst();
    }

    /// Asks the module itself, because the manifest of a jar can open it too.
    private void addAccessTo(Module module) {
        Module classPath = ChildCommand.class.getClassLoader().getUnnamedModule();
        for (String each : module.getPackages()) {
            if (module.isOpen(each, classPath) && !module.isOpen(each)) {
                options.add("--add-opens=" + module.getName() + "/" + each + "=ALL-UNNAMED");
            } else if (module.isExported(each, classPath) && !module.isExported(each)) {
                options.add("--add-exports=" + module.getName() + "/" + each + "=ALL-UNNAMED");
            }
        }
    }

    /// Starts a child in the working folder of the node, with an empty standard input.
    Process start(Path folder, Path socket, Map<String, List<Integer>> units) throws IOException {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        List<String> command = new ArrayList<>(ProcessSessions.commandPrefix());
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + writeOptions(folder, temporary),
                folder.toString(),
                socket.toString(),
                owner.name())); // for people who look at ps
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().put("TMPDIR", temporary.toString());
        variables.addTo(builder.environment(), processors, units);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    /// A file has room for any class path, and hides passwords in properties from other users.
    private Path writeOptions(Path folder, Path temporary) throws IOException {
        List<String> ofChild = List.of("-Djava.io.tmpdir=" + temporary, CrashReport.option(folder));
        String text = Stream.of(options, ofChild, owner.javaOptions(), ChildClasses.launch())
                .flatMap(List::stream)
                .map(each -> '"'
                        + each.replace("\\", "\\\\")
                                .replace("\"", "\\\"")
                                .replace("\n", "\\n")
                                .replace("\r", "\\r")
                        + '"')
                .collect(Collectors.joining("\n", "", "\n"));
        return Files.write(
                folder.resolve("options"), text.getBytes(Charset.forName(System.getProperty("native.encoding"))));
    }
}
