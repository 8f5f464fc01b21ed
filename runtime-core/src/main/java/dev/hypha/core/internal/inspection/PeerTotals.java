package dev.hypha.core.internal.inspection;

import dev.hypha.spi.NodeReadings.PeerReadings;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Hello;
import dev.hypha.transport.internal.ManagedConnection;
import dev.hypha.transport.internal.ManagedConnection.Counts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.WeakHashMap;

/// Adds up the counts of connections by peer, for metrics. No sum shrinks when a connection closes, and the
/// number of sums is bounded. Thread-safe.
public final class PeerTotals {
    private static final int WORKERS_MAX = 100;
    private static final Duration KEPT = Duration.ofMinutes(10);
    private static final Counts NOTHING = new Counts(0, 0, 0, 0, false);

    private final Map<String, Total> workers = new TreeMap<>();
    private final Map<String, Total> groups = new TreeMap<>();

    /// What the sums include. Closing removes nothing, because a concurrent reading would add it again.
    private final Map<Connection, Counts> added = new WeakHashMap<>();

    private static final class Total {
        long bytesSent;
        long bytesReceived;
        long resumptions;
        long usedNanos;

        PeerReadings read(String peer, List<Counts> open) {
            return new PeerReadings(
                    peer,
                    open.stream()
                            .map(each -> Duration.ofNanos(each.roundTripNanos()))
                            .filter(Duration::isPositive)
                            .max(Comparator.naturalOrder()),
                    bytesSent,
                    bytesReceived,
                    resumptions,
                    (int) open.stream().filter(Counts::isInterrupted).count());
        }
    }

    synchronized void closed(Connection connection, long nowNanos) {
        var _ = add(connection, totalOf(connection.peer().hello()), nowNanos);
    }

    /// Returns the sums, with what the open connections have done so far.
    public synchronized List<PeerReadings> read(List<Connection> open, long nowNanos) {
        Map<Total, List<Counts>> current = new HashMap<>();
        for (Connection each : open) {
            Total total = totalOf(each.peer().hello());
            current.computeIfAbsent(total, _ -> new ArrayList<>()).add(add(each, total, nowNanos));
        }
        workers.values().removeIf(total -> nowNanos - total.usedNanos > KEPT.toNanos());
        List<PeerReadings> all = new ArrayList<>();
        for (Map<String, Total> totals : List.of(workers, groups)) {
            totals.forEach((peer, total) -> all.add(total.read(peer, current.getOrDefault(total, List.of()))));
        }
        return all;
    }

    private Total totalOf(Hello peer) {
        if (!peer.runsCalls()) { // each command has a new name
            return groups.computeIfAbsent("_clients", _ -> new Total());
        }
        String name = peer.node().name();
        return workers.size() < WORKERS_MAX || workers.containsKey(name)
                ? workers.computeIfAbsent(name, _ -> new Total())
                : groups.computeIfAbsent("_other", _ -> new Total());
    }

    private Counts add(Connection connection, Total total, long nowNanos) {
        Counts now = ManagedConnection.of(connection).counts();
        Counts before = Objects.requireNonNullElse(added.put(connection, now), NOTHING);
        total.bytesSent += now.bytesSent() - before.bytesSent();
        total.bytesReceived += now.bytesReceived() - before.bytesReceived();
        total.resumptions += now.resumptions() - before.resumptions();
        total.usedNanos = nowNanos;
        return now;
    }
}
