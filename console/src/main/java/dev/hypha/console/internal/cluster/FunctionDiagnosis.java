package dev.hypha.console.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.NodeId;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Finding.Severity;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.FunctionWaits;
import dev.hypha.core.ProcessorLoad;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of the [Diagnosis] that decides which functions fail, are slow, or wait to start. A function that is slow
/// only because it waits for another one is named in the finding of that one.
final class FunctionDiagnosis {
    /// Shorter tasks are never slow.
    static final Duration NOTICEABLE = Duration.ofSeconds(2);

    private static final int TIMES_USUAL = 3;
    private static final int NODES_NAMED_MAX = 3;
    private static final Duration RESOLUTION = Duration.ofMillis(20);
    private static final Pattern PACKAGE = Pattern.compile("(?<!\\S)(?:[a-z]\\w*\\.)++(?=[A-Z][a-z])");

    private final List<WorkerState> workers;
    private final SortedMap<String, FunctionActivity> functions;

    /// For each function that only waits, the function that holds it up. It has no cycles.
    private final Map<String, String> heldUpBy = new TreeMap<>();

    private FunctionDiagnosis(List<WorkerState> workers) {
        this.workers = workers;
        this.functions = WorkerState.functions(workers);
        functions.keySet().removeIf(FunctionInfo::isInternal); // these run as long as their jobs
    }

    static List<KeyedFinding> of(List<WorkerState> workers) {
        FunctionDiagnosis diagnosis = new FunctionDiagnosis(workers);
        diagnosis.functions.keySet().forEach(diagnosis::findWhatHoldsUp);
        List<KeyedFinding> findings = new ArrayList<>();
        diagnosis.functions.forEach((name, activity) -> {
            diagnosis
                    .failing(name, activity.ended())
                    .ifPresent(it -> findings.add(
                            keyed("function-fails", name, activity.ended().failedRecently(), it)));
            // A function without a success may well take that long.
            String slow = activity.ended().usual().isPresent() ? "task-stuck" : "task-long";
            diagnosis.slow(name, activity).ifPresent(it -> findings.add(keyed(slow, name, 1, it)));
            diagnosis
                    .queued(name, activity)
                    .ifPresent(it -> findings.add(
                            keyed("function-waits", name, activity.load().queued(), it)));
        });
        return findings;
    }

    static KeyedFinding keyed(String rule, String function, long count, Finding finding) {
        return new KeyedFinding(rule, function, Optional.empty(), Optional.of(function), count, finding);
    }

    static String withoutPackages(String text) {
        return PACKAGE.matcher(text).replaceAll("");
    }

    // ---- causes

    private FunctionActivity activityOf(String function) {
        return functions.getOrDefault(function, FunctionActivity.NONE);
    }

    private boolean isSlow(String function, Duration ran) {
        Duration usual = activityOf(function).ended().usual().orElse(Duration.ZERO);
        return ran.compareTo(NOTICEABLE) >= 0 && ran.compareTo(usual.multipliedBy(TIMES_USUAL)) > 0;
    }

    private boolean isSlow(String function) {
        return isSlow(function, activityOf(function).longestRun());
    }

    private boolean waitsToStart(String function) {
        return activityOf(function).longestWait().compareTo(NOTICEABLE) >= 0;
    }

    /// A function only waits if it does so on every node where it is slow.
    private void findWhatHoldsUp(String function) {
        List<Optional<String>> causes = workers.stream()
                .filter(worker -> isSlow(function, worker.activityOf(function).longestRun()))
                .map(worker -> Optional.ofNullable(worker.details().waits().get(function))
                        .flatMap(waits -> causeAmong(waits, function)))
                .toList();
        if (!causes.isEmpty() && causes.stream().allMatch(Optional::isPresent)) {
            heldUpBy.put(function, causes.getFirst().orElseThrow());
        }
    }

    private Optional<String> causeAmong(FunctionWaits waits, String function) {
        return waits.awaited().stream()
                .filter(_ -> !isSlow(function, waits.longestOwnRun()))
                .filter(awaited -> isSlow(awaited) || waitsToStart(awaited))
                .filter(awaited -> !rootOf(awaited).equals(function))
                .findFirst();
    }

