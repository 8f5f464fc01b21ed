package dev.hypha.testkit.internal.mix;

import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.BROKEN_CONNECTION;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.CHANGED_WORKERS;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.CUT_OFF;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.FENCE;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.FULL_NODE;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.NO_WORKER;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.TAINT;

import dev.hypha.testkit.internal.mix.CallEvent.Kind;

/// Knows what can cause each failure.
final class FailureCauses {

    private FailureCauses() {}

    static boolean explain(CallEvent failure, CallHistory call, Circumstances around) {
        Plan plan = call.plan();
        // If no node accepts a later attempt, the outcome is that of an earlier one.
        boolean unplaced = around.any(NO_WORKER, CUT_OFF, TAINT, FENCE, FULL_NODE);
        boolean mayGiveUp = unplaced || plan.mayBeStopped() || !plan.has(Feature.RETRIES);
        return switch (failure.firstWord()) {
            case "Threw" ->
                failure.detail().contains("planned")
                        ? mayGiveUp
                                || usedAllAttempts(call, around)
                                || (plan.has(Feature.KEYS) && around.any(BROKEN_CONNECTION))
                        : plan.name().endsWith(Plan.WRITER) && failure.detail().contains("ChannelException");
            case "TimedOut" -> mayTimeOut(plan);
            case "Cancelled" ->
                plan.mayBeStopped() || around.any(CUT_OFF) || (plan.has(Feature.KEYS) && around.any(BROKEN_CONNECTION));
            // Losses alone do not use up four attempts, as the third one poisons a call that makes no progress.
            case "Lost" ->
                around.any(BROKEN_CONNECTION, CUT_OFF)
                        && (mayGiveUp
                                || plan.throwsIn(1)
                                || plan.has(Feature.FEW_ATTEMPTS)
                                || plan.has(Feature.CHECKPOINTS));
            case "Poisoned" -> around.any(BROKEN_CONNECTION, CUT_OFF);
            case "NotStarted", "Unplaceable", "Moved" ->
                around.any(NO_WORKER, CUT_OFF, TAINT)
                        || (plan.parent().isPresent()
                                && failure.detail().contains("the call that spawned it has ended"))
                        || (unplaced && around.any(BROKEN_CONNECTION, CHANGED_WORKERS));
            case "Incompatible" -> around.any(FULL_NODE) && failure.detail().contains("HYP-CALL-016");
            case "Rejected" -> around.any(FULL_NODE);
            case "Evicted" -> around.any(TAINT);
            case "Fenced" -> around.any(FENCE) && !plan.has(Feature.RETRIES);
            default -> false;
        };
    }

    /// A run that a drain has moved uses no attempt, unless the caller has lost the connection before the news.
    private static boolean usedAllAttempts(CallHistory call, Circumstances around) {
        int last = call.all(Kind.THROWS).stream()
                .mapToInt(CallEvent::attempt)
                .max()
                .orElse(0);
        long moves = around.any(BROKEN_CONNECTION) ? 0 : call.stops("MOVED");
        return last - moves >= call.plan().attempts();
    }

    static boolean mayTimeOut(Plan plan) {
        return plan.has(Feature.TIME_LIMITS) || hasDeadline(plan);
    }

    private static boolean hasDeadline(Plan plan) {
        return plan.has(Feature.DEADLINES)
                || (!plan.has(Feature.DETACHED)
                        && plan.parent().filter(FailureCauses::hasDeadline).isPresent());
    }
}
