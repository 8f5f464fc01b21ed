package dev.hypha.core.internal.scheduling;

/// The child processes of a node, as its [CallQueue] sees them. No method blocks, or calls back into the queue.
///
/// @param <C> the type that represents calls
public interface ChildGate<C> {
    /// Reserves a ready child for a call, and returns whether the call need not wait any longer.
    boolean take(C call);

    /// Has children started for calls like this one, as far as there is room.
    ///
    /// @param wanted how many should be starting, including those that already are
    /// @return how many are starting, or will be when others have ended
    int prepare(C call, int wanted);

    /// Frees what a call with resources has reserved. It may be repeated.
    void release(C call);

    /// For a queue whose calls never wait for children.
    static <C> ChildGate<C> open() {
        return new ChildGate<>() {
            @Override
            public boolean take(C call) {
                return true;
            }

            @Override
            public int prepare(C call, int wanted) {
                return 0;
            }

            @Override
            public void release(C call) {}
        };
    }
}
