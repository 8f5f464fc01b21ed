package dev.hypha.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The calls of other nodes that arrive before the program of this node is ready for them. Their callers see them as
/// queued, and so move them to nodes that have room.
final class HeldCalls {
    private final Set<RemoteExecution> held = new LinkedHashSet<>();
    private final int limit;
    private volatile boolean holding;

    HeldCalls(int limit) {
        this.limit = limit;
    }

    void begin() {
        holding = true;
    }

    boolean isHolding() {
        return holding;
    }

    /// Holds a call, unless the node has become ready.
    ///
    /// @return RUN if the call is to be admitted as usual
    synchronized Gate.Entry enter(RemoteExecution execution) {
        if (!holding) {
            return Gate.Entry.RUN;
        }
        if (held.size() >= limit) {
            return Gate.Entry.FULL;
        }
        held.add(execution);
        execution.setBits(Lifecycle.HELD);
        return Gate.Entry.WAIT;
    }

    /// Removes a call.
    ///
    /// @return true if the call was still held; the caller of this method must then end it
    synchronized boolean remove(Execution execution) {
        execution.clearBits(Lifecycle.HELD);
        return held.remove(execution);
    }

    /// Stops holding calls.
    ///
    /// @return the calls that were held, in the order of their arrival
    synchronized List<RemoteExecution> end() {
        holding = false;
        List<RemoteExecution> released = List.copyOf(held);
        held.clear();
        released.forEach(each -> each.clearBits(Lifecycle.HELD));
        return released;
    }
}
