package dev.hypha.cluster;

import dev.hypha.testkit.CtrlC;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// [NodeMain] in a separate JVM, with the class path of the tests.
final class ChildNode implements AutoCloseable {
    private static final Pattern READY =
            Pattern.compile("node (\\S+) of cluster (\\S+) listens at (\\S+) with (\\d+) functions?");

    private final Process process;
    private final BufferedReader output;
    private final String endpoint;
    private final String readyLine;
    private final BlockingQueue<String> later = new LinkedBlockingQueue<>();

    ChildNode(Process process) throws IOException {
        this.process = process;
        this.output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        List<String> lines = new ArrayList<>();
        while (true) {
            String line = output.readLine();
            if (line == null) {
                throw new AssertionError("the child ended before it was ready: " + lines);
            }
            lines.add(line);
            Matcher matcher = READY.matcher(line);
            if (matcher.matches()) {
                readyLine = line;
                endpoint = matcher.group(3);
                break;
            }
        }
        Thread.startVirtualThread(this::drainOutput);
    }

    private void drainOutput() {
        try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                later.add(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until the child has printed a line that contains a text, after the ready line or the last
    /// awaited line.
    void awaitLine(String part) throws InterruptedException {
        String line;
        do {
            line = later.poll(60, TimeUnit.SECONDS);
            if (line == null) {
                throw new AssertionError("the child does not say '" + part + "'");
            }
        } while (!line.contains(part));
    }

    /// Starts a program with another class path than that of the tests.
    static ChildNode with(String classPath, Class<?> program, String... arguments) throws IOException {
        return new ChildNode(
                command(classPath, program, arguments).redirectErrorStream(true).start());
    }

    static ChildNode start(String... arguments) throws IOException {
        return new ChildNode(command(System.getProperty("java.class.path"), arguments)
                .redirectErrorStream(true)
                .start());
    }

    /// Starts a node whose JVM uses a single processor.
    static ChildNode withOneProcessor(String... arguments) throws IOException {
        ProcessBuilder command =
                command(System.getProperty("java.class.path"), arguments).redirectErrorStream(true);
        command.environment().put("JDK_JAVA_OPTIONS", "-XX:ActiveProcessorCount=1");
        return new ChildNode(command.start());
    }

    static ProcessBuilder command(String classPath, String... arguments) throws IOException {
        return command(classPath, NodeMain.class, arguments);
    }

    /// Starts a program that contains a worker.
    static ChildNode start(Class<?> program, String... arguments) throws IOException {
        return new ChildNode(command(System.getProperty("java.class.path"), program, arguments)
                .redirectErrorStream(true)
                .start());
    }

    static ProcessBuilder command(String classPath, Class<?> program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath,
                program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(CtrlC.enabledFor(command));
    }

    String endpoint() {
        return endpoint;
    }

    String readyLine() {
        return readyLine;
    }

    /// Ends the process like `kill -9`.
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /// Ends the process like Ctrl-C.
    void interrupt() throws IOException, InterruptedException {
        CtrlC.press(process);
    }

    /// Ends the process like `kill`.
    void terminate() {
        process.toHandle().destroy(); // the method of Process would close the streams
    }

    int awaitExit() throws InterruptedException {
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new AssertionError("the child does not end");
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
