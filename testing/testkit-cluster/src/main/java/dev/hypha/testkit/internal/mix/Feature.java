package dev.hypha.testkit.internal.mix;

/// What a call of a [Mix] may use.
public enum Feature {
    /// The function sleeps for up to 64 ms.
    SLEEPING(2),
    /// It sleeps for seconds, so that calls that wait for it without a need are noticed.
    LONG(3),
    /// It is CPU-bound.
    COMPUTING(5),
    /// It is `nonBlocking`.
    NON_BLOCKING(5),
    /// It runs on a pooled thread.
    POOLED(4),
    /// It goes on for a moment after it was asked to stop.
    CLEANUP(2),
    /// It goes on until it is abandoned.
    STUBBORN(8),
    /// It spawns calls.
    NESTED(4),
    /// It waits for those calls in `CompletableFuture.join()`, which no interrupt ends.
    UNINTERRUPTIBLE(2),
    /// It reads a channel that its child writes.
    CHANNELS(8),
    /// It is idempotent, has attempts left, and may throw.
    RETRIES(3),
    /// It has only two attempts, and may throw in all of them.
    FEW_ATTEMPTS(2),
    /// It makes a checkpoint in each attempt.
    CHECKPOINTS(2),
    /// The call declares a processor.
    PROCESSORS(3),
    /// It needs [Mix#RESOURCE].
    RESOURCES(4),
    /// It has a priority.
    PRIORITIES(3),
    /// It has a deadline.
    DEADLINES(3),
    /// Each attempt has a time limit, and may be retried after it.
    TIME_LIMITS(4),
    /// Its caller cancels it.
    CANCELS(3),
    /// It is detached.
    DETACHED(5),
    /// It is spawned twice with one idempotency key.
    KEYS(6),
    /// It is spawned in a scope.
    SCOPES(4),
    /// That scope limits the rate of starts.
    RATES(2),
    /// Its argument has up to 120 KB.
    LARGE_ARGUMENTS(6),
    /// Its result has up to 2 MB.
    LARGE_RESULTS(6),
    /// Its caller overwrites the argument after `spawn`.
    CHANGED_ARGUMENTS(2),
    /// It is a slow call of a scope that speculates, and so may get a copy.
    SPECULATION(4),
    /// Its argument and its result are files, if the [MixHost] has a folder for them.
    FILES(3);

    /// One call in so many has it, unless the mix stresses it.
    final int oneIn;

    Feature(int oneIn) {
        this.oneIn = oneIn;
    }

    /// Few mixes have what takes much time. Most sleep, as calls would otherwise hardly overlap.
    int percentOfMixes() {
        return switch (this) {
            case LONG, STUBBORN, LARGE_RESULTS, SPECULATION, FILES -> 8;
            case SLEEPING -> 80;
            default -> 45;
        };
    }
}
