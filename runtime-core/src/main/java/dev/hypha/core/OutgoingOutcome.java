package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.core.internal.inspection.CallRecorder;
import dev.hypha.spi.WireException;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingBody;
import dev.hypha.transport.OutgoingFrame;
import org.jspecify.annotations.Nullable;

/// The OUTCOME frame of a [RemoteExecution].
final class OutgoingOutcome implements OutgoingFrame {
    /// The length of strings that fit into any frame.
    private static final int SHORT_CHARS_MAX = 1_000;

    private final RemoteExecution call;

    /// The result, or an [OutgoingBody] that contains it in encoded form. No function can return an object of
    /// that class.
    private @Nullable Object result;

    private @Nullable Failure failure;

    OutgoingOutcome(RemoteExecution call, @Nullable Failure failure) {
        this.call = call;
        this.failure = failure;
    }

    /// Takes the result, and encodes it now unless the thread that writes may do that.
    ///
    /// @return null, or the failure that is sent instead
    @Nullable
    Failure setResult(@Nullable Object value) {
        CalleeSession session = call.session();
        if (call.writesResultInline() && (isSurelyEncodable(value) || !isWatched())) {
            result = value;
            return null;
        }
        OutgoingBody encoded = session.connection().newBody();
        try {
            OutcomeFrame.writeResult(call.function(), value, call.unit.writer(encoded, session.agreed()));
            result = encoded;
        } catch (OutOfMemoryError e) {
            encoded.close();
            failure = Invocation.failureOf(call, e); // another node may have the memory
        } catch (RuntimeException | Error e) {
            encoded.close();
            failure = OutcomeFrame.unencodable(call.function(), e);
        }
        return failure;
    }

    /// Whether this node also observes the outcome. If so, the result is encoded before the outcome is reported,
    /// because code of the result's class may throw an exception.
    private boolean isWatched() {
        return call.observer() != null || CallRecorder.isOn();
    }

    private static boolean isSurelyEncodable(@Nullable Object value) {
        return value == null
                || value instanceof Number
                || value instanceof Boolean
                || (value instanceof String text && text.length() <= SHORT_CHARS_MAX);
    }

    @Override
    public void writeTo(FrameWriter out) {
        if (call.share != null) {
            out.whenSent(call.share::release);
        }
        @Nullable Failure why = failure;
        if (why instanceof Failure.TimedOut(var phase, var timeout)
                && !call.session().knows(Features.TIME_LIMITS)) {
            why = new Failure.TimedOut(phase, timeout); // without the stack, which an older caller cannot read
        }
        if (why != null) {
            OutcomeFrame.writeFailure(call.callId(), why, call.session().knows(Features.KINDS), out);
            if (why instanceof Failure.Threw threw
                    && call.session().knows(Features.KINDS)
                    && call.session().knows(Features.FIELDS)) {
                ThrownFields.write(threw.thrown(), out);
            } else if (why instanceof Failure.Rejected && !call.key().isEmpty()) {
                out.writeBoolean(true); // it fits later, and must not run on another node
            }
            return;
        }
        out.begin(FrameType.OUTCOME, OutcomeFrame.SUCCESS, call.callId());
        if (result instanceof OutgoingBody encoded) {
            result = null;
            out.append(encoded);
            encoded.close();
        } else {
            OutcomeFrame.writeResult(
                    call.function(),
                    result,
                    call.unit.writer(out, call.session().agreed()));
        }
    }

    @Override
    public int queuedBytes() {
        return result instanceof OutgoingBody encoded ? encoded.size() : 0;
    }

    /// The small results of a batch of short calls share their writes.
    @Override
    public boolean mayWait() {
        return call.manyFollow && failure == null && queuedBytes() <= SHORT_CHARS_MAX;
    }

    @Override
    public void dropped(CloseReason reason) {
        if (call.share != null) {
            call.share.release();
        }
        if (result instanceof OutgoingBody encoded) {
            result = null;
            encoded.close();
        }
        @Nullable Failure unsent = failure;
        if (reason.kind() == CloseReason.Kind.UNENCODABLE && !(unsent instanceof Failure.Incompatible)) {
            failure = OutcomeFrame.unencodable(call.function(), new WireException(reason.message()));
            call.session().managed().sendWithoutWaiting(this);
        } else if (unsent != null) {
            call.warnIfDetached(unsent);
        }
    }
}
