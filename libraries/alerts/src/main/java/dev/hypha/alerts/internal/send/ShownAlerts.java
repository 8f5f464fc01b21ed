package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What an Alertmanager was last told. It forgets all when it restarts, and ends the alerts that are not repeated. So
/// both open alerts and recent ends are repeated. For one thread.
final class ShownAlerts {
    private static final Duration REPEAT = Duration.ofMinutes(1);
    private static final Duration VALID = Duration.ofMinutes(5);

    private final Messages messages;
    private final Map<String, Shown> byId = new HashMap<>();

    /// @param ends by each set of labels that the alert has had, as each is an alert of its own there
    /// @param since when it was first told of this state
    private record Shown(
            Map<Map<String, String>, Instant> ends,
            Map<String, String> labels,
            Alert.State state,
            Instant since,
            Instant at) {}

    ShownAlerts(Messages messages) {
        this.messages = messages;
    }

    boolean needsRepeat(Alert alert, Instant now) {
        @Nullable Shown last = byId.get(alert.id());
        boolean isTime = last == null || !last.at.plus(REPEAT).isAfter(now);
        if (alert.state() == Alert.State.OPEN) {
            return isTime || (last != null && !last.labels.equals(messages.labels(alert)));
        }
        Instant ended = last != null && last.state == Alert.State.ENDED
                ? last.since
                : alert.until().orElse(alert.since());
        return isTime && ended.plus(VALID).isAfter(last == null ? now : last.at);
    }

    /// The `endsAt` to send for each set of labels.
    Map<Map<String, String>, Instant> ends(Alert alert, Instant now) {
        @Nullable Shown last = byId.get(alert.id());
        Map<Map<String, String>, Instant> ends = new LinkedHashMap<>(last == null ? Map.of() : last.ends);
        Map<String, String> labels = messages.labels(alert);
        ends.replaceAll((_, end) -> end.isAfter(now) ? now : end);
        ends.entrySet()
                .removeIf(each -> !each.getKey().equals(labels)
                        && each.getValue().plus(VALID).isBefore(now));
        ends.put(labels, alert.state() == Alert.State.OPEN ? now.plus(VALID) : ends.getOrDefault(labels, now));
        return ends;
    }

    void confirm(Alert alert, Instant now) {
        @Nullable Shown last = byId.get(alert.id());
        Instant since = last != null && last.state == alert.state() ? last.since : now;
        byId.put(alert.id(), new Shown(ends(alert, now), messages.labels(alert), alert.state(), since, now));
    }

    /// Forgets all other alerts.
    void retain(List<Alert> alerts) {
        byId.keySet().retainAll(alerts.stream().map(Alert::id).collect(Collectors.toSet()));
    }
}
