package dev.hypha.core;

import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;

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
                send(call, FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, false);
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

    static void returnForProcessor(RemoteExecution call) {
        call.waitTold =
                call.session().knows(Features.PROCESSORS) && !call.session().isClosed();
        if (call.waitTold) {
            send(call, FrameType.QUEUED, ControlFlags.QUEUED_FOR_PROCESSOR, true);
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
            send(call, FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, true);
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
                send(call, FrameType.STARTED, 0, false);
            }
        }
    }

    private static void send(RemoteExecution call, byte type, int flags, boolean mayWait) {
        call.session().connection().send(new ControlFrame(type, flags, call.callId(), mayWait));
    }
}
