package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.Progress;
import dev.hypha.Taint;
import dev.hypha.ThrowableData;
import dev.hypha.Toleration;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.UnitOffer;
import dev.hypha.core.internal.frames.AvoidedFrame;
import dev.hypha.core.internal.frames.CallKinds;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.FunctionsFrame;
import dev.hypha.core.internal.frames.NestedFrame;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ProgramsFrame;
import dev.hypha.core.internal.frames.ProgressFrame;
import dev.hypha.core.internal.frames.RangeFrame;
import dev.hypha.core.internal.frames.RoomFrame;
import dev.hypha.core.internal.frames.SpawnFrame;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.core.internal.frames.UnsentFrame;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One example of each frame that calls use. The bytes are in files with the same names.
@SuppressWarnings("ImmutableEnumChecker") // the frames and values are not changed
enum GoldenCallFrame {
    SPAWN(spawn(TestFunctionsCalls.add(2, 3), 1, false, 0), spawned(0, 1, 0, "", false, Demands.NONE, one(), null)),
    SPAWN_WITH_OPTIONS(
            // a deadline that has passed is sent as one nanosecond
            spawn(TestFunctionsCalls.add(2, 3).priority(-7).idempotencyKey("order-42"), 300, true, System.nanoTime()),
            spawned(1, 300, -7, "order-42", true, Demands.NONE, one(), null)),
    SPAWN_WITH_DEMANDS(
            spawn(TestFunctionsCalls.add(2, 3).on(demanding()), 1, false, 0),
            spawned(0, 1, 0, "", false, Demands.of(demanding()), one(), null)),
    SPAWN_WITH_CALLERS(nested(TestFunctionsCalls.add(2, 3)), spawned(0, 1, 0, "", false, Demands.NONE, three(), null)),
    SPAWN_WITH_DEMANDS_AND_CALLERS(
            nested(TestFunctionsCalls.add(2, 3).on(demanding())),
            spawned(0, 1, 0, "", false, Demands.of(demanding()), three(), null)),
    SPAWN_WITH_CHECKPOINT(
            spawn(TestFunctionsCalls.add(2, 3), 2, false, 0, checkpoint()),
            spawned(0, 2, 0, "", false, Demands.NONE, one(), checkpoint())),
    SPAWN_WITH_DEMANDS_AND_CHECKPOINT(
            spawn(TestFunctionsCalls.add(2, 3).on(demanding()), 2, false, 0, checkpoint()),
            spawned(0, 2, 0, "", false, Demands.of(demanding()), one(), checkpoint())),
    SPAWN_WITH_TRACE(
            traced(TestFunctionsCalls.add(2, 3), Callers.NONE),
            traceOf(spawned(0, 1, 0, "", false, Demands.NONE, one(), null))),
    SPAWN_WITH_CALLERS_AND_TRACE(
            traced(TestFunctionsCalls.add(2, 3), two()),
            traceOf(spawned(0, 1, 0, "", false, Demands.NONE, three(), null))),
    SPAWN_WITH_NAME(
            named(TestFunctionsCalls.add(2, 3), Callers.NONE, null, null),
            with(spawned(0, 1, 0, "", false, Demands.NONE, one(), null), null, "orders-17.csv")),
    SPAWN_WITH_ALL_THERE_IS(
            named(TestFunctionsCalls.add(2, 3).on(demanding()), two(), trace(), checkpoint()),
            with(
                    spawned(0, 1, 0, "", false, Demands.of(demanding()), three(), checkpoint()),
                    trace(),
                    "orders-17.csv")),
    SPAWN_WITH_LOG_CONTEXT(
            data(out -> {
                Call<Integer> call = TestFunctionsCalls.add(2, 3);
                SpawnFrame.begin(
                        out, 9, call, 26, 1, 0, false, 0, Callers.NONE, null, null, callerContext(), null, null);
                writeArguments(call, out);
            }),
            new Spawned(
                    idOfAdd(),
                    26,
                    new SpawnOptions(
                            0,
                            1,
                            0,
                            "",
                            false,
                            Demands.NONE,
                            one(),
                            null,
                            null,
                            callerContext(),
                            null,
                            null,
                            0,
                            null))),
    SPAWN_WITH_PROPAGATED(
            data(out -> {
                Call<Integer> call = TestFunctionsCalls.add(2, 3);
                SpawnFrame.begin(out, 9, call, 26, 1, 0, false, 0, Callers.NONE, null, null, propagated(), null, null);
                writeArguments(call, out);
            }),
            new Spawned(
                    idOfAdd(),
                    26,
                    new SpawnOptions(
                            0, 1, 0, "", false, Demands.NONE, one(), null, null, propagated(), null, null, 0, null))),
    SPAWN_IN_UNIT(
            spawn(TestFunctionsCalls.add(2, 3).in("shop:2"), 1, false, 0),
            new Spawned(
                    idOfAdd(),
                    26,
                    new SpawnOptions(
                            0,
                            1,
                            0,
                            "",
                            false,
                            Demands.NONE,
                            one(),
                            null,
                            null,
                            CallerContext.NONE,
                            null,
                            "shop:2",
                            0,
                            null))),
    SPAWN_WITH_TIME_LIMIT(
            spawn(TestFunctionsCalls.add(2, 3).timeLimit(Duration.ofSeconds(2)), 1, false, 0),
            new Spawned(
                    idOfAdd(),
                    26,
                    new SpawnOptions(
                            0,
                            1,
                            0,
                            "",
                            false,
                            Demands.NONE,
                            one(),
                            null,
                            null,
                            CallerContext.NONE,
                            null,
                            null,
                            2_000_000_000,
                            null))),
    SPAWN_IN_TREE(
            data(out -> {
                Call<Integer> call = TestFunctionsCalls.add(2, 3);
                SpawnFrame.begin(
                        out, 9, call, 26, 1, 0, false, 0, Callers.NONE, null, null, CallerContext.NONE, null, place());
                writeArguments(call, out);
            }),
            new Spawned(
                    idOfAdd(),
                    26,
                    new SpawnOptions(
                            0,
                            1,
                            0,
                            "",
                            false,
                            Demands.NONE,
                            one(),
                            null,
                            null,
                            CallerContext.NONE,
                            null,
                            null,
                            0,
                            place()))),
    UNIT_OFFERED(new UnitFrame.Offered(new UnitOffer("shop:2", 3, "no room", Set.of(7L, 1L)))),
    UNIT_WITHDRAWN(new UnitFrame.Withdrawn("shop:1")),
    UNIT_COMPLETE(new UnitFrame.Complete()),
    CHECKPOINT(checkpointFrame(), checkpoint()),
    AVOIDED(avoided(), avoided()),
    UNSENT(new UnsentFrame(Map.of(7L, 300L)), new UnsentFrame(Map.of(7L, 300L))),
    GOAWAY_CUTS_OFF(new ControlFrame(FrameType.GOAWAY, ControlFlags.GOAWAY_CUTS_OFF, 0), null),
    QUEUED(new ControlFrame(FrameType.QUEUED, 0, 9), null),
    QUEUED_FOR_PROCESSOR(new ControlFrame(FrameType.QUEUED, ControlFlags.QUEUED_FOR_PROCESSOR, 9), null),
    QUEUED_AGAIN(new ControlFrame(FrameType.QUEUED, ControlFlags.QUEUED_AGAIN, 9), null),
    ROOM_PROCESSOR(new ControlFrame(FrameType.ROOM, ControlFlags.ROOM_PROCESSOR, 0), null),
    ROOM_STUCK(new ControlFrame(FrameType.ROOM, ControlFlags.ROOM_STUCK, 0), null),
    ROOM_RECOVERED(new ControlFrame(FrameType.ROOM, ControlFlags.ROOM_RECOVERED, 0), null),
    STARTED(new ControlFrame(FrameType.STARTED, 0, 9), null),
    STARTED_AWAITING(new ControlFrame(FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, 9), null),
    PROCEED(new ControlFrame(FrameType.PROCEED, 0, 9), null),
    PROCEED_RANGE(new RangeFrame(new ControlFrame(FrameType.PROCEED, 0, 9), 300), 300),
    CANCEL(new ControlFrame(FrameType.CANCEL, 0, 9), null),
    CANCEL_EXPIRED(new ControlFrame(FrameType.CANCEL, ControlFlags.CANCEL_EXPIRED, 9), null),
    PROGRAMS(new ProgramsFrame(9, Map.of("sox", 7L, "/opt/ocr", -1L)), Map.of("sox", 7L, "/opt/ocr", -1L)),
    NESTED_REMAIN(new NestedFrame(9, true), null),
    NESTED_ENDED(new NestedFrame(9, false), null),
    BACKLOG(
            new ControlFrame(
                    FrameType.BACKLOG,
                    ControlFlags.BACKLOG_HOLDS,
                    CallKinds.of(idOfAdd(), -3, Demands.of(demanding()), true, null)),
            null),
    VOTE(new ControlFrame(FrameType.VOTE, ControlFlags.VOTE_AS_CALLEE | ControlFlags.VOTE_GRANTED, -2), null),
    GOAWAY(new ControlFrame(FrameType.GOAWAY, 0, 0), null),
    GOAWAY_SETTLED(new ControlFrame(FrameType.GOAWAY, ControlFlags.GOAWAY_SETTLED, 0), null),
    FACTS(facts(), facts()),
    FUNCTIONS(functions(), functions()),
    ROOM(new RoomFrame(Map.of("gpu", 1L)), new RoomFrame(Map.of("gpu", 1L))),
    PROGRESS(new Progress(3, 10, "third page")),
    OUTCOME_SUCCESS(
            data(out -> {
                out.begin(FrameType.OUTCOME, OutcomeFrame.SUCCESS, 9);
                OutcomeFrame.writeResult(TestFunctionsCalls.ADD, 5, out);
            }),
            5),
    OUTCOME_THREW(new Failure.Threw(thrown(), new NodeId("node-1"))),
    OUTCOME_TIMED_OUT(new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, Duration.ofSeconds(2))),
    OUTCOME_TIME_LIMIT(Failure.TimedOut.atTimeLimit(
            Duration.ofSeconds(2), List.of(new StackTraceElement("shop.Pdf", "parse", "Pdf.java", 7)))),
    OUTCOME_NOT_STARTED(new Failure.NotStarted("node node-1 is draining")),
    OUTCOME_LOST(new Failure.Lost(new NodeId("node-2"))),
    OUTCOME_UNPLACEABLE(new Failure.Unplaceable(List.of())),
    OUTCOME_DENIED(new Failure.Denied(new NodeId("node-1"), "the rule 'none'")),
    OUTCOME_REJECTED(new Failure.Rejected(new NodeId("node-1"), Duration.ofMillis(50))),
    OUTCOME_CANCELLED(new Failure.Cancelled(true, true)),
    OUTCOME_INCOMPATIBLE(new Failure.Incompatible("HYP-CALL-008", "no function 7", false)),
    OUTCOME_MOVED(new Failure.Moved(new NodeId("node-1"))),
    OUTCOME_FENCED(new Failure.Fenced(new NodeId("node-1"), "2 of 5 nodes are in reach")),
    OUTCOME_POISONED(new Failure.Poisoned(List.of(new NodeId("node-1"), new NodeId("node-2"), new NodeId("node-3")))),
    OUTCOME_EVICTED(new Failure.Evicted(new NodeId("node-1"), "the taint spot:NoExecute"));

    /// The frame that the callee or the caller sends.
    final OutgoingFrame frame;
    /// The content of its body; null for frames without a body.
    final Object content;

    GoldenCallFrame(OutgoingFrame frame, Object content) {
        this.frame = frame;
        this.content = content;
    }

    GoldenCallFrame(UnitFrame change) {
        this(change, change);
    }

    GoldenCallFrame(Progress progress) {
        this(new ProgressFrame(9, progress), progress);
    }

    GoldenCallFrame(Failure failure) {
        this(new OutcomeFrame.Refusal(9, failure), failure);
    }

    /// Reads a body like the side that receives such a frame.
    Object read(int flags, ByteBuffer body) {
        WireReader in = new WireReader(null, body);
        return switch (this) {
            case SPAWN,
                    SPAWN_WITH_OPTIONS,
                    SPAWN_WITH_DEMANDS,
                    SPAWN_WITH_CALLERS,
                    SPAWN_WITH_DEMANDS_AND_CALLERS,
                    SPAWN_WITH_CHECKPOINT,
                    SPAWN_WITH_TRACE,
                    SPAWN_WITH_CALLERS_AND_TRACE,
                    SPAWN_WITH_NAME,
                    SPAWN_WITH_LOG_CONTEXT,
                    SPAWN_WITH_PROPAGATED,
                    SPAWN_IN_UNIT,
                    SPAWN_IN_TREE,
                    SPAWN_WITH_TIME_LIMIT,
                    SPAWN_WITH_ALL_THERE_IS,
                    SPAWN_WITH_DEMANDS_AND_CHECKPOINT -> {
                Spawned read = new Spawned(
                        in.readLong(), in.readLong(), SpawnOptions.read(flags, in, new CallersTable(Sender.NODE)));
                var _ = TestFunctionsCalls.ADD.readArguments(in);
                yield read;
            }
            case CHECKPOINT -> Checkpoint.read(in);
            case PROGRESS -> ProgressFrame.read(in);
            case PROGRAMS -> ProgramsFrame.read(in);
            case FACTS -> FactsFrame.read(in);
            case FUNCTIONS -> FunctionsFrame.read(in);
            case UNSENT -> UnsentFrame.read(in);
            case AVOIDED -> AvoidedFrame.read(in);
            case UNIT_OFFERED, UNIT_WITHDRAWN, UNIT_COMPLETE -> UnitFrame.read(flags, in);
            case ROOM -> RoomFrame.read(in);
            case PROCEED_RANGE -> RangeFrame.count(flags, in);
            case CANCEL_EXPIRED, NESTED_REMAIN, NESTED_ENDED, BACKLOG, VOTE -> null;
            case QUEUED_FOR_PROCESSOR, QUEUED_AGAIN, ROOM_PROCESSOR, ROOM_STUCK, ROOM_RECOVERED -> null;
            case QUEUED, STARTED, STARTED_AWAITING, PROCEED, CANCEL, GOAWAY, GOAWAY_SETTLED, GOAWAY_CUTS_OFF -> null;
            default ->
                flags == OutcomeFrame.SUCCESS
                        ? TestFunctionsCalls.ADD.readResult(in)
                        : OutcomeFrame.readFailure(flags, in);
        };
    }

    /// A SPAWN frame without its arguments.
    private record Spawned(long functionId, long sequence, SpawnOptions options) {}

    private static Spawned spawned(
            long timeoutNanos,
            int attempt,
            int priority,
            String idempotencyKey,
            boolean detached,
            Demands demands,
            Callers callers,
            @Nullable Checkpoint checkpoint) {
        return new Spawned(
                idOfAdd(),
                26,
                new SpawnOptions(
                        timeoutNanos,
                        attempt,
                        priority,
                        idempotencyKey,
                        detached,
                        demands,
                        callers,
                        null,
                        null,
                        CallerContext.NONE,
                        checkpoint,
                        null,
                        0,
                        null));
    }

    /// The same frame with a trace context.
    private static Spawned traceOf(Spawned plain) {
        return with(plain, trace(), null);
    }

    private static Spawned with(Spawned plain, @Nullable TraceContext trace, @Nullable String name) {
        SpawnOptions options = plain.options();
        return new Spawned(
                plain.functionId(),
                plain.sequence(),
                new SpawnOptions(
                        options.timeoutNanos(),
                        options.attempt(),
                        options.priority(),
                        options.idempotencyKey(),
                        options.detached(),
                        options.demands(),
                        options.callers(),
                        trace,
                        name,
                        options.callerContext(),
                        options.checkpoint(),
                        null,
                        0,
                        null));
    }

    private static TreePlace place() {
        return new TreePlace(0x0807060504030201L, 3);
    }

    private static CallerContext propagated() {
        return new CallerContext(callerContext().entries(), new TreeMap<>(Map.of("tenant", "acme")));
    }

    private static CallerContext callerContext() {
        return new CallerContext(new TreeMap<>(Map.of("requestId", "r-17", "user", "ann")));
    }

    private static AvoidedFrame avoided() {
        return new AvoidedFrame(Map.of("shop.Prices.of", "its last 3 calls have failed"));
    }

    /// The example from the W3C Recommendation.
    private static TraceContext trace() {
        return new TraceContext(0x0af7651916cd43ddL, 0x8448eb211c80319cL, 0xb7ad6b7169203331L, (byte) 1, "shop=t61");
    }

    private static OutgoingFrame traced(Call<Integer> call, Callers callers) {
        return data(out -> {
            SpawnFrame.begin(
                    out,
                    9,
                    call,
                    26,
                    1,
                    call.options().priority(),
                    false,
                    0,
                    callers,
                    trace(),
                    null,
                    CallerContext.NONE,
                    null,
                    null);
            writeArguments(call, out);
        });
    }

    private static OutgoingFrame named(
            Call<Integer> call, Callers callers, @Nullable TraceContext trace, @Nullable Checkpoint checkpoint) {
        return data(out -> {
            SpawnFrame.begin(
                    out,
                    9,
                    call,
                    26,
                    1,
                    call.options().priority(),
                    false,
                    0,
                    callers,
                    trace,
                    "orders-17.csv",
                    CallerContext.NONE,
                    checkpoint,
                    null);
            writeArguments(call, out);
        });
    }

    /// The callers if a client calls through a node.
    private static Callers two() {
        return Callers.of(List.of(new Identity("spiffe://shop/client/web")), new Identity("spiffe://shop/node/a"));
    }

    private static Callers three() {
        return Callers.of(two().identities(), Sender.NODE);
    }

    /// A separate class, because the constants of an enum are created before its fields.
    private static final class Sender {
        static final Identity NODE = new Identity("spiffe://shop/node/b");
    }

    private static Callers one() {
        return Callers.of(List.of(), Sender.NODE);
    }

    private static Placement demanding() {
        return Placement.ANY
                .requiring("gpu", 1)
                .requiring("licence", 3)
                .orReject()
                .tolerating(Toleration.everything())
                .tolerating(Toleration.equal("dedicated", "batch").of(Taint.Effect.NO_SCHEDULE))
                .tolerating("spot", Duration.ofSeconds(30));
    }

    private static FactsFrame facts() {
        return new FactsFrame(
                Map.of("zone", "eu-1", "gpu", "h100"),
                List.of(new Taint("dedicated", "batch", Taint.Effect.NO_SCHEDULE), Taint.noExecute("broken")));
    }

    private static FunctionsFrame functions() {
        return new FunctionsFrame(List.of(1L, idOfAdd()), List.of(7L));
    }

    private static long idOfAdd() {
        return TestFunctionsCalls.ADD.id();
    }

    /// The value 77 in four bytes, which no codec writes like this.
    private static Checkpoint checkpoint() {
        return Checkpoint.read(new WireReader(null, ByteBuffer.wrap(new byte[] {77, 0, 0, 0})));
    }

    private static OutgoingFrame checkpointFrame() {
        return data(out -> {
            out.begin(FrameType.CHECKPOINT, 0, 9);
            checkpoint().write(out);
        });
    }

    private static OutgoingFrame spawn(Call<Integer> call, int attempt, boolean detached, long deadlineNanos) {
        return spawn(call, attempt, detached, deadlineNanos, null);
    }

    private static OutgoingFrame spawn(
            Call<Integer> call, int attempt, boolean detached, long deadlineNanos, Checkpoint checkpoint) {
        return data(out -> {
            SpawnFrame.begin(
                    out,
                    9,
                    call,
                    26,
                    attempt,
                    call.options().priority(),
                    detached,
                    deadlineNanos,
                    Callers.NONE,
                    null,
                    null,
                    CallerContext.NONE,
                    checkpoint,
                    null);
            writeArguments(call, out);
        });
    }

    private static OutgoingFrame nested(Call<Integer> call) {
        return data(out -> {
            SpawnFrame.begin(
                    out,
                    9,
                    call,
                    26,
                    1,
                    call.options().priority(),
                    false,
                    0,
                    two(),
                    null,
                    null,
                    CallerContext.NONE,
                    null,
                    null);
            writeArguments(call, out);
        });
    }

    @SuppressWarnings("unchecked") // the call was made with this function's own argument record
    private static void writeArguments(Call<?> call, FrameWriter out) {
        ((FunctionDescriptor<Object, ?>) call.function()).writeArguments(call.arguments(), out);
    }

    private static ThrowableData thrown() {
        ThrowableData cause = new ThrowableData(
                "java.io.IOException",
                "",
                List.of(new StackTraceElement("shop.Disk", "read", null, -2)),
                Optional.empty(),
                List.of());
        ThrowableData suppressed = new ThrowableData(
                "java.lang.IllegalStateException", "not open", List.of(), Optional.empty(), List.of());
        return new ThrowableData(
                "shop.OutOfStock",
                "no pears",
                List.of(
                        new StackTraceElement("shop.Stock", "take", "Stock.java", 41),
                        new StackTraceElement("[node node-1]", "[attempt 1]", "task 1-1a", -1)),
                Optional.of(cause),
                List.of(suppressed));
    }

    private static OutgoingFrame data(Consumer<FrameWriter> writing) {
        return new OutgoingFrame() {
            @Override
            public void writeTo(FrameWriter out) {
                writing.accept(out);
            }

            @Override
            public void dropped(CloseReason reason) {}
        };
    }
}
