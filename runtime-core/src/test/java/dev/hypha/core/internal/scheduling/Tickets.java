package dev.hypha.core.internal.scheduling;

final class Tickets {
    private Tickets() {}

    /// Makes the ticket of a call that the caller's own program has spawned.
    static <C> Ticket<C> ofRoot(
            C call, FunctionProfile function, Caller caller, int priority, long sequence, Needs needs) {
        return new Ticket<>(call, function, caller, caller.ofRoots, priority, sequence, needs);
    }
}
