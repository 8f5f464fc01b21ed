package dev.hypha.durable.internal.store;

import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the earliest of some events with one statement, however many they are.
final class FirstEvent {
    /// The [places][Arrivals] of signals and messages, and the times of steps.
    private static final String PLACES = """
            SELECT 'SIGNAL', given.value, (SELECT COALESCE(
                    (SELECT expires FROM $waits WHERE seq = w.seq AND kind = 'signal came' AND name = w.name), 0)
                FROM $waits w WHERE seq = ? AND kind = 'signal' AND name = given.value AND w.value IS NOT NULL) AS came
                FROM {texts}
            UNION ALL SELECT 'STEP', given.value, (SELECT ended FROM $outcomes
                WHERE seq = (SELECT seq FROM $calls c WHERE c.id = ? || given.value))
                FROM {texts}
            UNION ALL SELECT 'MESSAGE', given.value, (SELECT expires FROM $waits WHERE seq = ? AND
            """ + InboxIndexes.IS_UNREAD + " AND " + InboxIndexes.TOPIC
            + " = given.value ORDER BY expires LIMIT 1) FROM {texts}";

    private FirstEvent() {}

    /// Returns empty if none has come by a time. Of events with the same time, the first in the list counts, except
    /// that signals and messages keep their order.
    static Optional<Event> among(Sql sql, long seq, List<Event> events, long until) throws SQLException {
        while (true) {
            Map<Event, Long> times = places(sql, seq, events);
            Optional<Event> sent = earliest(events.stream().filter(each -> each.kind() != Event.Kind.STEP), times);
            times.keySet().removeIf(each -> each.kind() != Event.Kind.STEP && !sent.equals(Optional.of(each)));
            if (sent.isEmpty() || replacePlaceByTime(sql, seq, sent.get(), times)) {
                return earliest(events.stream(), times).filter(it -> times.getOrDefault(it, until) <= until);
            }
        }
    }

    /// Returns false if the event is gone, as a repeated message is when it has been looked at.
    private static boolean replacePlaceByTime(Sql sql, long seq, Event sent, Map<Event, Long> times)
            throws SQLException {
        boolean isSignal = sent.kind() == Event.Kind.SIGNAL;
        Optional<String> name = isSignal ? Optional.of(sent.name()) : Inbox.oldest(sql, seq, sent.name());
        if (name.isEmpty() || (!isSignal && MessageKeys.dropIfRepeated(sql, seq, name.get()))) {
            return false;
        }
        Arrivals.timeOf(sql, seq, isSignal ? RowKind.SIGNAL_SENT : RowKind.MESSAGE_SENT, name.get())
                .ifPresent(time -> times.put(sent, time));
        return true;
    }

    private static Optional<Event> earliest(Stream<Event> events, Map<Event, Long> times) {
        return events.filter(times::containsKey).min(Comparator.comparingLong(each -> times.getOrDefault(each, 0L)));
    }

    private static Map<Event, Long> places(Sql sql, long seq, List<Event> events) throws SQLException {
        Map<Event, Long> places = new HashMap<>();
        sql.query(
                        PLACES,
                        row -> Map.entry(
                                new Event(Event.Kind.valueOf(row.getString(1)), row.getString(2)),
                                Sql.optionalLong(row, "came")),
                        seq,
                        names(events, Event.Kind.SIGNAL),
                        Names.stepPrefix(seq),
                        names(events, Event.Kind.STEP),
                        seq,
                        names(events, Event.Kind.MESSAGE))
                .forEach(each -> each.getValue().ifPresent(place -> places.put(each.getKey(), place)));
        return places;
    }

    private static String[] names(List<Event> events, Event.Kind kind) {
        return events.stream()
                .filter(each -> each.kind() == kind)
                .map(Event::name)
                .toArray(String[]::new);
    }
}
