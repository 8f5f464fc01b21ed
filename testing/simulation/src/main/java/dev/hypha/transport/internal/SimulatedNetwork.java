package dev.hypha.transport.internal;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What lies between the [SimulatedTransport]s of a seed.
@NullMarked
public final class SimulatedNetwork {
    final Map<Endpoint, SimulatedTransport> listeners = new HashMap<>();
    int connections;

    private final Map<String, Long> inboundHeldUntil = new HashMap<>();
    private final Map<String, Long> outboundHeldUntil = new HashMap<>();
    private final long delayNanosMax;
    private final int socketBytes;

    /// Makes a network.
    ///
    /// @param delayMax the longest time that bytes are on their way
    /// @param socketBytes how many may be on their way before the writer has to wait
    public SimulatedNetwork(Duration delayMax, int socketBytes) {
        this.delayNanosMax = delayMax.toNanos();
        this.socketBytes = socketBytes;
    }

    /// Lets a node read nothing for a time.
    public void holdInbound(String node, Duration time) {
        inboundHeldUntil.merge(node, System.nanoTime() + time.toNanos(), Math::max);
    }

    /// Lets nothing that a node writes arrive for a time.
    public void holdOutbound(String node, Duration time) {
        outboundHeldUntil.merge(node, System.nanoTime() + time.toNanos(), Math::max);
    }

    /// Whether a hold has not ended yet.
    public boolean holdsBytes() {
        return Stream.concat(inboundHeldUntil.values().stream(), outboundHeldUntil.values().stream())
                .anyMatch(until -> until > System.nanoTime());
    }

    long heldUntil(String from, String to) {
        return Math.max(outboundHeldUntil.getOrDefault(from, 0L), inboundHeldUntil.getOrDefault(to, 0L));
    }

    long delayNanos() {
        return Scheduler.current().random().nextLong(delayNanosMax + 1);
    }

    int socketBytes() {
        return socketBytes;
    }
}
