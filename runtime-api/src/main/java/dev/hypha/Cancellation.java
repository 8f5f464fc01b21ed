package dev.hypha;

import java.util.Optional;
import java.util.concurrent.CancellationException;

/// Shows a running call whether it has been asked to stop.
///
/// Cancelling is cooperative: the token is set first, then the thread is interrupted, and after a grace
/// period a call that has not ended is reported as abandoned.
public interface Cancellation {
    /// Whether the call is asked to stop: because someone cancelled it, its deadline passed, or its caller was
    /// lost.
    ///
    /// @return true from then on
    boolean isRequested();

    /// Why the call is asked to stop.
    ///
    /// @return the reason, or empty if it is not
    Optional<Reason> reason();

    /// Why a call can be asked to stop.
    enum Reason {
        /// Someone cancelled it, its parent ended, or its caller was lost.
        CANCELLED,
        /// Its deadline has passed.
        DEADLINE,
        /// Its node is draining, and another node continues from its last checkpoint.
        MOVED,
        /// Its node has got a `NoExecute` taint that the call does not tolerate, or the tolerated time is
        /// over.
        EVICTED
    }

    /// Throws if the call is asked to stop; for loops.
    ///
    /// @throws CancellationException if it is
    default void throwIfRequested() {
        if (isRequested()) {
            throw new CancellationException("the call was asked to stop");
        }
    }

    /// Runs an action when the call is asked to stop, at once if it already is.
    ///
    /// Actions run in their order on a separate thread, before the function is interrupted. After a second it is
    /// interrupted anyway. An exception of an action is logged. They do not run when a waiting durable call is only
    /// unloaded from memory.
    ///
    /// @param action may block briefly, for example to cancel a statement
    void onRequest(Runnable action);
}
