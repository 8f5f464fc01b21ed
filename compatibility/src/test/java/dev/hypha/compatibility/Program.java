package dev.hypha.compatibility;

import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.testkit.internal.SharedClasses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// A user's program, which is built with the artifacts of one version of Hypha, and runs in separate JVMs.
///
/// @param name the first part of the names of its nodes
/// @param classPath first the program, then Hypha and the libraries
record Program(String name, List<Path> classPath) {
    private static final Path SOURCES = Path.of("src", "test", "programs");
    private static final Map<List<Object>, Path> COMPILED = new HashMap<>();

    /// Compiles the sources of one version of the program, `then` or `now`, and the sources that both
    /// versions share.
    static Program build(String name, String version, List<Path> hypha) throws IOException {
        return of(name, List.of("both", version), hypha);
    }

    /// Compiles the program that has the stream of [Visits].
    static Program withStream(String name, List<Path> hypha) throws IOException {
        Program program = of(name, List.of("stream"), hypha);
        Path services = Files.createDirectories(program.classPath.getFirst().resolve("META-INF/services"));
        Files.writeString(services.resolve(StreamExtension.class.getName()), "shop.ShopStreams\n");
        return program;
    }

    /// Compiles some folders of `src/test/programs`, unless an earlier test has done that.
    private static synchronized Program of(String name, List<String> folders, List<Path> hypha) throws IOException {
        List<Object> key = List.of(folders, hypha);
        if (!COMPILED.containsKey(key)) {
            COMPILED.put(key, compile(folders, hypha));
        }
        return new Program(name, List.of(COMPILED.get(key))).on(hypha);
    }

    private static Path compile(List<String> folders, List<Path> hypha) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        Path classes = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "program");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            List<Path> sources = new ArrayList<>();
            for (String each : folders) {
                try (Stream<Path> found = Files.walk(SOURCES.resolve(each))) {
                    found.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                }
            }
            String path = ClassPath.text(hypha);
            List<String> options =
                    List.of("-d", classes.toString(), "-classpath", path, "-processorpath", path, "-nowarn");
            if (!compiler.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                throw new AssertionError("the program in " + folders + " does not compile with " + hypha.getFirst());
            }
        }
        return classes;
    }

    /// The same class files with the artifacts of another version of Hypha.
    Program on(List<Path> hypha) {
        List<Path> all = new ArrayList<>(List.of(classPath.getFirst()));
        all.addAll(hypha);
        return new Program(name, all);
    }

    /// Starts a node, and waits until it listens.
    Running node(int number, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("--name", name + "-" + number, "--cluster", "shop", "--listen", "tcp://127.0.0.1:0"));
        arguments.addAll(List.of(more));
        Running node = run("dev.hypha.cluster.NodeMain", arguments);
        node.await("listens at");
        return node;
    }

    /// Starts a node that joins the cluster of another node, and waits until they know each other. A client that
    /// connects to one of them after that knows both.
    Running nodeBeside(Running other, int number) throws IOException {
        Running node = node(number, "--peer", other.endpoint());
        other.await(name + "-" + number + " has joined", "sees " + name + "-" + number + " come"); // released nodes
        node.await(" has joined", " come");
        return node;
    }

    /// Waits for a file that a program creates as a signal.
    static void awaitFile(Path sign) {
        while (!Files.exists(sign)) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("there is no " + sign + " in time");
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    /// Starts a client.
    Running client(String... arguments) throws IOException {
        return run("shop.Main", List.of(arguments));
    }

    /// Starts any class with a `main` method.
    Running run(String main, List<String> arguments) throws IOException {
        return run(Map.of(), main, arguments);
    }

    /// Starts any class with a `main` method, with additional environment variables.
    Running run(Map<String, String> variables, String main, List<String> arguments) throws IOException {
        List<String> command = SharedClasses.java(classPath);
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                main));
        command.addAll(arguments);
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().putAll(variables);
        return new Running(process.start());
    }

    /// A process and its output.
    static final class Running implements AutoCloseable {
        private final Process process;
        private final List<String> lines = new CopyOnWriteArrayList<>();
        private final Thread reader;

        private Running(Process process) {
            this.process = process;
            this.reader = Thread.ofVirtual().start(this::read);
        }

        private void read() {
            try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
                out.lines().forEach(lines::add);
            } catch (IOException | UncheckedIOException e) {
                lines.add("(cannot be read any more: " + e.getMessage() + ")");
            }
        }

        /// Waits for a line that contains one of some texts.
        String await(String... texts) {
            while (true) {
                boolean over = !reader.isAlive();
                for (String line : lines) {
                    if (Stream.of(texts).anyMatch(line::contains)) {
                        return line;
                    }
                }
                boolean tooLate = Thread.currentThread().isInterrupted();
                if (over || tooLate) {
                    throw new AssertionError((tooLate ? "did not say '" : "ended without saying '")
                            + String.join("' or '", texts)
                            + "' in time:\n" + output());
                }
                LockSupport.parkNanos(5_000_000);
            }
        }

        /// Fails with the output of the process if it has ended.
        void assertRuns() {
            if (!process.isAlive()) {
                throw new AssertionError("has ended:\n" + output());
            }
        }

        String output() {
            return String.join("\n", lines);
        }

        /// Where a node listens, from its message, in which JSON escapes slashes.
        String endpoint() {
            return await("listens at")
                    .replaceFirst(".*listens at (\\S+).*", "$1")
                    .replace("\\/", "/");
        }

        /// Sends SIGTERM, which lets a node drain.
        void terminate() throws InterruptedException {
            process.destroy();
            process.waitFor();
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
