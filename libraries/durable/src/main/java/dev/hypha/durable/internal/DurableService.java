package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;

/// The durable calls of one node.
public final class DurableService {
    private DurableService() {}

    public static DurableService of(DistributedRuntime runtime) {
        throw new UnsupportedOperationException();
    }

    public static DurableService start(DistributedRuntime runtime, DurableOptions options) {
        throw new UnsupportedOperationException();
    }

    public Durable durable() {
        throw new UnsupportedOperationException();
    }
}
