package dev.hypha.cli.internal.run.worker;

import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/// Ends the pod of a worker, which would otherwise wait for the next one. The pod's first process reads a file, and
/// exits with the code in it.
public final class PodExit {
    /// The property that names the file.
    public static final String FILE = "hypha.run.pod-exit";

    /// The exit code that ends the whole Job, with the pods that have no worker.
    public static final int RUN_IS_OVER = 75;

    /// By then the other workers have missed their heartbeats too, if the program is gone.
    private static final Duration OTHERS_END_MAX = Duration.ofSeconds(4);

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Path file;

    private PodExit(Path file) {
        this.file = file;
    }

    /// Empty outside a pod.
    static Optional<PodExit> ofThisWorker() {
        return Optional.ofNullable(System.getProperty(FILE)).map(name -> new PodExit(Path.of(name)));
    }

    void endPod() {
        write(0);
    }

    void endJob() {
        write(RUN_IS_OVER);
    }

    /// Ends the Job, unless another worker still runs: then only the way to this pod is broken. The worker's own
    /// port must be closed by now.
    void endJobIfAllAreDeserted(List<Endpoint.Tcp> others) throws InterruptedException {
        if (!others.isEmpty() && anyAnswers(others)) {
            endPod();
        } else {
            endJob();
        }
    }

    private static boolean anyAnswers(List<Endpoint.Tcp> workers) throws InterruptedException {
        Thread.sleep(OTHERS_END_MAX);
        try {
            var _ = Route.firstThatAnswers(workers, PATIENCE);
            return true;
        } catch (ExecutionException e) {
            return false;
        }
    }

    private void write(int exitCode) {
        try {
            Files.writeString(file, exitCode + "\n");
        } catch (IOException e) {
            // The run deletes the Job, or its deadline does.
        }
    }
}
