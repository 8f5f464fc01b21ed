package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.Alert;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Which state of each alert each receiver has confirmed. Thread-safe.
public final class Deliveries {
    static final String ENDED = "ended";
    /// The receiver was set while the alert was open, but has confirmed nothing.
    static final String OWED = "owed";

    private final Map<String, String> confirmed = new ConcurrentHashMap<>();

    /// The state of an alert whose change is sent again.
    static String version(Alert alert) {
        return alert.state() == Alert.State.ENDED
                ? ENDED
                : "open-" + alert.severity().name().toLowerCase(Locale.ROOT);
    }

    private static String key(Receiver receiver, Alert alert) {
        return key(receiver, alert.id());
    }

    static String key(Receiver receiver, String alert) {
        return alert + "/" + receiver.name();
    }

    /// Whether a receiver has yet to hear of an alert's state. Whoever has heard of its beginning hears of its end.
    boolean isDue(Receiver receiver, Alert alert) {
        String known = confirmed.get(key(receiver, alert));
        if (alert.state() == Alert.State.ENDED && !OWED.equals(known)) {
            return known != null && !known.equals(ENDED);
        }
        return isWanted(receiver, alert) && !version(alert).equals(known) && !ENDED.equals(known);
    }

    /// Notes an open alert, so that the receiver hears of it even if it answers only after the end. A receiver that is
    /// added later does not.
    public void owe(Receiver receiver, Alert alert) {
        if (alert.state() == Alert.State.OPEN && isWanted(receiver, alert)) {
            confirmed.putIfAbsent(key(receiver, alert), OWED);
        }
    }

    boolean knowsEnd(Receiver receiver, Alert alert) {
        return ENDED.equals(confirmed.get(key(receiver, alert)));
    }

    static boolean isWanted(Receiver receiver, Alert alert) {
        return alert.silencedBy().isEmpty() && alert.severity().compareTo(receiver.least()) <= 0;
    }

    void confirm(Receiver receiver, Alert alert) {
        confirmed.put(key(receiver, alert), version(alert));
    }

    /// All confirmations, to be stored or shared.
    public Map<String, String> all() {
        return Map.copyOf(confirmed);
    }

    /// Adds the confirmations of an earlier run or of another console. Of two, that of the later state stays.
    public void merge(Map<String, String> others) {
        others.forEach(
                (key, version) -> confirmed.merge(key, version, (own, other) -> rank(other) > rank(own) ? other : own));
    }

    private static int rank(String version) {
        return List.of(OWED, "open-unusual", "open-slow", "open-failing", ENDED).indexOf(version);
    }

    /// Forgets all alerts but some.
    public void retain(Set<String> ids) {
        confirmed.keySet().removeIf(key -> !ids.contains(key.substring(0, key.indexOf('/'))));
    }
}
