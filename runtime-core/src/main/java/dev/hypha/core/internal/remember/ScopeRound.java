package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.reach.Variation;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Numbers the equal calls of one scope. Calls with the same number share a result. Thread safe.
///
/// | the code's [Variation] | a later scope of the runtime |
/// |---|---|
/// | `NONE` | has the same numbers, and so goes over the results that it has |
/// | `POSSIBLE` | has new numbers, unless it repeats a scope in which a call has failed |
/// | `LIKELY` | has new numbers, and so draws new samples |
final class ScopeRound {
    private final FolderUse use;
    private final RememberOptions.Rounds rule;
    private final Map<CallKey, Integer> occurrences = new ConcurrentHashMap<>();

    /// The numbers that a retry of this scope gets again, by the key that each call has within the scope.
    private final Map<CallKey, Integer> forRetry = new ConcurrentHashMap<>();

    private volatile boolean isRetry;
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
        Optional<Integer> retried = use.takeFromFailedRound(call.repeated(inScope));
        if (retried.isPresent()) {
            isRetry = true;
        }
        int number = retried.orElseGet(() -> use.countEarlier(call));
        forRetry.put(call.repeated(inScope), number);
        return new Turn(inScope, number - inScope, retried.isPresent());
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
            use.addToFailedRound(forRetry);
        } else if (isRetry) {
            use.endFailedRound(); // it may have had only the inputs that failed
        }
    }
}
