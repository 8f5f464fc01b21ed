package dev.hypha.samples.workers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A worker in a separate JVM on this machine, with the class path of this one.
///
/// It ends with this JVM, however this JVM ends.
public final class WorkerProcess implements AutoCloseable {
    static final String ANY_PORT = "tcp://127.0.0.1:0";
    private static final Pattern READY = Pattern.compile("listens at (\\S+)");
    /// The log line with the address of the metrics, which comes before the worker is ready.
    private static final Pattern METRICS = Pattern.compile("serves its metrics at (\\S+)/metrics");
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final int LINES_MAX = 1_000;
    private static final int LAST_LINES = 30;
    private static final Duration END_MAX = Duration.ofSeconds(5);

    private final String name;
    private final Process process;
    private final Deque<String> said = new ArrayDeque<>();
    private volatile boolean killed;
    private volatile Optional<URI> metrics = Optional.empty();
    private final CompletableFuture<Optional<String>> endpoint = new CompletableFuture<>();
    private final CompletableFuture<Void> outputEnded = new CompletableFuture<>();

    private WorkerProcess(String name, Process process) {
        this.name = name;
        this.process = process;
    }

    /// Starts a worker that has the samples' functions on a free port, and does not wait for it.
    ///
    /// @param cluster the name of the cluster
    /// @param name the name of the node
    /// @return the worker
    /// @throws IOException if the process cannot be started
    public static WorkerProcess start(String cluster, String name) throws IOException {
        return start(Program.of(WorkerMain.class), cluster, name, ANY_PORT);
    }

    /// Starts a worker, and does not wait for it.
    ///
    /// @param program the program of the process, which takes the options of `hypha node`
    /// @param cluster the name of the cluster
    /// @param name the name of the node
    /// @param listen the address to listen at, such as the endpoint of a worker that was killed
    /// @param more options
    /// @return the worker
    /// @throws IOException if the process cannot be started
    static WorkerProcess start(Program program, String cluster, String name, String listen, String... more)
            throws IOException {
        List<String> command = program.command("--cluster", cluster, "--name", name, "--listen", listen);
        command.addAll(List.of(more));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("HYPHA_")); // those are for other nodes
        Process process = builder.start();
        WorkerProcess worker = new WorkerProcess(name, process);
        Runtime.getRuntime().addShutdownHook(new Thread(worker::kill));
        Thread.ofVirtual().name("output of " + name).start(worker::listen);
        return worker;
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher serving = METRICS.matcher(line);
                if (serving.find()) {
                    metrics = Optional.of(URI.create(serving.group(1)));
                }
                Matcher ready = READY.matcher(line);
                if (ready.find()) {
                    endpoint.complete(Optional.of(ready.group(1)));
                }
                synchronized (said) {
                    if (said.size() == LINES_MAX) {
                        said.removeFirst();
                    }
                    said.add(line);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // its end closes the stream
        }
        endpoint.complete(Optional.empty());
        outputEnded.complete(null);
    }

    /// Reports an end that nobody has asked for, so neither a drain nor [#kill].
    ///
    /// @param listener gets a message with the exit code and the last lines of the output
    public void whenFailed(Consumer<String> listener) {
        var unusedAsTheListenerReports = process.onExit().runAfterBoth(outputEnded, () -> {
            if (!killed && process.exitValue() != 0) {
                List<String> lines = said().lines().toList();
                listener.accept(name + " has ended with exit code " + process.exitValue() + ". Its last lines were:\n"
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())));
            }
        });
    }

    /// The output of the process, up to its last thousand lines.
    ///
    /// @return the lines
    public String said() {
        synchronized (said) {
            return String.join("\n", said);
        }
    }

    /// The worker's name.
    ///
    /// @return the node's name
    public String name() {
        return name;
    }

    /// Waits until the worker accepts connections.
    ///
    /// @return the endpoint, such as `tcp://127.0.0.1:40321`
    /// @throws IOException if it ended or takes too long; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public String endpoint() throws IOException, InterruptedException {
        try {
            return endpoint.get(START_MAX.toSeconds(), TimeUnit.SECONDS)
                    .orElseThrow(() -> new IOException(name + " ended before it was ready. It said:\n" + said()));
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (TimeoutException e) {
            throw new IOException(name + " is not ready after " + START_MAX.toSeconds() + " s. It said:\n" + said(), e);
        }
    }

    /// Waits until the worker is ready, and returns the address of its metrics.
    ///
    /// @return the address, such as `http://127.0.0.1:40322`
    /// @throws IOException if it ended, takes too long, or serves no metrics; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public URI metrics() throws IOException, InterruptedException {
        String unusedAsOnlyTheWaitMatters = endpoint();
        return metrics.orElseThrow(() -> new IOException(name + " serves no metrics. It said:\n" + said()));
    }

    /// Kills the worker, as a power failure would: it cannot say goodbye to other nodes.
    public void kill() {
        killed = true;
        process.destroyForcibly();
    }

    /// Suspends the worker, as a long pause of its machine would; its connections stay open.
    ///
    /// @throws IOException if this system has no such signal
    public void pause() throws IOException {
        signal("STOP");
    }

    /// Resumes the worker.
    ///
    /// @throws IOException if this system has no such signal
    public void resume() throws IOException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException {
        Process sending = new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                .inheritIO()
                .start();
        boolean sent = sending.onExit().join().exitValue() == 0;
        if (!sent && process.isAlive()) {
            throw new IOException("signal " + signal + " to process " + process.pid() + " failed");
        }
    }

    /// Asks the worker to end, as operators do, and waits until its calls have ended or moved, and the process
    /// has ended.
    ///
    /// @throws InterruptedException if interrupted while waiting
    public void drain() throws InterruptedException {
        process.destroy();
        int unusedCode = process.waitFor();
    }

    /// Kills the worker like [#kill], and waits until the process has ended and its port is free.
    ///
    /// @throws InterruptedException if interrupted while waiting
    public void killAndWait() throws InterruptedException {
        kill();
        int unusedCode = process.waitFor();
    }

    /// Whether the worker still runs.
    ///
    /// @return false once it has ended
    public boolean isAlive() {
        return process.isAlive();
    }

    /// The worker's process id.
    ///
    /// @return the id
    public long pid() {
        return process.pid();
    }

    /// Asks the worker to end, waits a little, and then kills it.
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(END_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
