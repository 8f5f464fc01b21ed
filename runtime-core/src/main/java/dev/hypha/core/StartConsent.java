package dev.hypha.core;

import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The callee's side of the exchange before a call starts that its caller takes for queued: STARTED, then PROCEED.
final class StartConsent {
    private StartConsent() {}

    /// Reports to the caller that a call has its slot. It starts when PROCEED arrives.
    static void ask(RemoteExecution call) {
        CalleeSession session = call.session();
        call.state().waitFor(Wait.PROCEED);
        if (session.isClosed() && !call.adopted && !call.isStopping()) {
            // Not on this thread: the slot goes to the next call, and it would nest once for each call of the queue.
            Thread.startVirtualThread(call.detached() ? () -> session.orphans().add(call) : call::cancel);
        } else if (call.node.executions().admission().checkWaiting(call)) {
            if (call.adopted) {
                proceed(call);
            } else {
                send(call, FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED);
            }
        }
    }

    /// Starts the call, because the caller has recorded the start.
    static void proceed(RemoteExecution call) {
        if (call.state().leave(Wait.PROCEED)) {
            call.startTold = true;
            call.node.executions().admission().startThread(call);
        } else if (call.state().waitsFor(Wait.PROCESSOR)) {
            call.startTold = true;
            call.node.executions().processors().consented(call);
        }
    }

    /// The same for a range of calls. Those that wait for a processor change its queue once.
    static void proceed(NodeParts node, IdRing<RemoteExecution> calls, long first, int count) {
        List<Execution> forProcessor = new ArrayList<>(count);
        for (int each = 0; each < count; each++) {
            @Nullable RemoteExecution call = calls.get(first + each);
            if (call != null && call.state().waitsFor(Wait.PROCESSOR)) {
                call.startTold = true;
                forProcessor.add(call);
            } else if (call != null) {
                proceed(call);
            }
        }
        if (!forProcessor.isEmpty()) {
            node.executions().processors().consented(forProcessor);
        }
    }

    static void returnForProcessor(RemoteExecution call) {
        call.waitTold =
                call.session().knows(Features.PROCESSORS) && !call.session().isClosed();
        if (call.waitTold) {
            sendWithOthers(call, FrameType.QUEUED, ControlFlags.QUEUED_FOR_PROCESSOR);
        }
    }

    static void returnForSlot(RemoteExecution call) {
        if (!call.session().isClosed()) {
            call.session().queued(call, ControlFlags.QUEUED_AGAIN);
        } else if (call.detached()) {
            call.adopted = true; // its caller took it for started
        }
    }

    static void askForProcessor(RemoteExecution call) {
        if (!call.waitTold) {
            call.node.executions().processors().consented(call);
        } else if (!call.session().isClosed()) {
            sendWithOthers(call, FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED);
        } else if (call.detached()) { // the end of the session cancels the others
            call.session().orphans().add(call);
        }
    }

    /// Reports the start of a call that has needed no consent, unless it ends very soon. Called periodically.
    static void tellRunning(RemoteExecution call) {
        if (call.isStarted() && !call.hasEnded() && !call.startTold) {
            call.startTold = call.seenRunning;
            call.seenRunning = true;
            if (call.startTold) {
                send(call, FrameType.STARTED, 0);
            }
        }
    }

    private static void send(RemoteExecution call, byte type, int flags) {
        call.session().connection().send(new ControlFrame(type, flags, call.callId()));
    }

    private static void sendWithOthers(RemoteExecution call, byte type, int flags) {
        call.session().reports.add(new ControlFrame(type, flags, call.callId(), true));
    }
}
