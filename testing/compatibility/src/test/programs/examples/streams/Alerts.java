package examples.streams;

import dev.hypha.annotations.DistributedFunction;

public final class Alerts {
    @DistributedFunction(idempotent = true)
    public static void send(String alert) {}
}
