package dev.hypha.core.internal.frames;

import dev.hypha.Failure;
import dev.hypha.Failure.TimedOut.Phase;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The OUTCOME frame of `docs/protocol.md`: the flags contain the kind of the outcome, the body contains its fields.
public final class OutcomeFrame {
    public static final int SUCCESS = 0;
    private static final int THREW = 1;
    private static final int TIMED_OUT = 2;
    private static final int NOT_STARTED = 3;
    private static final int LOST = 4;
    private static final int UNPLACEABLE = 5;
    private static final int DENIED = 6;
    private static final int REJECTED = 7;
    private static final int CANCELLED = 8;
    private static final int INCOMPATIBLE = 9;
    private static final int MOVED = 10;
    private static final int FENCED = 11;
    private static final int POISONED = 12;
    private static final int EVICTED = 13;
    private static final int TIME_LIMIT = 14;

    /// The phases by their numbers on the wire.
    private static final List<Phase> PHASES = List.of(Phase.PLACING, Phase.QUEUED, Phase.RUNNING);

    private static final int TEXT_LENGTH_MAX = 64 * 1024;
    private static final int THROWABLES_MAX = 256;
    private static final int CANCELLED_STARTED = 1;
    private static final int CANCELLED_ABANDONED = 2;

    private OutcomeFrame() {}

    @SuppressWarnings("unchecked") // the result was made by this function
    public static void writeResult(FunctionDescriptor<?, ?> function, @Nullable Object result, WireWriter out) {
        ((FunctionDescriptor<?, Object>) function).writeResult(result, out);
    }

    public static Failure unencodable(FunctionDescriptor<?, ?> function, Throwable e) {
        return new Failure.Incompatible(
                "HYP-WIRE-005", "the result of " + function.name() + " cannot be sent: " + reason(e), true);
    }

    /// The failure for arguments that are malformed, or have other types than the function expects. The latter
    /// does not cause a [WireException].
    public static Failure unreadable(FunctionDescriptor<?, ?> function, Throwable e) {
        return new Failure.Incompatible(
                "HYP-WIRE-006", "the arguments of " + function.name() + " cannot be read: " + reason(e), false);
    }

    /// The failure for a result that is malformed, or has another type than the function declares.
    public static Failure unreadableResult(FunctionDescriptor<?, ?> function, Throwable e) {
        return new Failure.Incompatible(
                "HYP-WIRE-007", "the result of " + function.name() + " cannot be read: " + reason(e), true);
    }

    /// The failure for data that a caller could not send.
    public static Failure unencodable(String what, Throwable e) {
        return new Failure.Incompatible("HYP-WIRE-004", what + " cannot be sent: " + reason(e), false);
    }

    private static String reason(Throwable e) {
        if (e instanceof WireException) {
            return String.valueOf(e.getMessage());
        }
        return ThrowableData.of(e).headline()
                + (e instanceof OutOfMemoryError
                        ? "; give the process more memory, or send the data through a channel"
                        : "");
    }

    /// Refuses a call that has no execution.
    ///
    /// @param callId the call
    /// @param failure the reason
    /// @param fitsLater whether the call is rejected only until other large calls have ended
    public record Refusal(long callId, Failure failure, boolean fitsLater) implements OutgoingFrame {
        public Refusal(long callId, Failure failure) {
            this(callId, failure, false);
        }

        @Override
        public void writeTo(FrameWriter out) {
            writeFailure(callId, failure, false, out);
            if (fitsLater) {
                out.writeBoolean(true);
            }
        }

        @Override
        public void dropped(CloseReason reason) {
            // the end of the connection ends the call
        }
    }

