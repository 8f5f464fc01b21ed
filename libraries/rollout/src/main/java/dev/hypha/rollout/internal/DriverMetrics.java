package dev.hypha.rollout.internal;

import dev.hypha.rollout.RolloutEvent;
import dev.hypha.spi.ServiceMetrics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// What the driver of a node counts. Neither tenants nor plans are labels. Thread safe.
public final class DriverMetrics {
    private final Map<RolloutEvent.Kind, Long> counts = new ConcurrentHashMap<>();
    private volatile Optional<Heartbeat> heartbeat = Optional.empty();

    public void register(ServiceMetrics metrics) {
        metrics.provide(
                "hypha.rollout.tasks.active",
                () -> heartbeat.map(Heartbeat::active).orElse(0L));
        metrics.provide(
                "hypha.rollout.heartbeat.lag",
                () -> heartbeat.map(beat -> beat.lag().toSeconds()).orElse(0L));
        Map.of(
                        "tasks.completed",
                        RolloutEvent.Kind.TASK_COMPLETED,
                        "tasks.failed",
                        RolloutEvent.Kind.TASK_FAILED,
                        "rollbacks.completed",
                        RolloutEvent.Kind.TASK_ROLLED_BACK,
                        "rollbacks.failed",
                        RolloutEvent.Kind.TASK_ROLLBACK_FAILED)
                .forEach((name, kind) -> metrics.provide("hypha.rollout." + name, () -> counts.getOrDefault(kind, 0L)));
    }

    /// Sets the heartbeat of the current session, or none.
    void setHeartbeat(Optional<Heartbeat> current) {
        heartbeat = current;
    }

    void count(RolloutEvent event) {
        counts.merge(event.kind(), 1L, Long::sum);
    }
}
