package dev.hypha.core;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What the tasks of one function wait for on a node. It tells a slow function from one that waits for a slow one.
///
/// @param awaited the functions of the calls for which the oldest of its waiting tasks waits, sorted
/// @param longestOwnRun how long the oldest of its tasks has run that do not wait for calls; zero if there is none
public record FunctionWaits(List<String> awaited, Duration longestOwnRun) {
    /// Copies the list.
    public FunctionWaits {
        awaited = List.copyOf(awaited);
    }

    /// Sums up the tasks of one function.
    ///
    /// @param started its tasks that have started
    /// @return empty if none of them waits for calls
    static Optional<FunctionWaits> of(Collection<Execution> started) {
        long longestOwn = started.stream()
                .filter(each -> !waitsForCalls(each))
                .mapToLong(Execution::busyMillis)
                .max()
                .orElse(0);
        return started.stream()
                .filter(FunctionWaits::waitsForCalls)
                .max(Comparator.comparingLong(Execution::busyMillis))
                .map(oldest -> new FunctionWaits(
                        TaskDetails.Kin.of(oldest).children().stream()
                                .map(TaskDetails.Child::function)
                                .distinct()
                                .sorted()
                                .toList(),
                        Duration.ofMillis(longestOwn)));
    }

    private static boolean waitsForCalls(Execution execution) {

        return execution.isBlocked() && execution.hasChildren();
    }
}
