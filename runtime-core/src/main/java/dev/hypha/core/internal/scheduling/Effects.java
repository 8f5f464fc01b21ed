package dev.hypha.core.internal.scheduling;

import java.util.Map;

/// What a [CallQueue] has decided. The effects must happen in their order, and must not call back into the queue
/// before its method has returned.
///
/// @param <C> the type that represents calls
public interface Effects<C> {
    /// Runs a call, which must give its slot back to the [Slots] itself.
    void start(C call);

    /// Reports to the caller that a call waits, and does not start without a new consent. A call that was reported at
    /// a busy node is reported again if the node becomes full.
    ///
    /// @param isFull as [Obstacle#meansFull]
    void reportQueued(C call, boolean isFull);

    /// Asks the caller for its consent to the start. The answer is [CallQueue#consented].
    void ask(C call);

    /// Reports to a caller that takes the node for busy that a processor is idle.
    void offerProcessor(Object caller);

    /// Reports to a caller that takes the node for full that calls with these resources need not wait.
    void offerRoom(Object caller, Map<String, Long> resources);

    /// Says that the limit of its function has held a call back for seconds; once for each function.
    void warnOfLimit(C call, ConcurrencyLimit.Reached limit);
}
