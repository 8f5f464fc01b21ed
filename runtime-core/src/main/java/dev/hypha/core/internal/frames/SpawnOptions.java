package dev.hypha.core.internal.frames;

import dev.hypha.CallOptions;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import org.jspecify.annotations.Nullable;

/// The options of a SPAWN frame, which are between the task and the arguments. Most frames have none, and share one
/// object for each connection.
///
/// @param timeoutNanos the time that remains, 0 for no deadline
/// @param attempt the number of the attempt, from 1
/// @param priority from -128 to 127
/// @param idempotencyKey the key, empty for none
/// @param detached whether the call outlives the connection
/// @param demands what the call requires of the node that runs it
/// @param callers the identities on whose behalf it is made, including the sender
/// @param trace the caller's position in a trace, if there is one
/// @param name the name that the caller gave to the call, if there is one
/// @param callerContext what goes with it from the caller's thread
/// @param checkpoint the checkpoint of an earlier attempt, if there is one
/// @param unit the version of the unit in which the call runs; null for the class path
/// @param timeLimitNanos how long the attempt may run, 0 if the caller sets no limit
/// @param place where it stands in its tree; null for a root of the sender's program, and from an older node
public record SpawnOptions(
        long timeoutNanos,
        int attempt,
        int priority,
        String idempotencyKey,
        boolean detached,
        Demands demands,
        Callers callers,
        @Nullable TraceContext trace,
        @Nullable String name,
        CallerContext callerContext,
        @Nullable Checkpoint checkpoint,
        @Nullable String unit,
        long timeLimitNanos,
        @Nullable TreePlace place) {
    /// The options of a frame without flags.
    ///
    /// @param callers the identity at the other end of the connection
    public static SpawnOptions plain(Callers callers) {
        return new SpawnOptions(
                0, 1, 0, "", false, Demands.NONE, callers, null, null, CallerContext.NONE, null, null, 0, null);
    }

    /// Reads the options that [SpawnFrame#begin] wrote after the number of the task.
    ///
    /// @param table the chains of callers that have arrived over the connection
    public static SpawnOptions read(int flags, WireReader in, CallersTable table) {
        long timeoutNanos = (flags & SpawnFrame.TIMEOUT) != 0 ? in.readLong() : 0;
        int attempt = (flags & SpawnFrame.ATTEMPT) != 0 ? in.readVarInt() : 1;
        int priority = (flags & SpawnFrame.PRIORITY) != 0 ? in.readByte() : 0;
        String key = (flags & SpawnFrame.IDEMPOTENCY_KEY) != 0 ? in.readText() : "";
        if (timeoutNanos < 0 || attempt < 1 || key.length() > CallOptions.IDEMPOTENCY_KEY_LENGTH_MAX) {
            throw new WireException("HYP-WIRE-001 SPAWN with a timeout of " + timeoutNanos + " ns, attempt " + attempt
                    + ", a key of " + key.length() + " characters");
        }
        Demands demands = Demands.NONE;
        Callers callers = table.direct();
        @Nullable TraceContext trace = null;
        @Nullable String name = null;
        CallerContext log = CallerContext.NONE;
        @Nullable String unit = null;
        long timeLimitNanos = 0;
        @Nullable TreePlace place = null;
        if ((flags & SpawnFrame.DEMANDS) != 0) {
            int more = in.readByte();
            demands = Demands.read(more, in);
            callers = (more & SpawnFrame.CALLERS) != 0 ? table.read(in) : callers;
            trace = (more & SpawnFrame.TRACE) != 0 ? Traces.read(in) : null;
            name = (more & SpawnFrame.NAME) != 0 ? readName(in) : null;
            log = (more & SpawnFrame.LOG_CONTEXT) != 0 ? CallerContext.read(in) : log;
            unit = (more & SpawnFrame.UNIT) != 0 ? UnitFrame.readVersion(in) : null;
            timeLimitNanos = (more & SpawnFrame.TIME_LIMIT) != 0 ? readTimeLimit(in) : 0;
            place = (more & SpawnFrame.TREE) != 0 ? readPlace(in) : null;
        }
        @Nullable Checkpoint checkpoint = (flags & SpawnFrame.CHECKPOINT) != 0 ? Checkpoint.readCounted(in) : null;
        return new SpawnOptions(
                timeoutNanos,
                attempt,
                priority,
                key,
                (flags & SpawnFrame.DETACHED) != 0,
                demands,
                callers,
                trace,
                name,
                log,
                checkpoint,
                unit,
                timeLimitNanos,
                place);
    }

    /// These options for a frame that has waited on its way.
    public SpawnOptions after(long nanos) {
        return new SpawnOptions(
                Math.max(1, timeoutNanos - nanos),
                attempt,
                priority,
                idempotencyKey,
                detached,
                demands,
                callers,
                trace,
                name,
                callerContext,
                checkpoint,
                unit,
                timeLimitNanos,
                place);
    }

    /// Reads and checks a name. It must be one line, because names are shown in logs and tables, and the sender
    /// may not have checked this.
    private static String readName(WireReader in) {
        String name = in.readText();
        if (name.isEmpty()
                || name.length() > SpawnFrame.NAME_LENGTH_MAX
                || name.chars().anyMatch(Character::isISOControl)) {
            throw new WireException("HYP-WIRE-001 the name of a call is one line of 1 to " + SpawnFrame.NAME_LENGTH_MAX
                    + " characters, was one of " + name.length());
        }
        return name;
    }

    private static TreePlace readPlace(WireReader in) {
        TreePlace place = new TreePlace(in.readLong(), in.readVarInt());
        if (place.depth() < 0) {
            throw new WireException("HYP-WIRE-001 SPAWN with a depth of " + Integer.toUnsignedString(place.depth()));
        }
        return place;
    }

    private static long readTimeLimit(WireReader in) {
        long nanos = in.readLong();
        if (nanos <= 0) {
            throw new WireException("HYP-WIRE-001 SPAWN with a time limit of " + nanos + " ns");
        }
        return nanos;
    }
}
