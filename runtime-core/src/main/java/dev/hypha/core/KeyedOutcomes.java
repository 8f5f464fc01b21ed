package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.MissingChild;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.callee.KeyMemory;
import dev.hypha.spi.StableHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs only the first of several calls with the same idempotency key. Calls that arrive while it runs, or later,
/// receive its outcome from the [KeyMemory].
///
/// An idempotent function runs again for a retry, and when its run has ended only because of its own caller.
final class KeyedOutcomes {
    private final Map<KeyMemory.Key, Run> running = new HashMap<>();
    private final KeyMemory ended;

    /// The first call with a key, and the calls that wait for its outcome.
    private record Run(Execution first, Set<Execution> followers) {}

    /// @param bytesMax the limit for the remembered outcomes
    KeyedOutcomes(long bytesMax) {
        this.ended = new KeyMemory(bytesMax);
    }

    /// The versions of a unit share their keys, so that an activation does not run a call again.
    private static KeyMemory.Key keyOf(Execution call) {
        long unit = call.unit.isClassPath() ? 0 : StableHash.of(call.unit.name());
        return new KeyMemory.Key(call.function().id() ^ unit, call.key());
    }

    /// Registers a call with a key, unless that has been done.
    ///
    /// @return true if it must run; otherwise it receives the outcome of the first one
    synchronized boolean isFirst(Execution call) {
        KeyMemory.Key key = keyOf(call);
        @Nullable Run run = running.get(key);
        if (run != null) {
            if (run.first.equals(call)) {
                return true;
            }
            run.followers.add(call);
            call.state().waitFor(Wait.KEY);
            return false;
        }
        KeyMemory.@Nullable Remembered known = ended.get(key);
        if (known == null || isRetryAfter(known, call)) {
            running.put(key, new Run(call, new LinkedHashSet<>()));
            return true;
        }
        Thread.startVirtualThread(() -> end(call, known)); // it may have to decode
        return false;
    }

    /// Whether a call is a later attempt than the one that has failed. Callers that retry side by side so share each
    /// attempt.
    private static boolean isRetryAfter(KeyMemory.Remembered outcome, Execution call) {
        return outcome.failedAttempt() > 0
                && call.attempt() > outcome.failedAttempt()
                && call.function().traits().idempotent();
    }

    /// Removes a call that waits for another one.
    ///
    /// @return true if it waited until now
    synchronized boolean remove(Execution follower) {
        @Nullable Run run = running.get(keyOf(follower));
        return run != null && run.followers.remove(follower) && follower.state().leave(Wait.KEY);
    }

    /// Reports the outcome of a call to those that wait for it, or lets the next of them run.
    ///
    /// @param failure null if the value is its result
    void ended(Execution call, @Nullable Object value, @Nullable Failure failure) {
        if (call.key().isEmpty() || !runsKey(call)) {
            return;
        }
        if (failure != null) {
            failed(call, failure);
            return;
        }
        KeyMemory.Remembered outcome = ended.result(call.function(), call.unit.values(), value);
        for (Execution follower : endRun(call, outcome)) {
            if (follower.unit.equals(call.unit)) {
                Endings.end(follower, value, null);
            } else {
                end(follower, outcome);
            }
        }
    }

    private synchronized boolean runsKey(Execution call) {
        @Nullable Run run = running.get(keyOf(call));
        return run != null && run.first.equals(call);
    }

    private void failed(Execution first, Failure failure) {
        boolean isRepeatable =
                !failure.mayHaveRun() || first.function().traits().idempotent();
        boolean isOfCaller = failure instanceof Failure.Cancelled
                || failure instanceof Failure.TimedOut
                || (failure instanceof Failure.NotStarted && first.hasLostCaller());
        boolean lacksChild = MissingChild.isMarked(failure, first.id()); // each follower needs its own mark
        boolean settles = !lacksChild
                && (!isRepeatable
                        || failure instanceof Failure.Threw
                        || (failure instanceof Failure.Incompatible && failure.mayHaveRun()));
        KeyMemory.Remembered outcome = KeyMemory.failure(failure, first.attempt());
        List<Execution> again = new ArrayList<>();
        for (Execution follower : endRun(first, settles ? outcome : null)) {
            if (settles ? isRetryAfter(outcome, follower) : isOfCaller || lacksChild) {
                again.add(follower);
            } else {
                Endings.fail(follower, failure);
            }
        }
        if (!again.isEmpty()) {
            Thread.startVirtualThread(() -> again.forEach(first.host.admission()::admitAgain));
        }
    }

    /// @param outcome what later calls receive; null if the next one runs
    /// @return the calls that waited, which belong to this thread now
    private synchronized Set<Execution> endRun(Execution first, KeyMemory.@Nullable Remembered outcome) {
        KeyMemory.Key key = keyOf(first);
        if (outcome != null) {
            ended.put(key, outcome);
        }
        Set<Execution> followers = Objects.requireNonNull(running.remove(key)).followers;
        followers.forEach(each -> each.state().leave(Wait.KEY));
        return followers;
    }

    private static void end(Execution follower, KeyMemory.Remembered outcome) {
        try {
            Endings.end(follower, outcome.read(follower.function(), follower.unit.values(), follower.node()), null);
        } catch (CallRefusedException e) {
            Endings.fail(follower, e.failure());
        }
    }

    /// The calls that wait for another one.
    synchronized List<Execution> waiting() {
        return running.values().stream().flatMap(run -> run.followers.stream()).toList();
    }

    synchronized int running() {
        return running.size();
    }
}
