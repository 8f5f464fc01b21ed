package dev.hypha.rollout;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The watches of one [Rollouts] and its views that poll for events. Thread safe.
final class PollingWatches {
    /// A listener may wait for the thread that waits for it.
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Set<EventWatch<?>> open = ConcurrentHashMap.newKeySet();

    void add(EventWatch<?> watch) {
        open.add(watch);
    }

    void remove(EventWatch<?> watch) {
        open.remove(watch);
    }

    /// Lets the watches of a plan report what has happened so far. A program often closes them next, or deletes the
    /// events.
    void catchUp(String plan) throws InterruptedException {
        for (EventWatch<?> each : open) {
            if (each.plan().equals(plan)) {
                each.awaitPoll(PATIENCE);
            }
        }
    }
}
