package dev.hypha.transport.internal;

import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.TransportException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/// Limits the cost of peers that are not authenticated yet: how many connections of one address, and of all addresses,
/// may be in the handshake at a time. Logs refused connections, at most one line a second.
///
/// Thread safe.
final class Doorkeeper {
    private static final Logger LOG = NodeLog.of(Doorkeeper.class);
    /// The limit for all addresses together.
    static final int HANDSHAKES_MAX = 4096;
    /// The code if the other side refuses this node's certificate.
    private static final String REFUSED_BY_PEER = "HYP-SEC-013";

    private static final long LINE_EVERY_NANOS = 1_000_000_000;

    private final int perAddressMax;
    private final TrafficTotals totals;
    private final LongSupplier nanoTime;
    private final Consumer<String> log;
    private final Map<String, Integer> inside = new HashMap<>();
    private int all;
    private long lastLine;
    private long unsaid;

    Doorkeeper(int perAddressMax, TrafficTotals totals) {
        this(perAddressMax, totals, System::nanoTime, line -> LOG.warn(line));
    }

    /// Creates a doorkeeper with another clock and log.
    ///
    /// @param perAddressMax the maximum number of handshakes of one address at a time
    /// @param totals counts refused connections
    /// @param nanoTime a monotonic clock
    /// @param log receives the lines
    Doorkeeper(int perAddressMax, TrafficTotals totals, LongSupplier nanoTime, Consumer<String> log) {
        this.totals = totals;
        this.perAddressMax = perAddressMax;
        this.nanoTime = nanoTime;
        this.log = log;
        this.lastLine = nanoTime.getAsLong() - LINE_EVERY_NANOS;
    }

    /// Notes a new connection.
    ///
    /// @param address the address of the peer
    /// @return false if there are too many; otherwise [#leave] must be called once
    boolean enter(String address) {
        synchronized (this) {
            int before = inside.getOrDefault(address, 0);
            if (before < perAddressMax && all < HANDSHAKES_MAX) {
                inside.put(address, before + 1);
                all++;
                return true;
            }
        }
        turnedAway(
                address,
                "HYP-SEC-019 too many connections have not proved who they are: at most " + perAddressMax
                        + " of one address, and " + HANDSHAKES_MAX + " of all, may be in the handshake at a time");
        return false;
    }

    /// Notes that the handshake of an entered connection has ended, successfully or not.
    synchronized void leave(String address) {
        all--;
        inside.merge(address, -1, (count, less) -> count + less == 0 ? null : count + less);
    }

    /// Notes and logs a refused connection.
    ///
    /// @param address the address of the peer
    /// @param why the reason, which begins with a code
    void turnedAway(String address, String why) {
        if (why.startsWith(TransportException.Code.SELF.text())) {
            return; // all nodes may have the same list of peers, so each node also dials itself
        }
        totals.refused(why);
        String line;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            if (now - lastLine < LINE_EVERY_NANOS) {
                unsaid++;
                return;
            }
            lastLine = now;
            line = (why.startsWith(REFUSED_BY_PEER)
                            ? "was refused by the node that connected from "
                            : "refused a connection from ")
                    + address + ": " + why
                    + (unsaid == 0 ? "" : " (" + unsaid + " more were refused since the last such line)");
            unsaid = 0;
        }
        log.accept(line);
    }
}
