package dev.hypha.core;

import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.caller.CallerState.Event;
import dev.hypha.core.internal.frames.CallRanges;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.ProgramsFrame;
import dev.hypha.core.internal.frames.ProgressFrame;
import dev.hypha.core.internal.frames.RangeFrame;
import dev.hypha.transport.Connection;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.IncomingFrame;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Turns what a callee reports before an outcome into events of the [OutgoingCalls], and answers its requests for
/// consent. Used by the event loop.
final class InterimReports {
    private final Routing routing;
    private final CallerLink link;
    private final Connection connection;
    private final IdRing<SpawnedCall<?>> calls;

    InterimReports(Routing routing, CallerLink link, IdRing<SpawnedCall<?>> calls) {
        this.routing = routing;
        this.link = link;
        this.connection = link.connection();
        this.calls = calls;
    }

    void onQueued(IncomingFrame frame) {
        for (int each = 0, count = RangeFrame.count(frame.flags(), frame.body()); each < count; each++) {
            onQueued(frame.id() + each, frame.flags());
        }
    }

    private void onQueued(long id, int flags) {
        @Nullable SpawnedCall<?> call = calls.get(id);
        if (call == null) {
            return;
        }
        boolean returnsConsent = (flags & (ControlFlags.QUEUED_FOR_PROCESSOR | ControlFlags.QUEUED_AGAIN)) != 0;
        if (call.wins(returnsConsent ? Event.QUEUE_AGAIN : Event.QUEUE, link)
                || CallerState.phase(call.state()) == CallerState.Phase.QUEUED) {
            routing.balancing().queued(call, link, (flags & ControlFlags.QUEUED_FOR_PROCESSOR) == 0);
        }
    }

    /// Keeps the encoded checkpoint: only the node that continues the task must be able to decode it.
    void onCheckpoint(IncomingFrame frame) {
        Checkpoint checkpoint = Checkpoint.read(frame.body());
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call != null) {
            call.checkpointed(checkpoint, link);
        }
        connection.consumed(frame.size());
    }

    void onPrograms(IncomingFrame frame) {
        Map<String, Long> hashes = ProgramsFrame.read(frame.body());
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call != null) {
            call.startedPrograms(hashes);
        }
        connection.consumed(frame.size());
    }

    void onProgress(IncomingFrame frame) {
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call != null && !call.isDone()) {
            call.progressed(ProgressFrame.read(frame.body()));
        }
    }

    void onStarted(IncomingFrame frame) {
        CallRanges consents = new CallRanges(connection);
        for (int each = 0, count = RangeFrame.count(frame.flags(), frame.body()); each < count; each++) {
            onStarted(frame.id() + each, frame.flags(), consents);
        }
        consents.finish();
    }

    private void onStarted(long id, int flags, CallRanges consents) {
        @Nullable SpawnedCall<?> call = calls.get(id);
        boolean awaitsConsent = (flags & ControlFlags.STARTED_AWAITS_PROCEED) != 0;
        if (awaitsConsent && call != null && routing.balancing().takesBackFromFailing(call, link)) {
            return;
        }
        // from here on, losing the node means that the call may have run
        boolean starts = call != null && call.wins(Event.START, link);
        if (!awaitsConsent) {
            return;
        }
        if (call != null && starts) {
            routing.balancing().stopsWaiting(call);
            consents.add(new ControlFrame(FrameType.PROCEED, 0, id));
        } else {
            boolean isTakenBack = call != null && CallerState.phase(call.state()) == CallerState.Phase.TAKEN_BACK;
            link.outgoing().cancel(id, isTakenBack ? ControlFlags.CANCEL_TAKES_BACK : 0);
        }
    }
}
