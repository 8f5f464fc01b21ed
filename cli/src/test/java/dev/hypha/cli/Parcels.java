package dev.hypha.cli;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinScope;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.locks.LockSupport;

/// Functions for calls with names.
public final class Parcels {
    private Parcels() {}

    /// Does not keep what it declares.
    @DistributedFunction(nonBlocking = true)
    public static int weigh() {
        LockSupport.parkNanos(120_000_000);
        return 17;
    }

    @DistributedFunction
    public static void send(String gate) throws InterruptedException {
        DistributedRuntime runtime = TaskContext.current().runtime();
        try (JoinScope<String> parcels = runtime.scope(2)) {
            parcels.spawn(ShopCalls.order(gate, "4000-1234").named("the first parcel"));
            parcels.spawn(ShopCalls.order(gate, "4000-1234").named("the second parcel"));
            parcels.next();
            parcels.next();
        }
    }
}
