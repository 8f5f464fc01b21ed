package dev.hypha.durable.console;

import dev.hypha.durable.DurableOperator;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// [DurableOperator.Timeline] under other names, for the same reason as [DurableDetails].
record DurableTimeline(List<DurableActivity> activities, Instant now) {
    record DurableActivity(
            String kind,
            String name,
            String state,
            Optional<Instant> began,
            Optional<Instant> ended,
            Optional<String> id) {}

    static DurableTimeline of(DurableOperator.Timeline timeline) {
        return new DurableTimeline(
                timeline.activities().stream()
                        .map(it ->
                                new DurableActivity(it.kind(), it.name(), it.state(), it.began(), it.ended(), it.id()))
                        .toList(),
                timeline.now());
    }
}
