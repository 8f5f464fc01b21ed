package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.internal.watch.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the ended alerts that receivers have missed, in a store that does not say whether it marks them.
///
/// An ended alert without an entry for a receiver has two meanings. Up to the fourth release it was still to be
/// sent. In the fifth, the receiver was added after it. Both have the same version, so their other entries must tell.
///
/// @param alerts the ended ones first, in the order of their ends
/// @param stored as from [Deliveries#all]
public record UnmarkedDeliveries(List<Incident> alerts, Map<String, String> stored) {
    /// Where nothing tells, a new receiver should not get weeks of alerts, and one that was down should lose no news.
    private static final Duration RECENT = Duration.ofDays(1);

    /// Returns the entries that the store lacks, for [Deliveries#merge].
    public Map<String, String> owedTo(List<Receiver> receivers, Instant now) {
        if (stored.containsValue(Deliveries.OWED)) {
            return Map.of(); // only the fifth release writes this
        }
        Map<String, String> owed = new HashMap<>();
        for (Receiver receiver : receivers) {
            for (int at = 0; at < alerts.size(); at++) {
                if (hasMissed(receiver, at, now)) {
                    owed.put(Deliveries.key(receiver, alerts.get(at).id()), Deliveries.OWED);
                }
            }
        }
        return Collections.unmodifiableMap(owed);
    }

    private boolean hasMissed(Receiver receiver, int at, Instant now) {
        Incident past = alerts.get(at);
        if (!past.hasEnded()
                || !Deliveries.isWanted(receiver, past.alert())
                || entry(receiver, past).isPresent()) {
            return false;
        }
        boolean wasSetBefore = alerts.subList(0, at).stream()
                .anyMatch(each -> entry(receiver, each).isPresent());
        return wasSetBefore || (!hasAnsweredSince(receiver, at) && past.seen().isAfter(now.minus(RECENT)));
    }

    /// Whether a receiver has confirmed something after an alert's end, and so would have got that too if it was due.
    private boolean hasAnsweredSince(Receiver receiver, int at) {
        Instant end = alerts.get(at).seen();
        return alerts.subList(at + 1, alerts.size()).stream()
                .anyMatch(later -> entry(receiver, later)
                        .filter(state ->
                                state.equals(Deliveries.ENDED) || later.raised().isAfter(end))
                        .isPresent());
    }

    private Optional<String> entry(Receiver receiver, Incident alert) {
        return Optional.ofNullable(stored.get(Deliveries.key(receiver, alert.id())));
    }
}
