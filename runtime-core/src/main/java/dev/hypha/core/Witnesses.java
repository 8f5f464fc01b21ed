package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.transport.Hello;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// What a node's connections to other workers prove when one connection has broken.
///
/// Either side of it may take over the detached calls that waited there, but never both. From one side, a dead process
/// and a divided network look the same. So the callee needs all other workers on its side, and the caller needs one,
/// with a connection that has lasted throughout: no division of the network gives both what they need.
final class Witnesses {
    /// Longer than a division takes to be noticed, plus [OrphanedCalls#VERDICT_MILLIS].
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Destinations destinations;
    private final Map<NodeId, Long> lostNanos = new ConcurrentHashMap<>();

    Witnesses(Destinations destinations) {
        this.destinations = destinations;
    }

    /// Records that the connection to a worker has broken.
    void lost(NodeId worker) {
        lostNanos.put(worker, System.nanoTime());
        forgetOld();
    }

    private void forgetOld() {
        long now = System.nanoTime();
        lostNanos.values().removeIf(at -> now - at > RECENT_NANOS);
    }

    /// Whether this node, as the callee, may run the calls of a caller that was declared dead.
    boolean allowAdopting(Hello caller) {
        List<Destination> others = connectedApartFrom(caller.node());
        return noneLostApartFrom(caller.node())
                && others.stream().noneMatch(Destination::isSuspect)
                && !(others.isEmpty() && caller.runsCalls()); // of two workers alone, the caller takes the calls
    }

    /// Whether this node, as the caller, may place the calls again that waited at a callee that was declared dead.
    ///
    /// @param runsCalls whether this node is a worker
    boolean allowPlacingAgain(NodeId callee, boolean runsCalls) {
        List<Destination> others = connectedApartFrom(callee);
        return others.isEmpty()
                ? runsCalls && noneLostApartFrom(callee)
                : others.stream()
                        .anyMatch(each -> !each.isSuspect()
                                && !lostNanos.containsKey(each.info().id()));
    }

    private boolean noneLostApartFrom(NodeId node) {
        return lostNanos.keySet().stream().allMatch(node::equals);
    }

    private List<Destination> connectedApartFrom(NodeId node) {
        forgetOld();
        return destinations.all().stream()
                .filter(each -> each.link != null
                        && each.info().runsCalls()
                        && !each.info().id().equals(node))
                .toList();
    }
}
