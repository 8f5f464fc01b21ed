package seeds;

import module java.base;
import dev.hypha.compatibility.RunInput;

/// Writes a program, and starts it with the `hypha run` of this JVM's Hypha.
final class Runs {
    private static final String JOB = """
            package shop.cli;

            public class Job {
                @dev.hypha.annotations.DistributedFunction
                static String tax() throws Exception {
                    return HELPER.Home.tax();
                }

                public static void main(String[] arguments) throws Exception {
                    try (var runtime = dev.hypha.DistributedRuntime.open()) {
                        IO.println("= " + java.util.List.of(arguments) + " " + IO.readln());
                        IO.println("= " + tax() + " here, " + runtime.spawn(JobCalls.tax()).join() + " on the worker");
                    }
                    System.exit(EXIT_CODE);
                }
            }""";
    private static final String HOME = """
            package HELPER;

            import java.nio.file.*;

            public class Home {
                public static String tax() throws Exception {
                    Path jar = Path.of(Home.class.getProtectionDomain().getCodeSource().getLocation().toURI());
                    Path file = jar.resolveSibling("tax.txt");
                    return Files.exists(file) ? Files.readString(file) : "19";
                }
            }""";
    private static final String LEAN = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    static String run(RunInput input, Path work) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(work, "run");
        Path sources = Files.createDirectory(folder.resolve("src"));
        Files.writeString(sources.resolve("Job.java"), JOB.replace("HELPER", input.helper()).replace("EXIT_CODE", "" + input.exitCode()));
        Files.writeString(sources.resolve("Home.java"), HOME.replace("HELPER", input.helper()));
        Files.createFile(Path.of(sources.toUri().resolve(input.fileName())));

        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                hypha(),
                "dev.hypha.cli.Main",
                "run",
                "--workers=1",
                (input.form() == RunInput.Form.JAR ? pack(sources) : sources).toString()));
        command.addAll(input.arguments());
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectInput(Files.writeString(folder.resolve("input"), "a line\n").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .putAll(Map.of("LC_ALL", input.locale(), "XDG_CACHE_HOME", work.resolve("run-cache").toString(), "JAVA_TOOL_OPTIONS", LEAN));
        Process process = builder.start();
        List<String> printed = process.inputReader().lines().filter(line -> line.startsWith("= ")).toList();
        return String.join("\n", printed) + "\nexit code " + process.waitFor();
    }

    /// The class path of this JVM without this program and the tests.
    private static String hypha() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(each -> !each.matches(".*(target/program\\d+|test-classes|testkit[^/]*\\.jar)"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Path pack(Path sources) throws IOException {
        String classes = sources.resolveSibling("classes").toString();
        Path jar = Files.createDirectory(sources.resolveSibling("app")).resolve("shop.jar");
        Files.writeString(jar.resolveSibling("tax.txt"), "7");
        runTool("javac", "-proc:full", "-cp", hypha(), "-d", classes, sources + "/Job.java", sources + "/Home.java");
        runTool("jar", "cfe", jar.toString(), "shop.cli.Job", "-C", classes, ".");
        return jar;
    }

    private static void runTool(String name, String... arguments) {
        if (ToolProvider.findFirst(name).orElseThrow().run(System.out, System.out, arguments) != 0) {
            throw new IllegalStateException(name + " has failed");
        }
    }
}
