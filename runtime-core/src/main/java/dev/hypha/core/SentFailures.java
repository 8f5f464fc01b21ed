package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.frames.ThrownFields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The failed detached calls whose outcomes a callee has just sent. Nothing acknowledges an outcome, and a caller that
/// leaves or dies at that moment never reads it, so the callee logs these failures too if the connection ends soon.
final class SentFailures {
    /// A connection can be silent this long before it ends.
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(20);

    /// A call that was handed back longer ago has most likely been placed again.
    private static final long RETURNED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int KEPT_MAX = 1_000;

    private record Sent(RemoteExecution call, Failure why, long atNanos) {}

    private final Deque<Sent> sent = new ArrayDeque<>();
    private final LongSupplier clock;

    /// @param clock nanoseconds in which outcomes could travel
    SentFailures(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized void add(RemoteExecution call, Failure why) {
        forgetOld();
        sent.addLast(new Sent(call, ThrownFields.without(why), clock.getAsLong()));
    }

    /// Logs the recent failures, because the connection has ended.
    synchronized void warn() {
        forgetOld();
        for (Sent each : sent) {
            if (each.why().mayHaveRun()) {
                each.call().warnIfDetached(each.why());
            } else if (clock.getAsLong() - each.atNanos() < RETURNED_NANOS) {
                each.call()
                        .warnIfDetached(new Failure.NotStarted(
                                "it was handed back just before the connection ended, and its caller may have placed it again ("
                                        + each.why().code() + ")"));
            }
        }
        sent.clear();
    }

    private void forgetOld() {
        long now = clock.getAsLong();
        while (!sent.isEmpty()
                && (sent.size() > KEPT_MAX || now - sent.getFirst().atNanos() > KEPT_NANOS)) {
            sent.removeFirst();
        }
    }
}
