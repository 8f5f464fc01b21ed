package dev.hypha;

import java.time.Duration;
import java.util.function.Predicate;

/// How often a call is attempted.
///
/// A call that did not start is sent to another node, which does not count as an attempt. A call that was `Lost`, was
/// `Evicted` or `Threw` is tried again only if its function is idempotent. A call that missed its deadline, was
/// denied or was cancelled is never tried again. `docs/semantics.md` has the whole table.
///
/// Failures that another attempt cannot repair can be excluded:
///
/// ```java
/// call.retrying(RetryPolicy.upTo(3).except(IllegalArgumentException.class));
/// ```
///
/// Attempts multiply: when a function that is tried 3 times makes a call that is tried 3 times, that call may run 9
/// times. So a function that threw because such a call was given up is not tried again, unless its rules allow it
/// ([RetryRules#evenIfChildrenGaveUp]).
///
/// @param attempts the total number of attempts; 1 never retries
/// @param pause the wait before the second attempt; doubled after each attempt
/// @param pauseMax the upper limit of the wait
public record RetryPolicy(int attempts, Duration pause, Duration pauseMax) {
    /// The default: not every function is safe to repeat.
    public static final RetryPolicy NEVER = new RetryPolicy(1, Duration.ZERO, Duration.ZERO);

    /// Checks the ranges.
    public RetryPolicy {
        if (attempts < 1) {
            throw new IllegalArgumentException("attempts must be at least 1, was " + attempts);
        }
        if (pause.isNegative()) {
            throw new IllegalArgumentException("pause must not be negative, was " + pause);
        }
        if (pauseMax.compareTo(pause) < 0) {
            throw new IllegalArgumentException("pauseMax must be at least pause " + pause + ", was " + pauseMax);
        }
    }

    /// Up to `attempts` attempts. The wait between them starts at 50 ms and grows to at most 2 s.
    ///
    /// @param attempts the total number of attempts, at least 1
    /// @return the policy
    public static RetryPolicy upTo(int attempts) {
        return new RetryPolicy(attempts, Duration.ofMillis(50), Duration.ofSeconds(2));
    }

    /// Attempts for about so long, as jobs need them to outlast an outage. The wait between them starts at 5 s and
    /// grows to at most an hour. A call that no node may run waits for a worker during this time.
    ///
    /// @param time the least sum of all waits, such as three days
    /// @return the policy
    public static RetryPolicy during(Duration time) {
        Duration first = Duration.ofSeconds(5);
        Duration longest = Duration.ofHours(1);
        long attempts = 1;
        Duration left = time;
        for (Duration wait = first; left.isPositive() && wait.compareTo(longest) < 0; wait = wait.multipliedBy(2)) {
            left = left.minus(wait);
            attempts++;
        }
        attempts += left.isPositive() ? left.minusNanos(1).toHours() + 1 : 0;
        return new RetryPolicy(Math.clamp(attempts, 1, Integer.MAX_VALUE), first, longest);
    }

    /// The wait before an attempt.
    ///
    /// @param attempt the number of the next attempt, from 2
    /// @return how long to wait before it
    public Duration pauseBefore(int attempt) {
        Duration wait = pause;
        for (int made = 2; made < attempt && wait.compareTo(pauseMax) < 0; made++) {
            wait = wait.multipliedBy(2);
        }
        return wait.compareTo(pauseMax) < 0 ? wait : pauseMax;
    }

    /// This policy, but exceptions of these classes are not retried: see [RetryRules#except(Class...)].
    ///
    /// @param types classes of exceptions, at least one; their subclasses are included
    /// @return the rules for [Call#retrying(RetryRules)]
    @SafeVarargs
    public final RetryRules except(Class<? extends Throwable>... types) {
        return RetryRules.of(this).except(types);
    }

    /// This policy, but exceptions of these classes are not retried: see [RetryRules#except(String...)].
    ///
    /// @param classNames names of classes, at least one; the caller does not need to have the classes
    /// @return the rules for [Call#retrying(RetryRules)]
    public RetryRules except(String... classNames) {
        return RetryRules.of(this).except(classNames);
    }

    /// This policy, but failures for which `condition` holds are not retried: see [RetryRules#unless].
    ///
    /// @param condition tests the failure of an attempt
    /// @return the rules for [Call#retrying(RetryRules)]
    public RetryRules unless(Predicate<? super Failure> condition) {
        return RetryRules.of(this).unless(condition);
    }

    /// This policy, also applied when the function threw because a call that it made was given up: see
    /// [RetryRules#evenIfChildrenGaveUp].
    ///
    /// @return the rules for [Call#retrying(RetryRules)]
    public RetryRules evenIfChildrenGaveUp() {
        return RetryRules.of(this).evenIfChildrenGaveUp();
    }

    /// This policy, also applied when an attempt exceeds its time limit: see [RetryRules#evenAfterTimeout].
    ///
    /// @return the rules for [Call#retrying(RetryRules)]
    public RetryRules evenAfterTimeout() {
        return RetryRules.of(this).evenAfterTimeout();
    }
}
