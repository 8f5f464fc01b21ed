package dev.hypha;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// How often a call is tried, and which failures are not retried: a [RetryPolicy] with exceptions.
///
/// ```java
/// call.retrying(RetryPolicy.upTo(3).except(IllegalArgumentException.class, UnknownCustomer.class));
/// ```
///
/// An excepted failure becomes the call's outcome at once. If the function that made the call lets the exception
/// escape, that function is not retried either, nor are its own callers that do the same: see
/// [#evenIfChildrenGaveUp].
///
/// Rules are immutable: each method returns new rules with an additional exception.
public final class RetryRules {
    private final RetryPolicy policy;
    private final List<String> excepted;
    private final List<Predicate<? super Failure>> conditions;
    private final boolean evenIfChildrenGaveUp;
    private final boolean evenAfterTimeout;
    private final boolean onlyAfterLoss;

    private RetryRules(
            RetryPolicy policy,
            List<String> excepted,
            List<Predicate<? super Failure>> conditions,
            boolean evenIfChildrenGaveUp,
            boolean evenAfterTimeout,
            boolean onlyAfterLoss) {
        this.policy = policy;
        this.excepted = List.copyOf(excepted);
        this.conditions = List.copyOf(conditions);
        this.evenIfChildrenGaveUp = evenIfChildrenGaveUp;
        this.evenAfterTimeout = evenAfterTimeout;
        this.onlyAfterLoss = onlyAfterLoss;
    }

    /// The rules of a policy, without exceptions.
    ///
    /// @param policy how often to try
    /// @return the rules
    public static RetryRules of(RetryPolicy policy) {
        return new RetryRules(Objects.requireNonNull(policy, "policy"), List.of(), List.of(), false, false, false);
    }

    /// The same rules, but exceptions of these classes and their subclasses are not retried, nor are exceptions
    /// that have one of them as a cause.
    ///
    /// The caller compares names: the node that ran the function sends the name of the exception's class and
    /// those of its superclasses. A node of the first release sends only the name of the class itself: there
    /// `IOException.class` does not cover a `FileNotFoundException`.
    ///
    /// @param types classes of exceptions, at least one
    /// @return the new rules
    @SafeVarargs
    public final RetryRules except(Class<? extends Throwable>... types) {
        String[] names = new String[types.length];
        for (int i = 0; i < types.length; i++) {
            names[i] = types[i].getName();
        }
        return except(names);
    }

    /// Like [#except(Class...)], for classes that the caller does not have. No class is loaded by its name.
    ///
    /// @param classNames names of classes, at least one: `com.acme.BadInvoice`. Packages at the front may be
    ///     left out, and a nested class may follow its outer one after `.` or `$`
    /// @return the new rules
    public RetryRules except(String... classNames) {
        if (classNames.length == 0) {
            throw new IllegalArgumentException(
                    "except() needs at least one class whose exceptions are not tried again");
        }
        List<String> more = new ArrayList<>(excepted);
        for (String each : classNames) {
            String name = each.strip();
            if (name.isEmpty()) {
                throw new IllegalArgumentException(
                        "the name of an exception's class must not be blank, was \"" + each + "\"");
            }
            more.add(name);
        }
        return new RetryRules(policy, more, conditions, evenIfChildrenGaveUp, evenAfterTimeout, onlyAfterLoss);
    }

    /// The same rules, but failures for which `condition` holds are not retried.
    ///
    /// ```java
    /// RetryPolicy.upTo(5).unless(failure -> failure instanceof Failure.Rejected)
    /// ```
    ///
    /// @param condition called after an attempt, and again when the failure is thrown, on any thread; so it
    ///     should depend only on the failure. If it throws, the call is not tried again, and the message of its
    ///     [CallFailedException] says so
    /// @return the new rules
    public RetryRules unless(Predicate<? super Failure> condition) {
        List<Predicate<? super Failure>> more = new ArrayList<>(conditions);
        more.add(Objects.requireNonNull(condition, "condition"));
        return new RetryRules(policy, excepted, more, evenIfChildrenGaveUp, evenAfterTimeout, onlyAfterLoss);
    }

