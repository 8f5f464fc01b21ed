package dev.hypha.core.internal.frames;

import dev.hypha.Call;
import dev.hypha.CallOptions;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.TraceContext;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import org.jspecify.annotations.Nullable;

/// The SPAWN frame of `docs/protocol.md`: function, task, options, arguments.
public final class SpawnFrame {
    static final int TIMEOUT = 1;
    static final int ATTEMPT = 1 << 1;
    static final int PRIORITY = 1 << 2;
    static final int IDEMPOTENCY_KEY = 1 << 3;
    static final int DETACHED = 1 << 4;
    static final int DEMANDS = 1 << 5;
    static final int CHECKPOINT = 1 << 6;

    // flags of the part with demands, callers and traces
    static final int REJECTING = 1;
    static final int CALLERS = 1 << 1;
    static final int TRACE = 1 << 2;
    static final int NAME = 1 << 3;
    static final int LOG_CONTEXT = 1 << 4;
    static final int UNIT = 1 << 5;
    static final int TIME_LIMIT = 1 << 6;
    static final int TREE = 1 << 7;

    /// The longest name of a call, in characters.
    public static final int NAME_LENGTH_MAX = 256;

    private SpawnFrame() {}

    /// Writes everything except the arguments.
    ///
    /// @param trace the trace context, if there is one and the callee can read it
    /// @param name the name of the call, if it has one and the callee can read it
    /// @param place its place in a tree, if it is no root of the sender's program and the callee can read it
    @SuppressWarnings("ReferenceEquality") // the default options are one object, which most calls use
    public static void begin(
            FrameWriter out,
            long id,
            Call<?> call,
            long sequence,
            int attempt,
            int priority,
            boolean detached,
            long deadlineNanos,
            Callers callers,
            @Nullable TraceContext trace,
            @Nullable String name,
            CallerContext log,
            @Nullable Checkpoint checkpoint,
            @Nullable TreePlace place) {
        CallOptions options = call.options();
        int flags = (deadlineNanos != 0 ? TIMEOUT : 0)
                | (attempt > 1 ? ATTEMPT : 0)
                | (priority != 0 ? PRIORITY : 0)
                | (detached ? DETACHED : 0)
                | (callers.isNone() && trace == null && name == null && log.isEmpty() ? 0 : DEMANDS)
                | (call.unit().isEmpty() && call.timeLimit().isEmpty() && place == null ? 0 : DEMANDS)
                | (checkpoint != null ? CHECKPOINT : 0);
        if (options != CallOptions.DEFAULT) {
            flags |= (options.idempotencyKey().isPresent() ? IDEMPOTENCY_KEY : 0)
                    | (Demands.has(options.placement()) ? DEMANDS : 0);
        }
        out.begin(FrameType.SPAWN, flags, id);
        out.writeLong(call.function().id());
        out.writeLong(sequence);
        if (flags == 0) {
            return;
        }
        if ((flags & TIMEOUT) != 0) {
            out.writeLong(Math.max(1, deadlineNanos - System.nanoTime()));
        }
        if ((flags & ATTEMPT) != 0) {
            out.writeVarInt(attempt);
        }
        if ((flags & PRIORITY) != 0) {
            out.writeByte((byte) priority);
        }
        if ((flags & IDEMPOTENCY_KEY) != 0) {
            out.writeString(options.idempotencyKey().orElse(""));
        }
        if ((flags & DEMANDS) != 0) {
            writeMore(out, call, callers, trace, name, log, place);
        }
        if (checkpoint != null) {
            checkpoint.writeCounted(out);
        }
    }

    private static void writeMore(
            FrameWriter out,
            Call<?> call,
            Callers callers,
            @Nullable TraceContext trace,
            @Nullable String name,
            CallerContext log,
            @Nullable TreePlace place) {
        Demands demands = Demands.of(call.placement());
        out.writeByte((byte) ((demands.rejecting() ? REJECTING : 0)
                | (callers.isNone() ? 0 : CALLERS)
                | (trace == null ? 0 : TRACE)
                | (name == null ? 0 : NAME)
                | (log.isEmpty() ? 0 : LOG_CONTEXT)
                | (call.unit().isEmpty() ? 0 : UNIT)
                | (call.timeLimit().isEmpty() ? 0 : TIME_LIMIT)
                | (place == null ? 0 : TREE)));
        demands.write(out);
        if (!callers.isNone()) {
            CallersTable.write(callers, out);
        }
        if (trace != null) {
            Traces.write(trace, out);
        }
        if (name != null) {
            out.writeString(name);
        }
        if (!log.isEmpty()) {
            log.write(out);
        }
        if (call.unit().isPresent()) {
            out.writeString(call.unit().get());
        }
        if (call.timeLimit().isPresent()) {
            out.writeLong(TimeLimit.saturatedNanos(call.timeLimit().get()));
        }
        if (place != null) {
            out.writeLong(place.rootCaller());
            out.writeVarInt(place.depth());
        }
    }
}
