package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.bridge.ChildSupply;
import java.util.Optional;
import java.util.Set;

/// Leads the requests of a node's queue to the children of their class.
record ProcessSupply(ProcessService service) implements ChildSupply {
    @Override
    public Optional<Grant> lend(Order order) {
        return service.childrenOf(order).childrenFor(order).lend(order);
    }

    @Override
    public int prepare(Order order, int wanted) {
        return service.childrenOf(order).childrenFor(order).prepare(order, wanted);
    }

    @Override
    public Set<Integer> keptUnits(String resource) {
        return service.pool.keptUnits(resource);
    }
}
