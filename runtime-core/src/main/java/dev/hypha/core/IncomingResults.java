package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.caller.SharedThreads;
import dev.hypha.core.internal.code.InlineValues;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.IncomingFrame.RetainedBody;

/// Decodes the results that arrive on one connection, and completes their calls. Used by the event loop, which leaves
/// a result to another thread unless [InlineValues] allows it.
final class IncomingResults {
    private final NodeHealth health;
    private final NodeId callee;
    private final SharedThreads smallOnes = new SharedThreads();

    IncomingResults(NodeHealth health, NodeId callee) {
        this.health = health;
        this.callee = callee;
    }

    static boolean readsInline(SpawnedCall<?> call, IncomingFrame frame) {
        Unit origin = call.origin();
        return frame.size() <= InlineValues.BYTES_MAX
                && InlineValues.readsResult(
                        call.call().function(),
                        call.call().unit().isEmpty() ? origin.values() : origin.results(),
                        frame.body());
    }

    void readLater(SpawnedCall<?> call, RetainedBody body, long size) {
        if (size <= InlineValues.BYTES_MAX) {
            smallOnes.add(() -> read(call, body));
        } else {
            Thread.startVirtualThread(() -> read(call, body));
        }
    }

    /// Starts the threads for the small results of one read.
    void startAll() {
        smallOnes.start();
    }

    private void read(SpawnedCall<?> call, RetainedBody body) {
        try (body) {
            read(call, body.reader());
        }
    }

    <R> void read(SpawnedCall<R> call, WireReader body) {
        FunctionDescriptor<?, R> function = call.call().function();
        R result;
        try {
            result = function.readResult(
                    call.call().unit().isEmpty() ? body : call.origin().resultReader(body.buffer()));
        } catch (RuntimeException | Error e) {
            call.fail(OutcomeFrame.unreadableResult(function, e));
            return;
        }
        health.succeeded(call, callee);
        call.succeed(result);
    }
}
