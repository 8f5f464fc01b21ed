package dev.hypha.durable;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;

/// Functions that declare something. They are apart from the [Scripts], which releases run to write fixtures.
public record Demanding(Scripts scripts) {
    @DistributedFunction(name = "test.huge", memory = "900TB")
    public String huge(String name) throws Exception {
        return scripts.once(name);
    }

    @DistributedFunction(name = "test.pooled", idempotent = true, threads = Threads.POOLED)
    public String pooled(String name) throws Exception {
        return scripts.once(name);
    }
}