    /// Writes an OUTCOME without a result.
    ///
    /// @param withKinds whether the caller can read [ThrownKinds]
    public static void writeFailure(long callId, Failure failure, boolean withKinds, FrameWriter out) {
        switch (failure) {
            case Failure.Threw(var thrown, var node) -> {
                out.begin(FrameType.OUTCOME, THREW, callId);
                out.writeString(node.name());
                writeThrowable(thrown, out, new Budget());
                if (withKinds) {
                    ThrownKinds.write(thrown, out);
                }
            }
            case Failure.TimedOut late
            when late.exceededTimeLimit() -> {
                out.begin(FrameType.OUTCOME, TIME_LIMIT, callId);
                out.writeLong(late.timeout().toNanos());
                writeStack(late.stack(), out);
            }
            case Failure.TimedOut(var phase, var timeout) -> {
                out.begin(FrameType.OUTCOME, TIMED_OUT, callId);
                out.writeByte(numberOf(phase));
                out.writeLong(timeout.toNanos());
            }
            case Failure.NotStarted(var reason) -> {
                out.begin(FrameType.OUTCOME, NOT_STARTED, callId);
                out.writeString(cut(reason));
            }
            case Failure.Lost(var node) -> {
                out.begin(FrameType.OUTCOME, LOST, callId);
                out.writeString(node.name());
            }
            case Failure.Unplaceable _ -> {
                out.begin(FrameType.OUTCOME, UNPLACEABLE, callId);
            }
            case Failure.Denied(var node, var reason) -> {
                out.begin(FrameType.OUTCOME, DENIED, callId);
                out.writeString(node.name());
                out.writeString(cut(reason));
            }
            case Failure.Rejected(var node, var retryAfter) -> {
                out.begin(FrameType.OUTCOME, REJECTED, callId);
                out.writeString(node.name());
                out.writeLong(retryAfter.toNanos());
            }
            case Failure.Cancelled(var started, var abandoned) -> {
                out.begin(FrameType.OUTCOME, CANCELLED, callId);
                out.writeByte((byte) ((started ? CANCELLED_STARTED : 0) | (abandoned ? CANCELLED_ABANDONED : 0)));
            }
            case Failure.Evicted(var node, var reason) -> {
                out.begin(FrameType.OUTCOME, EVICTED, callId);
                out.writeString(node.name());
                out.writeString(cut(reason));
            }
            case Failure.Incompatible(var code, var message, var mayHaveRun) -> {
                out.begin(FrameType.OUTCOME, INCOMPATIBLE, callId);
                out.writeString(code);
                out.writeString(cut(message));
                out.writeBoolean(mayHaveRun);
            }
            case Failure.Moved(var node) -> {
                out.begin(FrameType.OUTCOME, MOVED, callId);
                out.writeString(node.name());
            }
            case Failure.Fenced(var node, var reason) -> {
                out.begin(FrameType.OUTCOME, FENCED, callId);
                out.writeString(node.name());
                out.writeString(cut(reason));
            }
            case Failure.Poisoned(var nodes) -> {
                out.begin(FrameType.OUTCOME, POISONED, callId);
                out.writeVarInt(nodes.size());
                nodes.forEach(node -> out.writeString(node.name()));
            }
        }
    }

    public static Failure readFailure(int flags, WireReader in) {
        return switch (flags) {
            case THREW -> {
                NodeId node = node(in);
                yield new Failure.Threw(
                        ThrownFields.read(ThrownKinds.read(readThrowable(in, new Budget()), in), in), node);
            }
            case TIMED_OUT -> new Failure.TimedOut(phase(in.readByte()), Duration.ofNanos(in.readLong()));
            case TIME_LIMIT -> Failure.TimedOut.atTimeLimit(Duration.ofNanos(in.readLong()), readStack(in));
            case NOT_STARTED -> new Failure.NotStarted(in.readText());
            case LOST -> new Failure.Lost(node(in));
            case UNPLACEABLE -> new Failure.Unplaceable(List.of());
            case DENIED -> new Failure.Denied(node(in), in.readText());
            case REJECTED -> new Failure.Rejected(node(in), Duration.ofNanos(in.readLong()));
            case CANCELLED -> {
                byte bits = in.readByte();
                yield new Failure.Cancelled((bits & CANCELLED_STARTED) != 0, (bits & CANCELLED_ABANDONED) != 0);
            }
            case EVICTED -> new Failure.Evicted(node(in), in.readText());
            case INCOMPATIBLE -> new Failure.Incompatible(in.readText(), in.readText(), in.readBoolean());
            case MOVED -> new Failure.Moved(node(in));
            case FENCED -> new Failure.Fenced(node(in), in.readText());
            case POISONED -> new Failure.Poisoned(nodes(in));
            default -> throw new WireException("HYP-WIRE-001 unknown kind of OUTCOME: " + flags);
        };
    }

