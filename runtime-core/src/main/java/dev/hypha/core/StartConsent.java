package dev.hypha.core;

import dev.hypha.core.internal.frames.CallRanges;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.RoomFrame;
import dev.hypha.core.internal.scheduling.Caller;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Turns what the queue decides about the consents of one caller into frames: QUEUED, STARTED, PROCEED and ROOM.
/// Only this class knows what older callers lack. Used by the thread that performs the [QueueEffects], unless a
/// method says otherwise.
final class StartConsent {
    /// What the caller believes of a call.
    enum Belief {
        SENT,
        QUEUED,
        ASKED,
        STARTED
    }

    private final CalleeSession session;
    private final NodeQueue queue;
    private final CallRanges frames;

    /// Whether the caller knows busy nodes, and lets a call wait again after its PROCEED.
    private final boolean takesConsentsBack;

    final Caller caller;

    StartConsent(CalleeSession session, NodeQueue queue) {
        this.session = session;
        this.queue = queue;
        this.frames = new CallRanges(session.connection());
        this.takesConsentsBack = session.knows(Features.PROCESSORS);
        this.caller = new Caller(
                this,
                takesConsentsBack ? Caller.Kind.PEER : Caller.Kind.OLDER_PEER,
                session.connection().peer().hello().incarnation());
    }

    void reportQueued(RemoteExecution call, boolean isFull) {
        boolean isFirst = call.belief() == Belief.SENT;
        if (!session.isClosed() && (takesConsentsBack || (isFull && isFirst))) {
            call.believed = Belief.QUEUED;
            send(
                    call,
                    FrameType.QUEUED,
                    !isFull ? ControlFlags.QUEUED_FOR_PROCESSOR : isFirst ? 0 : ControlFlags.QUEUED_AGAIN);
        }
    }

    void ask(RemoteExecution call) {
        if (!call.awaitsConsent()) {
            queue.consented(List.of(call)); // its caller was not told that it waits
        } else if (!session.isClosed()) {
            call.believed = Belief.ASKED;
            send(call, FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED);
        } else if (call.detached()) { // the end of the session cancels the others
            session.orphans().add(call);
        }
    }

    /// Takes a PROCEED for a range of calls, on the event loop.
    void proceed(IdRing<RemoteExecution> calls, long first, int count) {
        List<RemoteExecution> asked = new ArrayList<>(count);
        for (int each = 0; each < count; each++) {
            @Nullable RemoteExecution call = calls.get(first + each);
            if (call != null && call.belief() == Belief.ASKED) {
                call.believed = Belief.STARTED;
                asked.add(call);
            }
        }
        queue.consented(asked);
    }

    void offerProcessor() {
        if (takesConsentsBack) {
            frames.finish();
            session.connection().send(new ControlFrame(FrameType.ROOM, ControlFlags.ROOM_PROCESSOR, 0));
        }
    }

    void offerRoom(Map<String, Long> resources) {
        if (session.knows(Features.OFFERS)) {
            frames.finish();
            session.connection().send(new RoomFrame(resources));
        }
    }

    private void send(RemoteExecution call, byte type, int flags) {
        frames.add(new ControlFrame(type, flags, call.callId(), true));
    }

    /// Writes the frames, which share one write.
    void flush() {
        frames.finish();
        session.flush();
    }

    /// Reports the start of a call that has needed no consent, unless it ends very soon. Called by the timers.
    static void tellRunning(RemoteExecution call) {
        if (call.isStarted() && !call.hasEnded() && call.belief() == Belief.SENT) {
            if (call.seenRunning) {
                call.believed = Belief.STARTED;
                call.session().connection().send(new ControlFrame(FrameType.STARTED, 0, call.callId()));
            }
            call.seenRunning = true;
        }
    }
}
