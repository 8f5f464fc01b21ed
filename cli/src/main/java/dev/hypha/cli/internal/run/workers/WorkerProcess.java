package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// This end of a [WorkerMain]: it writes the worker's input, and shows its output. It has platform threads, so that a
/// program that keeps all virtual ones busy does not stop the heartbeats.
abstract sealed class WorkerProcess permits PipedWorker, KeptWorker {
    /// A setup of the program may load a large model.
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private static final Duration CONNECT_MAX = Duration.ofSeconds(5);

    /// Fails if the worker ends before it is ready.
    final CompletableFuture<Integer> port = new CompletableFuture<>();

    /// Sends the assignment, and then heartbeats.
    abstract void assign(Assignment assignment);

    /// Sends the list of workers now.
    abstract void heartbeat();

    /// Returns the cause of the end, after the last output is shown.
    abstract String awaitEnd() throws InterruptedException;

    /// Closes the worker's input, and waits for its end. Behind a link that hangs, it ends later by itself.
    abstract void end(boolean hasReturned);

    static String causeOf(int exitCode) {
        return exitCode == WorkerMain.DESERTED
                ? "the program was suspended or cut off for too long"
                : "exit code " + exitCode;
    }

    static Thread.Builder thread(String name) {
        return Thread.ofPlatform().daemon().name("hypha-run-" + name);
    }

    /// Returns where this machine reaches the worker.
    Endpoint start(Assignment assignment) throws InterruptedException {
        assign(assignment);
        try {
            return reach(new Endpoint.Tcp(assignment.address(), port.get(START_MAX.toSeconds(), TimeUnit.SECONDS)));
        } catch (ExecutionException e) {
            throw LaunchException.ofWorker(
                    "the worker has ended before it was ready (" + awaitEnd() + "); its lines above say why");
        } catch (TimeoutException e) {
            throw LaunchException.ofWorker(
                    "the worker is not ready after " + Durations.text(START_MAX) + "; look for a NodeSetup that waits");
        }
    }

    private static Endpoint reach(Endpoint.Tcp endpoint) {
        try {
            dial(endpoint);
            return endpoint;
        } catch (IOException e) {
            throw LaunchException.ofPort("the worker runs, but this machine cannot connect to " + endpoint + " ("
                    + e.getMessage() + "); open a TCP port in the host's firewall, and name it with --port");
        }
    }

    static void dial(Endpoint.Tcp endpoint) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), (int) CONNECT_MAX.toMillis());
        }
    }
}
