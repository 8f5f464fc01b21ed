package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.spi.StableHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs only the first of several calls with the same idempotency key. Calls that arrive while it runs, or later,
/// receive its outcome from the [KeyMemory]. The [Family] of an execution refers to its key.
///
/// An idempotent function runs again for a retry, and when its run has ended only because of its own caller.
final class KeyedOutcomes {
    private final Map<KeyMemory.Key, Keyed> running = new HashMap<>();
    private final KeyMemory ended;

    /// @param bytesMax the limit for the remembered outcomes
    KeyedOutcomes(long bytesMax) {
        this.ended = new KeyMemory(bytesMax);
    }

    /// The first call with a key, and the calls that wait for its outcome.
    static final class Keyed {
        private final KeyedOutcomes owner;
        private final KeyMemory.Key key;
        private final Set<Execution> followers = new LinkedHashSet<>();

        private Keyed(KeyedOutcomes owner, KeyMemory.Key key) {
            this.owner = owner;
            this.key = key;
        }

        /// Ends the run.
        ///
        /// @param outcome what later calls receive; null if the next one runs
        /// @return the calls that waited
        private List<Execution> ended(KeyMemory.@Nullable Remembered outcome) {
            synchronized (owner) {
                if (owner.running.remove(key, this) && outcome != null) {
                    owner.ended.put(key, outcome);
                }
                List<Execution> waited = List.copyOf(followers);
                followers.clear();
                return waited;
            }
        }

        /// Removes a call that waits for this one.
        ///
        /// @return true if it waited until now, and has no outcome yet
        boolean leave(Lifecycle follower) {
            synchronized (owner) {
                return followers.remove(follower);
            }
        }
    }

    synchronized int running() {
        return running.size();
    }

    /// Registers a call with a key.
    ///
    /// @return true if it must run; otherwise it receives the outcome of the first one
    boolean isFirst(Execution execution, String text) {
        // The versions of a unit share their keys, so that an activation does not run a call again.
        long unit = execution.unit.isClassPath() ? 0 : StableHash.of(execution.unit.name());
        KeyMemory.Key key = new KeyMemory.Key(execution.function().id() ^ unit, text);
        KeyMemory.@Nullable Remembered known;
        synchronized (this) {
            @Nullable Keyed first = running.get(key);
            if (first != null) {
                first.followers.add(execution);
                execution.family().follows(first);
                return false;
            }
            known = ended.get(key);
            if (known == null || isRetryAfter(known, execution)) {
                Keyed keyed = new Keyed(this, key);
                running.put(key, keyed);
                execution.family().keyed(keyed);
                return true;
            }
        }
        KeyMemory.Remembered outcome = known;
        Thread.startVirtualThread(() -> end(execution, () -> outcome.report(execution))); // it may have to decode
        return false;
    }

    /// Whether a call is a later attempt than the one that has failed. Callers that retry side by side so share each
    /// attempt.
    private static boolean isRetryAfter(KeyMemory.Remembered outcome, Execution call) {
        return outcome.failedAttempt() > 0
                && call.attempt() > outcome.failedAttempt()
                && call.function().traits().idempotent();
    }

    /// Reports the result of an execution to the calls that wait for it.
    ///
    /// @param unsent the failure if the result cannot be encoded
    static void succeeded(Execution first, @Nullable Object value, @Nullable Failure unsent) {
        @Nullable Keyed keyed = first.family().keyed();
        if (keyed != null) {
            KeyMemory.Remembered outcome = unsent == null
                    ? keyed.owner.ended.result(first, value)
                    : KeyMemory.failure(unsent, first.attempt());
            keyed.ended(outcome)
                    .forEach(follower -> end(
                            follower,
                            () -> follower.unit.equals(first.unit)
                                    ? follower.succeeded(value)
                                    : outcome.report(follower)));
        }
    }

    /// Reports the failure of an execution to the calls that wait for it, or lets the next of them run.
    static void failed(Execution first, Failure failure) {
        @Nullable Keyed keyed = first.family().keyed();
        if (keyed == null) {
            return;
        }
        boolean isRepeatable =
                !failure.mayHaveRun() || first.function().traits().idempotent();
        boolean isOfCaller = failure instanceof Failure.Cancelled
                || failure instanceof Failure.TimedOut
                || (failure instanceof Failure.NotStarted
                        && first instanceof RemoteExecution remote
                        && remote.hasLostCaller());
        boolean settles = !isRepeatable
                || failure instanceof Failure.Threw
                || (failure instanceof Failure.Incompatible && failure.mayHaveRun());
        KeyMemory.Remembered outcome = KeyMemory.failure(failure, first.attempt());
        List<Execution> again = new ArrayList<>();
        for (Execution follower : keyed.ended(settles ? outcome : null)) {
            if (settles ? isRetryAfter(outcome, follower) : isOfCaller) {
                again.add(follower);
            } else {
                end(follower, () -> outcome.report(follower));
            }
        }
        if (!again.isEmpty()) {
            Thread.startVirtualThread(() -> again.forEach(each -> keyed.owner.admitAgain(each, keyed.key)));
        }
    }

    private void admitAgain(Execution follower, KeyMemory.Key key) {
        if (isFirst(follower, key.text())) {
            follower.node.executions().admitAfterWaiting(follower);
        } else {
            Executions.checkWaiting(follower);
        }
    }

    /// Ends an execution with the outcome of another one, without running it.
    ///
    /// @param reporting returns null, or a failure if there is no result
    private static void end(Execution follower, Supplier<@Nullable Failure> reporting) {
        if (follower.claimEnd()) {
            @Nullable Failure failure = reporting.get();
            if (CallRecorder.isOn()) {
                CallRecorder.neverRan(follower, failure);
            }
            follower.setBits(Lifecycle.RELEASED);
            follower.forget();
        }
    }

    /// Whether an execution waits for the first one with its key.
    static boolean isFollowing(Execution execution) {
        @Nullable Family members = execution.familyOrNull();
        return members != null && members.isFollowing() && !execution.isStarted();
    }
}
