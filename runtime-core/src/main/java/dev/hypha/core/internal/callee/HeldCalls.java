package dev.hypha.core.internal.callee;

import dev.hypha.core.internal.callee.CalleeState.Wait;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The calls of other nodes that arrive before the program of this node is ready for them. Their callers see them as
/// queued, and so move them to nodes that have room.
///
/// @param <C> the type that represents calls
public final class HeldCalls<C extends QueuedCall> {
    private final Set<C> held = new LinkedHashSet<>();
    private final int limit;
    private volatile boolean holding;

    public HeldCalls(int limit) {
        this.limit = limit;
    }

    public void begin() {
        holding = true;
    }

    public boolean isHolding() {
        return holding;
    }

    /// Holds a call, unless the node has become ready.
    ///
    /// @return RUN if the call is to be admitted as usual
    public synchronized Gate.Entry enter(C execution) {
        if (!holding) {
            return Gate.Entry.RUN;
        }
        if (held.size() >= limit) {
            return Gate.Entry.FULL;
        }
        held.add(execution);
        execution.state().waitFor(Wait.PROGRAM);
        return Gate.Entry.WAIT;
    }

    /// Removes a call.
    ///
    /// @return true if the call was still held; the caller of this method must then end it
    public synchronized boolean remove(C execution) {
        execution.state().leave(Wait.PROGRAM);
        return held.remove(execution);
    }

    /// Stops holding calls.
    ///
    /// @return the calls that were held, in the order of their arrival
    public synchronized List<C> end() {
        holding = false;
        List<C> released = List.copyOf(held);
        held.clear();
        released.forEach(each -> each.state().leave(Wait.PROGRAM));
        return released;
    }
}
