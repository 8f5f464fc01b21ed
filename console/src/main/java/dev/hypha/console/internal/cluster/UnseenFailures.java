package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.EndedTask;
import dev.hypha.core.FunctionActivity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The findings about calls that were lost or could not start. No worker has a failed attempt of these.
final class UnseenFailures {
    private UnseenFailures() {}

    /// @param callers the counts of each caller, by function
    static List<KeyedFinding> findings(
            Collection<Map<String, FunctionActivity.Ended>> callers, Predicate<NodeId> mayRead) {
        Map<String, List<FunctionActivity.Ended>> functions = new TreeMap<>();
        callers.forEach(caller -> caller.forEach((function, counts) -> {
            if (counts.lastFailure()
                    .filter(call -> mayRead.test(call.place().node()))
                    .isPresent()) {
                functions.computeIfAbsent(function, _ -> new ArrayList<>()).add(counts);
            }
        }));
        return functions.values().stream().map(UnseenFailures::finding).toList();
    }

    private static KeyedFinding finding(List<FunctionActivity.Ended> counts) {
        long calls = counts.stream()
                .mapToLong(FunctionActivity.Ended::failedRecently)
                .sum();
        EndedTask latest = counts.stream()
                .flatMap(each -> each.lastFailure().stream())
                .max(Comparator.comparing(call -> call.ending().at()))
                .orElseThrow();
        Finding finding = new Finding(
                Finding.Severity.FAILING,
                FunctionDiagnosis.withoutPackages(latest.function()) + " has calls without a result",
                Finding.text(calls, "call") + (calls == 1 ? " was" : " were") + " lost or could not start in the last "
                        + Finding.text(FunctionActivity.RECENT) + ". The latest: "
                        + FunctionDiagnosis.withoutPackages(
                                latest.ending().failure().orElseThrow()),
                FunctionDiagnosis.link(latest.function()) + "&show=failed");
        return FunctionDiagnosis.keyed("calls-lost", latest.function(), calls, finding);
    }
}
