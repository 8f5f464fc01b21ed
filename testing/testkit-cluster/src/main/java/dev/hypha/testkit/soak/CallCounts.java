package dev.hypha.testkit.soak;

import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import dev.hypha.testkit.internal.mix.CallHistory;
import dev.hypha.testkit.internal.mix.Feature;
import java.util.Collection;

/// The numbers of calls by their outcomes. Detached calls have none, and are not among the accepted ones.
final class CallCounts {
    private long accepted;
    private long succeeded;
    private long failed;
    private long lost;
    private long nested;

    void add(Collection<CallHistory> calls) {
        for (CallHistory call : calls) {
            for (CallEvent spawn : call.all(Kind.SPAWNED)) {
                if (call.plan().name().contains("/")) {
                    nested++;
                } else if (!call.plan().has(Feature.DETACHED)) {
                    accepted++;
                    call.outcomes(spawn).stream().findFirst().ifPresent(this::addOutcome);
                }
            }
        }
    }

    private void addOutcome(CallEvent outcome) {
        if (outcome.kind() == Kind.SUCCEEDED) {
            succeeded++;
        } else if (outcome.detail().startsWith("Lost ")) {
            lost++;
        } else {
            failed++;
        }
    }

    /// Whether there were calls, and all have a result.
    boolean allSucceeded() {
        return accepted > 0 && succeeded == accepted;
    }

    @Override
    public String toString() {
        return "accepted %,d = succeeded %,d + failed %,d + lost %,d; nested %,d%s"
                .formatted(
                        accepted,
                        succeeded,
                        failed,
                        lost,
                        nested,
                        accepted == succeeded + failed + lost ? "" : " DOES NOT ADD UP");
    }
}
