package dev.hypha.durable.internal.store;

import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the earliest of some events with one statement, however many they are.
final class FirstEvent {
    private static final String TIMES = """
            SELECT 'SIGNAL', given.value, (SELECT COALESCE(
                    (SELECT expires FROM $waits WHERE seq = w.seq AND kind = 'signal came' AND name = w.name), 0)
                FROM $waits w WHERE seq = ? AND kind = 'signal' AND name = given.value AND w.value IS NOT NULL) AS came
                FROM {texts}
            UNION ALL SELECT 'MESSAGE', given.value, (SELECT min(expires) FROM $waits
                WHERE seq = ? AND kind = 'message' AND name > given.value || ? AND name < given.value || ? AND state = 'open')
                FROM {texts}
            UNION ALL SELECT 'STEP', given.value, (SELECT ended FROM $outcomes
                WHERE seq = (SELECT seq FROM $calls c WHERE c.id = ? || given.value))
                FROM {texts}
            """;

    private FirstEvent() {}

    /// Returns empty if none has come by a time. Of events with the same time, the first in the list counts.
    static Optional<Event> among(Sql sql, long seq, List<Event> events, long until) throws SQLException {
        Optional<Event> first;
        do {
            first = earliest(sql, seq, events, until);
        } while (first.isPresent()
                && first.get().kind() == Event.Kind.MESSAGE
                && Inbox.dropOldestIfRepeated(sql, seq, first.get().name()));
        return first;
    }

    private static Optional<Event> earliest(Sql sql, long seq, List<Event> events, long until) throws SQLException {
        Map<Event, Long> times = new HashMap<>();
        sql.query(
                        TIMES,
                        row -> Map.entry(
                                new Event(Event.Kind.valueOf(row.getString(1)), row.getString(2)),
                                Sql.optionalLong(row, "came")),
                        seq,
                        names(events, Event.Kind.SIGNAL),
                        seq,
                        "\n",
                        "\r",
                        names(events, Event.Kind.MESSAGE),
                        Names.stepPrefix(seq),
                        names(events, Event.Kind.STEP))
                .forEach(each -> each.getValue().ifPresent(time -> times.put(each.getKey(), time)));
        return events.stream()
                .filter(each -> times.getOrDefault(each, Long.MAX_VALUE) <= until)
                .min(Comparator.comparingLong(each -> times.getOrDefault(each, Long.MAX_VALUE)));
    }

    private static String[] names(List<Event> events, Event.Kind kind) {
        return events.stream()
                .filter(each -> each.kind() == kind)
                .map(Event::name)
                .toArray(String[]::new);
    }
}
