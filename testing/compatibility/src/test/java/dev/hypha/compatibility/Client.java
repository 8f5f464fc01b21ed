package dev.hypha.compatibility;

import dev.hypha.testkit.internal.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A client of a [Program], and the lines that it has told. It runs in this JVM with the classes of its version of
/// Hypha, as a JVM of its own would cost many times as much as its calls.
///
/// Its class has the method `static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out)`.
final class Client implements AutoCloseable {
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final AutoCloseable runtime;
    private final Thread thread;
    private volatile String failure = "";

    /// Connects to a node, and lets a class begin its work.
    Client(ClassLoader program, String type, String endpoint, List<String> arguments) throws Exception {
        Method open = program.loadClass("shop.Connection").getMethod("open", String.class);
        Method run = program.loadClass(type).getMethod("run", open.getReturnType(), List.class, Consumer.class);
        runtime = (AutoCloseable) ReleasedState.within(program, () -> open.invoke(null, endpoint));
        thread = Thread.ofPlatform().name(type).daemon().unstarted(() -> work(run, arguments));
        thread.setContextClassLoader(program);
        thread.start();
    }

    private void work(Method run, List<String> arguments) {
        try {
            run.invoke(null, runtime, arguments, (Consumer<String>) lines::add);
        } catch (IllegalAccessException | InvocationTargetException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            failure = trace.toString();
        }
    }

    /// Waits for a line that contains a text, and returns the first such line.
    String await(String text) {
        return await("'" + text + "'", line -> line.contains(text));
    }

    /// Waits for a line in which a regular expression is found, and returns its first group.
    String awaitGroup(String expression) {
        Pattern pattern = Pattern.compile(expression);
        return pattern.matcher(await(expression, pattern.asPredicate()))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String await(String wanted, Predicate<String> fits) {
        Await.until(
                () -> "a line with " + wanted + " in:\n" + output(),
                () -> !thread.isAlive() || lines.stream().anyMatch(fits));
        return lines.stream()
                .filter(fits)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the client has ended without " + wanted + ":\n" + output()));
    }

    /// Fails with its lines if it has ended.
    void assertRuns() {
        if (!thread.isAlive()) {
            throw new AssertionError("the client has ended:\n" + output());
        }
    }

    private String output() {
        return String.join("\n", lines) + "\n" + failure;
    }

    /// Interrupts its work, and disconnects.
    @Override
    public void close() {
        thread.interrupt();
        try (AutoCloseable _ = runtime) {
            Await.until("the end of " + thread.getName(), () -> !thread.isAlive());
        } catch (Exception e) {
            throw new AssertionError("the client cannot be closed", e);
        }
    }
}
