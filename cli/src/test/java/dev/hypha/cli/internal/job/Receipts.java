package dev.hypha.cli.internal.job;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.atomic.AtomicReference;

/// The function that the stream program `calls` calls.
public final class Receipts {
    static final String NAME = "shop.Receipts.send";

    /// The first caller of the latest call.
    static final AtomicReference<String> LAST_CALLER = new AtomicReference<>("");

    private Receipts() {}

    @DistributedFunction(name = NAME, idempotent = true)
    static void send() {
        LAST_CALLER.set(
                TaskContext.current().callerIdentities().stream().findFirst().orElse(""));
    }
}