    private static List<NodeId> nodes(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > in.remaining()) {
            throw new WireException("HYP-WIRE-001 " + Integer.toUnsignedString(count) + " nodes that were lost");
        }
        List<NodeId> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(node(in));
        }
        return nodes;
    }

    private static NodeId node(WireReader in) {
        String name = in.readText();
        try {
            return new NodeId(name);
        } catch (IllegalArgumentException e) {
            throw new WireException("HYP-WIRE-001 " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("EnumOrdinal") // the wire contains the position; new phases are only added at the end
    private static byte numberOf(Phase phase) {
        return (byte) PHASES.indexOf(phase);
    }

    private static Phase phase(byte number) {
        if (number < 0 || number >= PHASES.size()) {
            throw new WireException("HYP-WIRE-001 unknown phase " + number);
        }
        return PHASES.get(number);
    }

    // ---- throwables

    /// The number of throwables that one frame may still contain. It prevents a small frame from expanding into a
    /// large tree.
    private static final class Budget {
        private int left = THROWABLES_MAX - 1;

        /// Takes up to `wanted` throwables, as many as are still allowed.
        int take(int wanted) {
            int taken = Math.min(wanted, left);
            left -= taken;
            return taken;
        }

        void takeAll(int wanted) {
            if (take(wanted) < wanted) {
                throw new WireException("HYP-WIRE-003 more than " + THROWABLES_MAX + " throwables in one OUTCOME");
            }
        }
    }

    private static void writeThrowable(ThrowableData data, WireWriter out, Budget budget) {
        out.writeString(data.type());
        out.writeString(cut(data.message()));
        writeStack(data.frames(), out);
        boolean cause = data.cause().isPresent() && budget.take(1) == 1;
        out.writeBoolean(cause);
        if (cause) {
            writeThrowable(data.cause().get(), out, budget);
        }
        int suppressed = budget.take(data.suppressed().size());
        out.writeVarInt(suppressed);
        for (ThrowableData each : data.suppressed().subList(0, suppressed)) {
            writeThrowable(each, out, budget);
        }
    }

    private static ThrowableData readThrowable(WireReader in, Budget budget) {
        String type = in.readText();
        String message = in.readText();
        List<StackTraceElement> frames = readStack(in);
        Optional<ThrowableData> cause = Optional.empty();
        if (in.readBoolean()) {
            budget.takeAll(1);
            cause = Optional.of(readThrowable(in, budget));
        }
        int suppressedCount = in.readVarInt();
        if (suppressedCount < 0 || suppressedCount > in.remaining()) {
            throw new WireException(
                    "HYP-WIRE-001 " + Integer.toUnsignedString(suppressedCount) + " suppressed throwables");
        }
        budget.takeAll(suppressedCount);
        List<ThrowableData> suppressed = new ArrayList<>();
        for (int i = 0; i < suppressedCount; i++) {
            suppressed.add(readThrowable(in, budget));
        }
        return new ThrowableData(type, message, frames, cause, suppressed);
    }

    public static void writeStack(List<StackTraceElement> frames, WireWriter out) {
        out.writeVarInt(frames.size());
        for (StackTraceElement frame : frames) {
            out.writeString(frame.getClassName());
            out.writeString(frame.getMethodName());
            out.writeString(frame.getFileName());
            out.writeInt(frame.getLineNumber());
        }
    }

    public static List<StackTraceElement> readStack(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > in.remaining()) {
            throw new WireException("HYP-WIRE-001 a stack of " + Integer.toUnsignedString(count) + " frames");
        }
        List<StackTraceElement> frames = new ArrayList<>(Math.min(count, ThrowableData.FRAMES_MAX));
        for (int i = 0; i < count; i++) {
            frames.add(new StackTraceElement(in.readText(), in.readText(), in.readString(), in.readInt()));
        }
        return frames;
    }

    private static String cut(String text) {
        return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "... (cut)";
    }

    /// The failure of calls that a node does not start because it drains. Its message is a part of the protocol.
    public static Failure draining(NodeId node) {
        return new Failure.NotStarted("node " + node + " is draining");
    }

    /// Whether a failure that was read says that its sender drains. The frame of the released nodes has no field
    /// for that, so only the message tells.
    public static boolean saysDraining(Failure read, NodeId sender) {
        return read instanceof Failure.NotStarted && read.equals(draining(sender));
    }
}
