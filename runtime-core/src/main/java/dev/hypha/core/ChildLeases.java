package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.bridge.MissingChild;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.scheduling.ChildGate;
import dev.hypha.core.internal.scheduling.ResourceUnits;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The child processes that the queue has reserved for calls, and the units of resources that calls hold. The two are
/// decided together, because a child keeps its units. Thread-safe.
final class ChildLeases implements ChildGate<Execution> {
    private final Map<Execution, ChildSupply.Grant> grants = new HashMap<>();
    private final ResourceUnits<Execution> units;

    /// Null without the library, or if it runs functions in the node.
    private @Nullable ChildSupply supply;

    private Library library = Library.UNUSED;

    /// The service of child processes starts with the first call that needs it.
    private enum Library {
        UNUSED,
        STARTING,
        STARTED
    }

    ChildLeases(Map<String, Long> totals) {
        this.units = new ResourceUnits<>(totals);
    }

    synchronized void supplyBy(ChildSupply given) {
        supply = given;
    }

    private static ProcessClass ownerOf(Execution call) {
        return ((ProcessFunction<?, ?>) call.function()).owner();
    }

    @Override
    public synchronized boolean take(Execution call) {
        if (library == Library.UNUSED) {
            ExecutionHost host = call.host;
            Execution.startThread(() -> startLibrary(host)); // too slow for an event loop, and for the queue's lock
            library = Library.STARTING;
        }
        return library == Library.STARTED && take(call, ownerOf(call));
    }

    private void startLibrary(ExecutionHost host) {
        try {
            host.node().services().startAll(ProcessFunction.Runner.class);
        } catch (RuntimeException | LinkageError e) {
            // Each call tries again on its own thread, and fails with the cause.
        } finally {
            synchronized (this) {
                library = Library.STARTED;
            }
            host.grants().advance();
        }
    }

    private synchronized boolean take(Execution call, ProcessClass owner) {
        if (supply == null || grants.containsKey(call)) {
            return true;
        }
        Optional<ChildSupply.Grant> grant = supply.lend(new CallOrder(call, owner));
        if (grant.orElse(null) instanceof ChildSupply.Refusal refusal
                && refusal.isTemporary()
                && call.queuedBy().isStore()) {
            return false; // it has no caller at which it could wait
        }
        if (grant.isPresent()) {
            grants.put(call, grant.get());
            if (grant.get() instanceof ChildSupply.Lease lease) {
                units.assign(call, lease.units());
            }
        }
        return grant.isPresent();
    }

    @Override
    public synchronized int prepare(Execution call, int wanted) {
        return supply == null ? wanted : supply.prepare(new CallOrder(call, ownerOf(call)), wanted);
    }

    @Override
    public synchronized void release(Execution call) {
        if (grants.remove(call) instanceof ChildSupply.Lease unused) {
            unused.cancel();
        }
        units.free(call);
    }

    /// Why a call that has left the queue cannot begin, or null.
    synchronized @Nullable Failure refusalOf(Execution call) {
        if (!(grants.get(call) instanceof ChildSupply.Refusal(var why, var isTemporary))) {
            return null;
        }
        Failure.Threw failure = MissingChild.mark(Relay.ofThisNode(why, call), call.id());
        return isTemporary ? MissingChild.markTemporary(failure) : failure;
    }

    /// Hands a running call what was reserved for it, or else what is ready now. If nothing is, a child starts.
    synchronized Optional<ChildSupply.Grant> claim(Execution call, ProcessClass owner) {
        if (!take(call, owner) && supply != null) {
            var _ = supply.prepare(new CallOrder(call, owner), 1);
        }
        return Optional.ofNullable(grants.remove(call));
    }

    synchronized List<Integer> unitsOf(Execution call, String resource) {
        long amount = call.demands().resources().getOrDefault(resource, 0L);
        if (amount == 0
                || amount > ChildSupply.UNITS_MAX
                || NeedResources.isNeed(resource)
                || !call.state().holds(CalleeState.RESOURCES)) {
            return List.of();
        }
        return units.of(call, resource, (int) amount, supply == null ? Set.of() : supply.keptUnits(resource));
    }

    private final class CallOrder implements ChildSupply.Order {
        private final Execution call;
        private final ProcessClass owner;

        CallOrder(Execution call, ProcessClass owner) {
            this.call = call;
            this.owner = owner;
        }

        @Override
        public ProcessClass owner() {
            return owner;
        }

        @Override
        public Map<String, Long> resources() {
            return call.demands().resources();
        }

        @Override
        public Set<Integer> heldUnits(String resource) {
            return units.heldOutsideChildren(call, resource);
        }

        @Override
        public Supplier<RelayedCall.Code> code() {
            NodeBase node = call.host.node();
            Unit unit = call.unit;
            return () -> Relay.codeOf(unit, node); // does not keep the call with its arguments
        }

        @Override
        public void whenUnloaded(Runnable action) {
            call.unit.whenUninstalled(action);
        }
    }
}
