package dev.hypha.bench.shapes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A process whose output goes to a file. It ends with its descendants when it is closed, or when this JVM exits.
final class Child implements AutoCloseable {
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final Duration RUN_MAX = Duration.ofMinutes(10);
    private static final Duration SHUTDOWN_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Process process;
    private final Path log;
    private final Thread atExit = new Thread(this::end);

    private interface Condition {
        boolean holds() throws IOException;
    }

    private Child(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /// Starts a command in the folder of its log.
    static Child start(ProcessBuilder command, Path log) throws IOException {
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.directory(log.resolveSibling("").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Child child = new Child(command.start(), log);
        Runtime.getRuntime().addShutdownHook(child.atExit);
        return child;
    }

    /// Runs a command, which must succeed, and returns its output.
    static String run(ProcessBuilder command, Path log) throws IOException, InterruptedException {
        try (Child child = start(command, log)) {
            if (!child.process.waitFor(RUN_MAX) || child.process.exitValue() != 0) {
                throw child.failure("has failed, or takes too long");
            }
            return child.output();
        }
    }

    void awaitOutput(String text) throws IOException, InterruptedException {
        await(() -> output().contains(text), "has not printed '" + text + "'");
    }

    void awaitEndOfItsChildren() throws IOException, InterruptedException {
        await(() -> process.children().findAny().isEmpty(), "still has child processes");
    }

    private void await(Condition condition, String otherwise) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (!condition.holds()) {
            if (process.waitFor(POLL) || System.nanoTime() - begun > RUN_MAX.toNanos()) {
                throw failure(otherwise);
            }
        }
    }

    private String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    private IOException failure(String what) throws IOException {
        return new IOException("the process of " + log.getFileName() + " " + what + ":\n" + output());
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    /// Asks first, so that the processes can delete their files.
    private void end() {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .orTimeout(SHUTDOWN_MAX.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(_ -> null)
                .join();
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
