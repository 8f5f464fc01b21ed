package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.plan.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Runs a [Worker] on the current thread, until it is interrupted.
public final class WorkerLoop {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /// A worker's connections.
    public interface Links {
        Round nextRound() throws InterruptedException;

        /// Sends each worker its mail, and returns theirs.
        List<byte[]> exchange(List<byte[]> mail) throws InterruptedException;

        void reply(Reply reply) throws InterruptedException;
    }

    /// What a worker sends to the driver.
    public sealed interface Reply {}

    /// The worker has finished a round.
    public record Finished(int worker, Report report) implements Reply {}

    /// The worker has ended.
    public record Failed(ExecutionFailure.Cause why, String message) implements Reply {}

    private WorkerLoop() {}

    /// Works, and returns after a failure has been reported.
    public static void run(Supplier<Job> job, Launch launch, int number, int workers, Links links)
            throws InterruptedException {
        ExecutorService background = Executors.newCachedThreadPool(Thread.ofPlatform()
                .daemon()
                .name(Thread.currentThread().getName() + "-io-", 0)
                .factory());
        try (Worker worker =
                Worker.open(new WorkerContext(job.get(), launch, number, workers, background, System::nanoTime))) {
            while (true) {
                worker.read(links.nextRound());
                for (int stage = 0; stage < worker.stages(); stage++) {
                    worker.receive(stage, links.exchange(worker.send(stage)));
                }
                links.reply(new Finished(number, worker.end()));
            }
        } catch (IOException | RuntimeException | Error e) {
            ExecutionFailure failure = ExecutionFailure.of("worker " + number, e);
            links.reply(new Failed(failure.why(), failure.getMessage()));
        } finally {
            background.shutdownNow();
            var _ = background.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
