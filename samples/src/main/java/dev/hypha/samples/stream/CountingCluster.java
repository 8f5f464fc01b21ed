package dev.hypha.samples.stream;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.samples.workers.Folders;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import dev.hypha.stream.Count;
import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.stream.Window;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Three worker processes that run [ViewsByPage] on the files of a temporary folder.
final class CountingCluster implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    final ViewFiles files;
    final ClusterRuntime client;
    final SubmittedStream job;
    private final Path folder = Files.createTempDirectory("hypha-stream");
    private final Workers workers = Workers.start("stream", 3);

    CountingCluster(Delivery delivery, long seed) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
        files = new ViewFiles(folder.resolve("views"), seed);
        files.append(1200);
        client = ClusterRuntime.builder()
                .cluster("stream")
                .client()
                .peers(workers.endpoints())
                .connectTimeout(PATIENCE)
                .start();
        job = StreamCluster.submit(
                client, StreamSpec.parse("""
                name: views
                program: {name: views-by-page, disorder: 5s, silence: 1h}
                delivery: %2$s
                sources:
                  views: {type: json-lines, path: '%1$s/views'}
                sinks:
                  counts: {type: files, path: '%1$s/counts'}
                execution: {workers: 3}
                checkpoint: {every: 500ms, store: file, path: '%1$s/checkpoints'}
                """.formatted(folder.toString().replace("'", "''"), delivery.word())));
    }

    /// Waits until the job runs, and its status passes a test.
    StreamStatus await(Predicate<StreamStatus> test) throws InterruptedException {
        return await(job, test);
    }

    static StreamStatus await(SubmittedStream job, Predicate<StreamStatus> test) throws InterruptedException {
        Instant deadline = Instant.now().plus(PATIENCE);
        for (StreamStatus status = job.status(); ; status = job.status()) {
            if (status.progress().phase() == StreamProgress.Phase.RUNNING && test.test(status)) {
                return status;
            } else if (status.state().isEnd() || Instant.now().isAfter(deadline)) {
                throw new IllegalStateException(status.line() + " " + status.explanation() + " "
                        + job.log(0).lines());
            }
            Thread.sleep(50);
        }
    }

    /// Sends SIGKILL to a worker, and starts it again.
    void kill(String node) throws IOException, InterruptedException {
        WorkerProcess process = workers.processes().stream()
                .filter(each -> each.name().equals(node))
                .findAny()
                .orElseThrow();
        process.killAndWait();
        workers.replace(process);
    }

    /// Closes the windows, stops the job, and reads its files.
    Comparison finish() throws IOException, InterruptedException {
        files.closeWindows();
        finish(job, files);
        List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> published = Files.newDirectoryStream(folder.resolve("counts"), "*.jsonl")) {
            for (Path file : published) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return Comparison.of(files.expected(), lines);
    }

    /// Waits until the windows of all views have closed, and stops the job.
    static void finish(SubmittedStream job, ViewFiles files) throws InterruptedException {
        Set<Count<String, Window>> expected = files.expected();
        Instant lastEnd = expected.stream()
                .map(count -> count.window().end())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        await(
                job,
                status -> status.progress().steps().stream()
                        .flatMap(step -> step.nextDue().stream())
                        .anyMatch(lastEnd::isBefore));
        job.cancel();
        job.join();
    }

    private void end() {
        workers.processes().forEach(WorkerProcess::kill);
        workers.close();
        Folders.delete(folder);
    }

    @Override
    public void close() {
        client.kill();
        end();
    }
}