    private String rootOf(String function) {
        return heldUpBy.containsKey(function) ? rootOf(heldUpBy.get(function)) : function;
    }

    /// The sentence that names the functions which a function holds up; empty if there are none.
    private String consequences(String function) {
        List<String> waiting = heldUpBy.keySet().stream()
                .filter(each -> !each.equals(function) && rootOf(each).equals(function))
                .map(FunctionDiagnosis::withoutPackages)
                .toList();
        return waiting.isEmpty() ? "" : " It holds up " + String.join(", ", waiting) + ".";
    }

    // ---- findings

    private Optional<Finding> failing(String function, FunctionActivity.Ended ended) {
        return ended.lastFailure()
                .flatMap(task -> task.ending().failure())
                .map(failure -> new Finding(
                        Severity.FAILING,
                        withoutPackages(function) + " fails",
                        Finding.text(ended.failedRecently(), "attempt") + " failed in the last "
                                + Finding.text(FunctionActivity.RECENT) + where(function) + ". The latest: "
                                + withoutPackages(failure),
                        link(function) + "&show=failed-attempts"));
    }

    private String where(String function) {
        Map<NodeId, Integer> byNode = WorkerState.recentFailures(workers, function);
        if (byNode.size() == 1) {
            return ", on " + byNode.keySet().iterator().next();
        }
        Stream<String> most = byNode.entrySet().stream()
                .sorted(Map.Entry.<NodeId, Integer>comparingByValue().reversed())
                .limit(NODES_NAMED_MAX)
                .map(each -> String.format(Locale.ROOT, "%,d on %s", each.getValue(), each.getKey()));
        return most.collect(
                Collectors.joining(", ", ": ", byNode.size() > NODES_NAMED_MAX ? ", the rest elsewhere" : ""));
    }

    private Optional<Finding> slow(String function, FunctionActivity activity) {
        if (!isSlow(function) || heldUpBy.containsKey(function)) {
            return Optional.empty();
        }
        Optional<Duration> usual = activity.ended().usual();
        String comparison = usual.map(time -> "nine of ten take at most " + Finding.text(time.plus(RESOLUTION)))
                .orElse("none has succeeded yet to compare it with");
        return Optional.of(new Finding(
                Severity.SLOW,
                withoutPackages(function) + (usual.isPresent() ? " is slow" : " may be slow"),
                "Its oldest task has run for " + Finding.text(activity.longestRun()) + "; " + comparison + "."
                        + consequences(function),
                link(function)));
    }

    private Optional<Finding> queued(String function, FunctionActivity activity) {
        if (!waitsToStart(function)) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Severity.SLOW,
                withoutPackages(function) + " waits to start",
                Finding.text(activity.load().queued(), "task")
                        + " cannot start yet " + whyQueued(function) + "; the oldest has waited for "
                        + Finding.text(activity.longestWait()) + "." + consequences(function),
                link(function) + "&show=queued"));
    }

    private String whyQueued(String function) {
        boolean lacksProcessor = workers.stream()
                .flatMap(worker -> worker.details().processors().stream())
                .anyMatch(load -> load.functions()
                                .getOrDefault(function, ProcessorLoad.Calls.NONE)
                                .waitingForProcessor()
                        > 0);
        List<String> limits = workers.stream()
                .flatMap(worker -> worker.details().limits().stream()
                        .filter(limit -> limit.function().equals(function))
                        .map(limit -> worker.member().id() + " runs " + limit.describe()))
                .toList();
        if (limits.isEmpty()) {
            return lacksProcessor ? "for lack of a processor" : "for lack of a slot, a resource or a node";
        }
        return (lacksProcessor ? "for lack of a processor, and " : "") + "because of the function's limit ("
                + limits.stream().limit(NODES_NAMED_MAX).collect(Collectors.joining("; "))
                + (limits.size() > NODES_NAMED_MAX ? "; more nodes have one)" : ")");
    }

    static String link(String function) {
        return "tasks?function=" + URLEncoder.encode(function, UTF_8);
    }
}
