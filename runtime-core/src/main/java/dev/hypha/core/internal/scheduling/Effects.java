package dev.hypha.core.internal.scheduling;

/// What a [ProcessorQueue] has decided. The effects must happen in their order, and must not call back into the queue
/// before its method has returned.
///
/// @param <C> the type that represents calls
public interface Effects<C> {
    /// Runs a call that has waited.
    void start(C call);

    /// Reports to the caller that a call waits, and does not start without a new consent.
    void reportQueued(C call);

    /// Asks the caller for its consent to the start. The answer is [ProcessorQueue#consented].
    void ask(C call);

    /// Reports to a caller whose calls have waited that a processor is idle.
    void offer(Object caller);
}
