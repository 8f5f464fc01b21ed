package dev.hypha.testkit;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.MDC;

/// Functions that reuse their threads.
final class PooledFunctions {
    private static final ThreadLocal<AtomicInteger> USES = ThreadLocal.withInitial(AtomicInteger::new);

    enum Act {
        LEAVES_TRACES,
        BLOCKS,
        IGNORES_INTERRUPTS
    }

    private PooledFunctions() {}

    /// Returns how many calls its thread has had, and marks what an earlier one has left on it.
    @DistributedFunction(threads = Threads.POOLED)
    static int uses(String probe, Act act) throws InterruptedException {
        Thread thread = Thread.currentThread();
        if (thread.isInterrupted() || thread.getContextClassLoader() == null || MDC.get("left") != null) {
            Probe.named(probe).mark("leak");
        }
        int uses = USES.get().incrementAndGet();
        switch (act) {
            case BLOCKS -> ContractFunctions.blocks(probe);
            case IGNORES_INTERRUPTS -> ContractFunctions.ignoresInterrupts(probe);
            case LEAVES_TRACES -> {
                MDC.put("left", "behind");
                thread.setContextClassLoader(null);
                thread.interrupt();
            }
        }
        return uses;
    }
}
