package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.reach.Variation;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Numbers the equal calls of one scope. Calls with the same number share a result. Thread safe.
///
/// | the code's [Variation] | a later scope of the runtime |
/// |---|---|
/// | `NONE` | has the same numbers, and so goes over the results that it has |
/// | `POSSIBLE` | has new numbers, unless [RetryRounds] takes it for a retry |
/// | `LIKELY` | has new numbers, and so draws new samples |
final class ScopeRound {
    private final FolderUse use;
    private final RememberOptions.Rounds rule;
    private final Map<CallKey, Integer> occurrences = new ConcurrentHashMap<>();
    private final RetryRounds.Visit visit;
    private volatile boolean hasFailure;

    /// The number of a call.
    ///
    /// @param inScope how many equal calls the scope has had before
    /// @param skipped how many numbers it leaves to earlier scopes
    /// @param isOfOtherScope whether an earlier scope has had the same number
    record Turn(int inScope, int skipped, boolean isOfOtherScope) {
        int number() {
            return inScope + skipped;
        }
    }

    ScopeRound(FolderUse use, RememberOptions.Rounds rule) {
        this.use = use;
        this.rule = rule;
        visit = use.retryRounds().begin();
    }

    /// Counts a call.
    Turn next(CallKey call, Variation variation) {
        int inScope = occurrences.merge(call, 1, Integer::sum) - 1;
        Variation assumed = switch (rule) {
            case BY_CODE -> variation;
            case REUSE -> Variation.NONE;
            case ANEW -> Variation.LIKELY;
        };
        return switch (assumed) {
            case NONE -> new Turn(inScope, 0, use.countEarlier(call) > inScope);
            case POSSIBLE -> retriedOrNew(call, inScope);
            case LIKELY -> new Turn(inScope, use.countEarlier(call) - inScope, false);
        };
    }

    /// A retry is not counted. Else the next run of the program, which needs none, would look for other numbers.
    private Turn retriedOrNew(CallKey call, int inScope) {
        RetryRounds.Given given = visit.numberOf(call.repeated(inScope), () -> use.countEarlier(call));
        return new Turn(inScope, given.number() - inScope, given.isRetried());
    }

    /// Whether the user has left the rule to Hypha.
    boolean isGuessed() {
        return rule == RememberOptions.Rounds.BY_CODE;
    }

    void noteFailure() {
        hasFailure = true;
    }

    void close() {
        if (hasFailure) {
            visit.endWithFailure();
        }
    }
}
