package dev.hypha.stream.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies a worker's checkpointed offsets to a consumer group, where tools look for lag. Nothing reads them back, so a
/// failure is only a warning. It has its own thread and client, because a slow coordinator must not delay the survey.
final class GroupOffsets {
    private static final Logger LOG = LoggerFactory.getLogger(GroupOffsets.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    /// The offsets of a group without members expire, also while the topic is silent.
    private static final Duration RENEWAL = Duration.ofMinutes(10);

    private final Topic topic;
    private final String group;
    private final BlockingQueue<Map<Integer, Long>> offered = new LinkedBlockingQueue<>();
    private volatile boolean isStopped;

    // These belong to the thread.
    private Map<Integer, Long> wanted = Map.of();
    private Map<Integer, Long> written = Map.of();
    private long writtenAt;
    private Optional<String> trouble = Optional.empty();
    private Duration pause = PAUSE_MIN;

    GroupOffsets(Topic topic, String group) {
        this.topic = topic;
        this.group = group;
        Thread.ofPlatform().daemon().name("kafka-group-" + topic.name()).start(this::run);
    }

    /// Takes the next offset to read in each partition. Does not wait.
    void offer(Map<Integer, Long> offsets) {
        offered.clear();
        offered.add(offsets);
    }

    /// Lets the thread write the last offsets, and end. Does not wait for that.
    void stop() {
        isStopped = true;
    }

    private void run() {
        try {
            while (awaitChange()) {
                try (TopicAdmin admin = new TopicAdmin(topic)) {
                    do {
                        write(admin);
                    } while (awaitChange());
                } catch (IOException | RuntimeException e) {
                    if (isStopped) {
                        return;
                    }
                    warn(String.valueOf(e.getMessage()));
                    Thread.sleep(pause);
                    pause = Duration.ofMillis(Math.min(2 * pause.toMillis(), PAUSE_MAX.toMillis()));
                    if (isStopped) {
                        return; // the worker's successor may have written later offsets
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns false if the worker has ended, and nothing is left to write.
    private boolean awaitChange() throws InterruptedException {
        while (true) {
            boolean isLast = isStopped;
            wanted = Optional.ofNullable(offered.poll(POLL.toMillis(), TimeUnit.MILLISECONDS))
                    .orElse(wanted);
            if (!wanted.isEmpty() && (!wanted.equals(written) || System.nanoTime() - writtenAt > RENEWAL.toNanos())) {
                return true;
            } else if (isLast) {
                return false;
            }
        }
    }

    private void write(TopicAdmin admin) throws IOException, InterruptedException {
        admin.commit(group, wanted);
        written = wanted;
        writtenAt = System.nanoTime();
        trouble = Optional.empty();
        pause = PAUSE_MIN;
    }

    private void warn(String reason) {
        if (!trouble.equals(Optional.of(reason))) {
            LOG.warn("the job goes on, but the consumer group '{}' does not show its lag, because {}", group, reason);
        }
        trouble = Optional.of(reason);
    }
}
