package dev.hypha.stream;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.stream.internal.state.JobLease;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A job that several processes start, and that runs in one of them at a time. Thread safe.
///
/// When that process closes the job, another one continues within two seconds. When it is killed or cut off from the
/// store of checkpoints, that takes 15 s more.
public final class StandbyStream implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyStream.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration EXPIRY = Duration.ofSeconds(15);
    private static final long READY_LOOK_MILLIS = 100;

    private final String name;
    private final BooleanSupplier isReady;
    private final Supplier<RunningStream> start;
    private final JobLease lease;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;
    private volatile Optional<RunningStream> running = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();

    /// Whether the job has failed here. It then stays so, like one without replicas, and another process may try.
    private volatile boolean hasFailed;

    StandbyStream(String name, CheckpointStore store, BooleanSupplier isReady, Supplier<RunningStream> start) {
        this.isReady = isReady;
        this.name = name;
        this.start = start;
        this.lease = new JobLease(store, name, EXPIRY, System::nanoTime);
        this.thread =
                Thread.ofPlatform().daemon(false).name("stream-standby-" + name).start(this::run);
    }

    private void run() {
        try {
            while (!isReady.getAsBoolean()) {
                if (closing.await(READY_LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            do {
                look();
            } while (!hasFailed && !closing.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.ifPresent(RunningStream::close);
            release();
        }
    }

    private void look() throws InterruptedException {
        try {
            if (running.filter(job -> job.progress().phase() == StreamProgress.Phase.FAILED)
                    .isPresent()) {
                var _ = running.get().join();
            }
            follow(lease.hold());
            problem = Optional.empty();
        } catch (CheckpointException e) {
            if (problem.isEmpty()) {
                LOG.warn("job {}: its replicas cannot agree on the one that runs it: {}", name, e.getMessage());
            }
            problem = Optional.of(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("job {} does not run in this process any more: {}", name, e.getMessage());
            problem = Optional.of(String.valueOf(e.getMessage()));
            hasFailed = true;
        }
    }

    private void follow(boolean isHolder) {
        if (isHolder && running.isEmpty()) {
            LOG.info("job {} runs in this process", name);
            running = Optional.of(start.get());
        } else if (!isHolder && running.isPresent()) {
            LOG.warn("job {} stops here, because another process has taken it over", name);
            running.get().close();
            running = Optional.empty();
        }
    }

    private void release() {
        try {
            lease.release();
        } catch (CheckpointException e) {
            LOG.warn("job {}: another process continues only after {} s: {}", name, EXPIRY.toSeconds(), e.getMessage());
        }
    }

    /// The job, if this process runs it, or has run it until its end.
    public Optional<RunningStream> running() {
        return running;
    }

    /// Why the job has failed in this process, or why the store of its checkpoints cannot be used now.
    public Optional<String> problem() {
        return problem;
    }

    /// Stops the job as [RunningStream#close] does, and leaves it to another process.
    @Override
    public void close() {
        closing.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