    /// The same rules, but the call is also retried if its function let the [CallFailedException] of a call that
    /// it had made escape, and that call was given up: it was tried as often as its own policy allows, or its
    /// failure was excepted.
    ///
    /// Without this, such a failure is final, so that three attempts with three attempts each do not become nine.
    /// Calls without retries of their own are never given up in this sense.
    ///
    /// @return the new rules
    public RetryRules evenIfChildrenGaveUp() {
        return new RetryRules(policy, excepted, conditions, true, evenAfterTimeout, onlyAfterLoss);
    }

    /// The same rules, but a call of an idempotent function is also retried if an attempt exceeds its time limit.
    /// So is a durable call whose run exceeds [Call#within]; for a spawned call, that deadline covers all attempts.
    ///
    /// @return the new rules
    public RetryRules evenAfterTimeout() {
        return new RetryRules(policy, excepted, conditions, evenIfChildrenGaveUp, true, onlyAfterLoss);
    }

    /// The same rules, but an exception of the function uses no further attempt. They are all for lost nodes and the
    /// like. Unlike with `except`, the call still runs again if the node was at fault, as after a full heap.
    ///
    /// @return the new rules
    public RetryRules onlyAfterLoss() {
        return new RetryRules(policy, excepted, conditions, evenIfChildrenGaveUp, evenAfterTimeout, true);
    }

    /// Whether [#onlyAfterLoss] was used. For runtimes.
    ///
    /// @return true if it was
    public boolean retriesOnlyAfterLoss() {
        return onlyAfterLoss;
    }

    /// The policy for failures that are not excepted.
    ///
    /// @return the policy
    public RetryPolicy policy() {
        return policy;
    }

    /// Why these rules forbid another attempt after a failure, regardless of the policy.
    ///
    /// @param failure how an attempt has ended
    /// @return the end of a sentence that begins with "it is not retried because"; empty if the rules allow
    ///     another attempt
    public Optional<String> whyNotAgain(Failure failure) {
        if (failure instanceof Failure.Threw threw) {
            for (String each : excepted) {
                if (threw.thrown().isOrWasCausedBy(each)) {
                    return Optional.of("its retry policy excludes " + each);
                }
            }
            if (!evenIfChildrenGaveUp && threw.thrown().isGivenUp()) {
                return Optional.of("a call that it made was given up");
            }
        }
        for (Predicate<? super Failure> each : conditions) {
            try {
                if (each.test(failure)) {
                    return Optional.of("its retry policy excludes such failures");
                }
            } catch (RuntimeException | Error e) {
                return Optional.of("the condition of its retry policy threw "
                        + ThrowableData.of(e).headline());
            }
        }
        return Optional.empty();
    }

    /// Whether [#whyNotAgain] runs code of the application.
    ///
    /// @return true if there is a condition
    public boolean hasConditions() {
        return !conditions.isEmpty();
    }

    /// The classes of [#except(String...)]. For runtimes that store the rules.
    ///
    /// @return their names; that of `Throwable` after [#onlyAfterLoss]
    public List<String> exceptedClassNames() {
        return onlyAfterLoss ? List.of(Throwable.class.getName()) : excepted;
    }

    /// Whether [#evenIfChildrenGaveUp] was used. For runtimes that store the rules.
    ///
    /// @return true if it was
    public boolean retriesIfChildrenGaveUp() {
        return evenIfChildrenGaveUp;
    }

    /// Whether [#evenAfterTimeout] was used. For runtimes that store the rules.
    ///
    /// @return true if it was
    public boolean retriesAfterTimeout() {
        return evenAfterTimeout;
    }

    /// The policy and its exceptions.
    @Override
    public String toString() {
        return policy
                + (excepted.isEmpty() ? "" : " except " + String.join(", ", excepted))
                + (conditions.isEmpty() ? "" : " unless a condition holds")
                + (evenIfChildrenGaveUp ? " even if children gave up" : "")
                + (evenAfterTimeout ? " even after a timeout" : "")
                + (onlyAfterLoss ? " only after a loss" : "");
    }
}
