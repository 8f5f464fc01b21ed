package dev.hypha.stream.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A thread that works with one client, and starts again with a new client after a failure that may pass.
final class ClientThread {
    private static final Logger LOG = LoggerFactory.getLogger(ClientThread.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /// Opens a client, and uses it while [#proceed] allows it.
    interface Work {
        void run(ClientThread thread) throws IOException, InterruptedException;
    }

    private final Topic topic;
    private volatile boolean isStopped;
    private volatile String trouble = "";
    private volatile @Nullable Throwable failure;

    /// Whether the last client was refused. Only the thread uses it.
    private boolean wasRefused;

    ClientThread(Topic topic) {
        this.topic = topic;
    }

    void start(String role, Work work) {
        Thread.ofPlatform().daemon().name("kafka-" + role + "-" + topic.name()).start(() -> {
            try {
                while (!isStopped) {
                    attempt(work);
                    Thread.sleep(PAUSE);
                }
            } catch (InterruptedException | RuntimeException | Error e) {
                failure = e;
            }
        });
    }

    private void attempt(Work work) throws InterruptedException {
        long startedNanos = System.nanoTime();
        try {
            work.run(this);
        } catch (IOException | KafkaException e) {
            IOException failed = e instanceof IOException known ? known : KafkaFailures.passing(topic, e);
            if (failed instanceof RefusedClientException refused
                    && wasRefused
                    && RefusedClientException.isNew(startedNanos)) {
                throw refused.fatal();
            }
            wasRefused = failed instanceof RefusedClientException;
            String reason = String.valueOf(failed.getMessage());
            if (!isStopped && !reason.equals(trouble)) {
                LOG.warn("a source waits, because {}", reason);
            }
            trouble = reason;
        }
    }

    /// Notes that a step has succeeded, and returns whether to do another.
    boolean proceed() {
        trouble = "";
        return !isStopped;
    }

    /// Why the last step has failed.
    Optional<String> trouble() {
        return Optional.of(trouble).filter(reason -> !reason.isEmpty());
    }

    /// Throws what has ended the thread.
    void check() {
        Throwable failed = failure;
        if (failed instanceof Error error) {
            throw error;
        } else if (failed != null) {
            throw failed instanceof RuntimeException known ? known : new IllegalStateException(failed);
        }
    }

    /// Lets the thread close its client after the current step. Does not wait for that.
    void stop() {
        isStopped = true;
    }
}
