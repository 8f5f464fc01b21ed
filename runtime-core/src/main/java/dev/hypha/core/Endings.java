package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.inspection.CallRecorder;
import dev.hypha.core.internal.inspection.ExecutionObserver;
import dev.hypha.spi.internal.ErrorGuard;
import org.jspecify.annotations.Nullable;

/// The one way out of an [Execution]: its outcome is reported once, and all that it holds is freed once.
final class Endings {
    private static final int ROOM = CalleeState.SLOT | CalleeState.RESOURCES;

    private Endings() {}

    /// Ends a call that belongs to this thread with a failure.
    static void fail(Execution call, Failure why) {
        String unusedOutcome = end(call, null, why);
    }

    /// Ends a call that belongs to this thread: its function has returned, or it will not start.
    ///
    /// @param failure null if the value is its result
    /// @return the name of the outcome in recordings
    static String end(Execution call, @Nullable Object value, @Nullable Failure failure) {
        deleteFiles(call);
        String outcome =
                call.state().end() ? CallRecorder.outcome(report(call, value, failure)) : CallRecorder.ABANDONED;
        if (call.isStarted()) {
            call.awaitRoom(); // with its slot, which limits the results that wait for a slow caller
        }
        free(call, CalleeState.ENTRY | ROOM);
        return outcome;
    }

    /// Ends a running call without waiting for its function, which keeps its processor and resources until it returns.
    static void abandon(Execution call, Failure why) {
        if (call.state().end()) {
            Family members = call.family();
            members.isAbandoned = true;
            report(call, null, why);
            free(call, CalleeState.ENTRY | CalleeState.SLOT);
            Thread.startVirtualThread(() -> {
                members.end(); // it may have to wait for room in a connection
                members.deleteFiles();
            });
            call.host.load().abandoned(call);
        }
    }

    /// Ends a call for which this node has failed, mostly for lack of memory. That may have happened while it reported
    /// the outcome, so it reports again; the caller ignores a second one.
    static void broke(Execution call, Throwable thrown) {
        call.state().end();
        ErrorGuard.untilMemory(() -> report(call, null, Invocation.failureOf(call, thrown)));
        free(call, CalleeState.ENTRY | ROOM);
        deleteFiles(call);
    }

    private static void deleteFiles(Execution call) {
        @Nullable Family members = call.familyOrNull();
        if (members != null) {
            ErrorGuard.untilMemory(members::deleteFiles);
        }
    }

    /// Tells the caller, and the calls that wait for the key. The memory of a large call goes with its outcome.
    ///
    /// @return the failure that was reported, if any: a result may turn out not to be encodable
    private static @Nullable Failure report(Execution call, @Nullable Object value, @Nullable Failure failure) {
        free(call, CalleeState.ARGUMENTS | CalleeState.CREDIT);
        if (CallRecorder.isOn() && !call.isStarted()) {
            CallRecorder.neverRan(call, failure);
        }
        @Nullable Family members = call.familyOrNull();
        if (members != null && !members.children().areSettled()) {
            call.reportNested(members.children());
        }
        @Nullable Failure reported = failure;
        if (members != null && !members.programHashes().isEmpty()) {
            call.reportPrograms(members.programHashes()); // also for a failure, whose checkpoint may lead to the result
        }
        if (failure == null) {
            reported = call.succeeded(value);
        } else {
            call.failed(failure);
        }
        if (members != null) {
            members.evictNever();
            members.releaseLocks(); // an abandoned function still runs
        }
        call.host.keys().ended(call, value, reported);
        return reported;
    }

    /// Gives back those of some things that the call still holds. Its processor goes with its resources.
    static void free(Execution call, int what) {
        ExecutionHost.Grants grants = call.host.grants();
        int held = call.state().release(what);
        if ((held & (CalleeState.ARGUMENTS | CalleeState.CREDIT)) != 0) {
            call.freeFrame(held);
        }
        if ((held & CalleeState.ENTRY) != 0) {
            call.forget();
            if (!call.unit.isClassPath()) {
                call.unit.leave();
            }
        }
        if ((held & CalleeState.SLOT) != 0) {
            grants.giveSlotBack();
        }
        if ((held & CalleeState.RESOURCES) != 0) {
            call.resourcesChanged(false);
        }
        if ((what & CalleeState.RESOURCES) != 0 && (call.ticket != null || call.manyFollow)) {
            grants.leave(call);
        }
    }

    /// Reports the end of a call to the node's history and to listeners, before the caller gets the outcome.
    ///
    /// @param failure null for a success
    static void record(Execution call, @Nullable Failure failure) {
        call.host.recorder().ended(call, failure);
        @Nullable ExecutionObserver observer = call.observer();
        if (observer != null) {
            observer.ended(failure);
        }
    }
}
