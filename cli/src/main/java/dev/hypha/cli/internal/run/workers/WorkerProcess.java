package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.Route;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// This end of a [WorkerMain]: it writes the worker's input, and shows its output.
abstract sealed class WorkerProcess permits PipedWorker, KeptWorker {
    /// A setup of the program may load a large model.
    private static final Duration START_MAX = Duration.ofMinutes(5);

    /// The exit code of a JVM after SIGTERM.
    private static final int TERMINATED = 143;

    private static final int KILLED = 137;

    /// Fails if the worker ends before it is ready.
    final CompletableFuture<Integer> port = new CompletableFuture<>();

    /// Sends the assignment, and then heartbeats.
    abstract void assign(Assignment assignment);

    /// Sends the changes of the list of workers now.
    abstract void heartbeat();

    /// Asks a worker of a scheduler to finish its calls, to hand over its shared values, and to end.
    void leave() {}

    /// Runs a quick action when [#awaitEnd] no longer waits for the worker.
    abstract void whenEnded(Runnable action);

    /// Returns the cause of the end, after the last output is shown.
    abstract String awaitEnd() throws InterruptedException;

    /// Closes the worker's input, and waits for its end. Behind a link that hangs, it ends later by itself.
    abstract void end(boolean hasReturned);

    static String causeOf(int exitCode) {
        return switch (exitCode) {
            case WorkerMain.DESERTED -> "the program was suspended or cut off for too long";
            case WorkerMain.FULL_HEAP -> "its heap stayed full";
            case TERMINATED -> "exit code " + exitCode + ": SIGTERM, as at an eviction, a time limit or a shutdown";
            case KILLED -> "exit code " + exitCode + ": SIGKILL, as when memory runs out";
            default -> "exit code " + exitCode;
        };
    }

    /// Returns how this machine connects to the worker, once that listens.
    abstract Route routeTo(WorkerList.Entry worker);

    /// The last lines of the command that has led to the worker.
    List<String> carrierErrors() {
        return List.of();
    }

    /// Whether the program's calls reach the worker only through its carrier.
    boolean isTunnelled() {
        return false;
    }

    /// Returns the worker's port when it is ready.
    int start(Assignment assignment) throws InterruptedException {
        assign(assignment);
        try {
            return port.get(START_MAX.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw LaunchException.ofWorker(
                    "the worker has ended before it was ready (" + awaitEnd() + "); its lines above say why");
        } catch (TimeoutException e) {
            throw LaunchException.ofWorker(
                    "the worker is not ready after " + Durations.text(START_MAX) + "; look for a NodeSetup that waits");
        }
    }
}
