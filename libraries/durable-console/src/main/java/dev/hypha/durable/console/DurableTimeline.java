package dev.hypha.durable.console;

import dev.hypha.durable.DurableOperator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// [DurableOperator.Timeline] under other names, for the same reason as [DurableDetails].
///
/// @param senders who has sent each signal, by its name
record DurableTimeline(List<DurableActivity> activities, Instant now, Map<String, String> senders) {
    record DurableActivity(
            String kind,
            String name,
            String state,
            Optional<Instant> began,
            Optional<Instant> ended,
            Optional<String> id) {}

    static DurableTimeline of(DurableOperator.Timeline timeline, Map<String, String> senders) {
        return new DurableTimeline(
                timeline.activities().stream()
                        .map(it ->
                                new DurableActivity(it.kind(), it.name(), it.state(), it.began(), it.ended(), it.id()))
                        .toList(),
                timeline.now(),
                senders);
    }
}
