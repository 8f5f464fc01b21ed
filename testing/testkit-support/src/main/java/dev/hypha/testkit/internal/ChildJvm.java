package dev.hypha.testkit.internal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A process that a test has started, and what it has printed. [JvmCommand] starts one. Closing it kills it, and so
/// does the end of this JVM. Thread safe.
public final class ChildJvm implements AutoCloseable {
    private static final Set<ChildJvm> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> OPEN.forEach(ChildJvm::close)));
    }

    private final Process process;
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final Thread reader;

    private ChildJvm(Process process) {
        this.process = process;
        this.reader = Thread.ofPlatform().daemon().unstarted(this::read); // a pipe would block a carrier thread
    }

    /// Starts any command, and collects its standard output.
    public static ChildJvm start(ProcessBuilder command) throws IOException {
        ChildJvm child = new ChildJvm(command.start());
        OPEN.add(child);
        child.reader.start();
        return child;
    }

    /// Ends this JVM with the one that has started it, even if that one is killed. A child calls this.
    public static void endWithParent() {
        ProcessHandle.current().parent().ifPresent(parent -> {
            var unusedEnd = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
    }

    private void read() {
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            out.lines().forEach(lines::add);
        } catch (IOException | UncheckedIOException e) {
            lines.add("(cannot be read any more: " + e.getMessage() + ")");
        }
    }

    /// The process.
    public Process process() {
        return process;
    }

    /// The lines that it has printed so far.
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /// What it has printed so far.
    public String output() {
        return String.join("\n", lines);
    }

    /// Waits for a line that contains one of some texts, and returns the first such line.
    ///
    /// @throws AssertionError with the output, if the process ends without it
    public String await(String... texts) {
        return await(
                "'" + String.join("' or '", texts) + "'",
                line -> Stream.of(texts).anyMatch(line::contains));
    }

    /// Waits for a line in which a regular expression is found, and returns its first group.
    public String awaitGroup(String expression) {
        Pattern pattern = Pattern.compile(expression);
        return pattern.matcher(await(expression, pattern.asPredicate()))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String await(String wanted, Predicate<String> fits) {
        Supplier<String> what = () -> "a line with " + wanted + " in:\n" + output();
        Await.until(what, () -> !reader.isAlive() || lines.stream().anyMatch(fits));
        return lines.stream()
                .filter(fits)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the process has ended without " + what.get()));
    }

    /// Waits until the process says where its node listens, and returns that endpoint.
    public String endpoint() {
        return awaitGroup("listens at (\\S+)").replace("\\/", "/"); // a log in JSON escapes slashes
    }

    /// Fails with the output if the process has ended.
    public void assertRuns() {
        if (!process.isAlive()) {
            throw new AssertionError("the process has ended:\n" + output());
        }
    }

    /// Waits until the process has ended and its output is read, and returns its exit code.
    public int awaitExit() throws InterruptedException {
        int code = process.waitFor();
        reader.join();
        return code;
    }

    /// Waits until the process has ended with an exit code, and returns its output.
    public String endsWith(int code) throws InterruptedException {
        int actual = awaitExit();
        OPEN.remove(this);
        if (actual != code) {
            throw new AssertionError("the exit code is " + actual + ", not " + code + ":\n" + output());
        }
        return output();
    }

    /// Sends SIGTERM, which lets a node drain.
    public void terminate() {
        process.toHandle().destroy(); // the method of Process would close the streams
    }

    /// Sends SIGTERM, and waits until the process has ended.
    public void terminateAndWait() throws InterruptedException {
        terminate();
        int unusedCode = awaitExit();
    }

    /// Sends a signal, such as `INT`, `STOP` or `CONT`.
    public void signal(String name) throws IOException, InterruptedException {
        start(new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).redirectErrorStream(true))
                .endsWith(0);
    }

    /// Sends SIGKILL to the process alone, and waits until it has ended.
    public void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }

    /// Kills the process and those that it has started.
    @Override
    public void close() {
        List<ProcessHandle> started = process.descendants().toList();
        kill();
        started.forEach(ProcessHandle::destroyForcibly);
        OPEN.remove(this);
    }
}
