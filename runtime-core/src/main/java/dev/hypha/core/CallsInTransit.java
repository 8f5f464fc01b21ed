package dev.hypha.core;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Tracks the moments in which spawned calls have left a broken connection and not yet reached their next place. A
/// drain that looked then would find no call anywhere, and the node would leave without sending them. Thread safe.
final class CallsInTransit {
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();

    void begin() {
        begun.incrementAndGet();
    }

    void end() {
        ended.incrementAndGet();
    }

    /// Whether a condition holds, and no calls were in transit while it was checked.
    boolean noneWhile(BooleanSupplier condition) {
        long before = ended.get();
        return condition.getAsBoolean() && begun.get() == before;
    }
}
