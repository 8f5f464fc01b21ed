package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// This end of a [WorkerMain]: it writes the worker's input, and shows its output. It has platform threads, so that a
/// program that keeps all virtual ones busy does not stop the heartbeats.
final class WorkerProcess {
    /// A setup of the program may load a large model.
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private static final Duration CONNECT_MAX = Duration.ofSeconds(5);
    private static final Duration OUTPUT_PERIOD = Duration.ofMillis(50);

    /// A process that the worker has left behind may keep its output open.
    private static final Duration LAST_OUTPUT_MAX = Duration.ofSeconds(1);

    private final Process process;
    private final WorkerOutput output;
    private final PrintWriter input;
    private final OutputBuffer printed = new OutputBuffer(System::nanoTime);
    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private final Thread reader = thread("output").unstarted(this::read);
    private final BackgroundLoop heartbeats;

    WorkerProcess(Process process, WorkerOutput output, WorkerList list) {
        this.process = process;
        this.output = output;
        input = new PrintWriter(process.getOutputStream(), true, UTF_8);
        heartbeats = whileAlive("heartbeat", WorkerMain.HEARTBEAT, () -> input.println(list.line()));
        reader.start();
        whileAlive("terminal", OUTPUT_PERIOD, this::showOutput).start();
    }

    private static Thread.Builder thread(String name) {
        return Thread.ofPlatform().daemon().name("hypha-run-" + name);
    }

    private BackgroundLoop whileAlive(String name, Duration period, Runnable round) {
        return new BackgroundLoop(thread(name), () -> {
            round.run();
            return process.isAlive() ? period : BackgroundLoop.END;
        });
    }

    /// Returns where this machine reaches the worker.
    Endpoint start(Assignment assignment) throws InterruptedException {
        input.println(assignment.line());
        heartbeats.start();
        try {
            return reach(new Endpoint.Tcp(assignment.address(), port.get(START_MAX.toSeconds(), TimeUnit.SECONDS)));
        } catch (ExecutionException e) {
            throw LaunchException.ofWorker("the worker has ended with exit code " + awaitEnd()
                    + " before it was ready; its lines above say why");
        } catch (TimeoutException e) {
            throw LaunchException.ofWorker(
                    "the worker is not ready after " + Durations.text(START_MAX) + "; look for a NodeSetup that waits");
        }
    }

    private static Endpoint reach(Endpoint.Tcp endpoint) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), (int) CONNECT_MAX.toMillis());
            return endpoint;
        } catch (IOException e) {
            throw LaunchException.ofPort("the worker runs, but this machine cannot connect to " + endpoint + " ("
                    + e.getMessage() + "); open a TCP port in the host's firewall, and name it with --port");
        }
    }

    void heartbeat() {
        heartbeats.wake();
    }

    private void read() {
        try (InputStream from = process.getInputStream();
                OutputStream to = printed.newStream(UTF_8)) {
            port.complete(Integer.parseInt(MarkedLines.next(from, WorkerMain.READY, to)));
            from.transferTo(to);
        } catch (IOException e) {
            port.completeExceptionally(e);
        }
    }

    private synchronized void showOutput() {
        output.show(printed.take());
    }

    /// Returns the exit code, after the last output is shown.
    int awaitEnd() throws InterruptedException {
        int exitCode = process.waitFor();
        reader.join(LAST_OUTPUT_MAX);
        showOutput();
        return exitCode;
    }

    /// Closes the worker's input, and waits for its end. Behind a link that hangs, it ends later by itself.
    void end(boolean hasReturned) {
        if (hasReturned) {
            input.println(WorkerMain.FINISH);
        }
        input.close();
        try {
            if (!process.waitFor(
                    WorkerMain.CLOSING_MAX.plusSeconds(1).plus(hasReturned ? WorkerMain.FINISH_MAX : Duration.ZERO))) {
                process.destroyForcibly();
            }
            var _ = awaitEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
