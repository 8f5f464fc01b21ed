package dev.hypha.core.internal.caller;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.RetryRules;
import dev.hypha.core.internal.bridge.CrowdedHeap;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.code.UnitOffers;

/// Decides what happens when an attempt of a call has ended without a result. These are the rules in
/// `docs/semantics.md`; its table is tested against them.
public enum RetryDecision {
    /// The same attempt goes to another node.
    ANOTHER_NODE,
    /// The same attempt goes to a node that has what this one lacks.
    NODE_THAT_HAS_IT,
    /// The call continues from its checkpoint without using an attempt: its node drains, or ran too many calls for its
    /// heap.
    GOES_ON,
    /// The next attempt follows, after a pause.
    AGAIN,
    /// The call is not tried again, because it may be the reason why nodes fail.
    POISONED,
    /// The failure is the outcome of the call.
    OUTCOME;

    /// A call that was lost with this number of nodes is not tried again.
    public static final int LOST_NODES_MAX = 3;

    /// The state of a call when one of its attempts has ended.
    ///
    /// @param rules the retry rules of the caller
    /// @param repeatable whether the function is idempotent, and the call is not cancelled
    /// @param made the number of attempts so far, without those that only moved
    /// @param lostNodes the number of nodes that were lost with the call
    public record Attempt(RetryRules rules, boolean repeatable, int made, int lostNodes) {

        private RetryDecision againAfter(Failure failure) {
            return made < rules.policy().attempts()
                            && rules.whyNotAgain(failure).isEmpty()
                    ? AGAIN
                    : OUTCOME;
        }
    }

    public static RetryDecision of(Failure failure, Attempt attempt) {
        return switch (failure) {
            case Failure.NotStarted _, Failure.Rejected _, Failure.Fenced _ -> ANOTHER_NODE;
            case Failure.Incompatible _ when Abilities.Lack.of(failure) != null -> NODE_THAT_HAS_IT;
            case Failure.Incompatible _ when failure.code().equals(UnitOffers.MISSING) -> ANOTHER_NODE;
            case Failure.Threw _
            when attempt.repeatable
                    && CrowdedHeap.isMarked(failure)
                    && attempt.rules.whyNotAgain(failure).isEmpty() -> GOES_ON;
            case Failure.Threw _
            when attempt.rules.retriesOnlyAfterLoss() || MissingInput.isCauseOf(failure) -> OUTCOME;
            case Failure.Moved _ when attempt.repeatable -> GOES_ON;
            case Failure.Lost _ when attempt.repeatable && attempt.lostNodes >= LOST_NODES_MAX -> POISONED;
            case Failure.Lost _, Failure.Threw _, Failure.Evicted _
            when attempt.repeatable -> attempt.againAfter(failure);
            case Failure.TimedOut late
            when late.exceededTimeLimit() && attempt.repeatable && attempt.rules.retriesAfterTimeout() ->
                attempt.againAfter(failure);
            default -> OUTCOME;
        };
    }

    /// Decides what happens when a draining node has cancelled a call. The node has evicted it, in effect, and the call
    /// must not fare worse than if the node had been killed.
    ///
    /// @param mayMove whether the call may continue elsewhere without using an attempt
    public static RetryDecision ofCutOff(Failure cancelled, NodeId node, Attempt attempt, boolean mayMove) {
        if (!cancelled.mayHaveRun()) {
            return ANOTHER_NODE;
        }
        Failure evicted = new Failure.Evicted(node, "the node drains");
        return mayMove
                        && attempt.repeatable
                        && attempt.rules.whyNotAgain(evicted).isEmpty()
                ? GOES_ON
                : of(evicted, attempt);
    }

    /// Decides what happens when every node has refused the call. Nothing has run, so it does not matter whether
    /// the function is idempotent.
    public static RetryDecision ofAllRefused(Failure last, Attempt attempt) {
        return attempt.againAfter(last);
    }
}
