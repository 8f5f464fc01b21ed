package dev.hypha.core.internal.scheduling;

/// The state of a [ConcurrencyLimit], and its transitions.
///
/// | event | from | to |
/// |---|---|---|
/// | a [LimitRule] finds no reason against more calls | growing, held | growing |
/// | it finds one | growing, held | held |
/// | it finds either | overflowed | overflowed, with that reason or the full heap |
/// | the heap was full | all | overflowed |
/// | the limit was not reached for ten minutes | all | growing |
sealed interface LimitState {
    /// Why the limit is not higher.
    LimitReason reason();

    /// Nothing speaks against more calls. Steady arrivals also raise the limit, by one each.
    final class Growing implements LimitState {
        /// Changes in place, because a call that starts may find no memory for a new state.
        long lastStepNanos;

        Growing(long lastStepNanos) {
            this.lastStepNanos = lastStepNanos;
        }

        @Override
        public LimitReason reason() {
            return LimitReason.GROWS;
        }
    }

    /// More calls would not pay at present.
    record Held(LimitReason reason) implements LimitState {}

    /// The heap was full while calls ran. The limit now holds for all calls, and grows with care.
    ///
    /// @param gotError whether a call of this function got the error, and so was its likely cause
    record Overflowed(LimitReason reason, boolean gotError, long lastRaiseNanos) implements LimitState {}

    /// The state after a rule has decided.
    ///
    /// @param sinceNanos when the period began for which the reason was found
    default LimitState afterRule(LimitReason found, long sinceNanos) {
        return switch (this) {
            case Overflowed(var _, var gotError, var lastRaiseNanos) ->
                new Overflowed(
                        found == LimitReason.GROWS || found == LimitReason.HEAP ? LimitReason.FULL_HEAP : found,
                        gotError,
                        lastRaiseNanos);
            case Growing _, Held _ -> found == LimitReason.GROWS ? afterForgetting(sinceNanos) : new Held(found);
        };
    }

    default LimitState afterFullHeap(boolean gotError, long now) {
        return new Overflowed(
                LimitReason.FULL_HEAP, gotError || (this instanceof Overflowed before && before.gotError), now);
    }

    default LimitState afterForgetting(long sinceNanos) {
        return this instanceof Growing ? this : new Growing(sinceNanos);
    }

    default LimitState afterRaise(long now) {
        return this instanceof Overflowed before ? new Overflowed(before.reason, before.gotError, now) : this;
    }

    /// The same state for calls that arrive after a time without any. Its pause begins anew.
    default LimitState afterRest(long now) {
        return this instanceof Growing ? new Growing(now) : afterRaise(now);
    }

    default boolean hadFullHeap() {
        return this instanceof Overflowed;
    }
}
