package dev.hypha.alerts.console;

import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.alerts.internal.watch.Observation;
import dev.hypha.alerts.internal.watch.Symptom;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.NodeChange;
import dev.hypha.cluster.Operator;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.NodeTotals;
import dev.hypha.core.TaskQuery;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks the workers for their totals and their tasks.
final class ClusterReader {
    private static final int TASKS_NAMED = 5;
    private static final int TASKS_ASKED = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final ClusterRuntime runtime;
    private final Operator operator;

    ClusterReader(ClusterRuntime runtime) {
        this.runtime = runtime;
        this.operator = runtime.operator().waiting(PATIENCE);
    }

    private Map<NodeId, ClusterNode> workers() {
        return runtime.view().present().stream()
                .filter(node -> node.facts().runsCalls() && node.state() != ClusterNode.State.SUSPECT)
                .collect(Collectors.toMap(ClusterNode::id, node -> node));
    }

    Observation observe(List<KeyedFinding> findings) throws InterruptedException {
        Map<NodeId, ClusterNode> workers = workers();
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Answers<NodeTotals> answers = operator.asking(workers.keySet()).totals();
        Map<String, Observation.Report> reports = new TreeMap<>();
        workers.forEach((id, node) -> Optional.ofNullable(answers.answered().get(id))
                .ifPresent(totals ->
                        reports.put(id.name(), new Observation.Report(node.incarnation(), takesCalls(node), totals))));
        return new Observation(
                now, reports, reports.size() + answers.unanswered().size() < workers.size(), findings);
    }

    private static boolean takesCalls(ClusterNode node) {
        return node.state() == ClusterNode.State.ACTIVE
                && node.facts().taints().stream().noneMatch(taint -> taint.key().equals(NodeChange.CORDONED));
    }

    /// The latest failures for a function that fails. Otherwise the longest of the tasks that run or have just ended.
    List<String> tasksOf(Symptom symptom) throws InterruptedException {
        if (symptom.node().isEmpty() && symptom.function().isEmpty()) {
            return List.of();
        }
        Operator asked = operator.asking(workers().keySet().stream()
                .filter(id -> symptom.node().filter(it -> !it.equals(id.name())).isEmpty())
                .toList());
        String function = symptom.function().orElse("");
        boolean fails = symptom.function().isPresent() && symptom.finding().severity() == Finding.Severity.FAILING;
        List<OutcomeKind> outcomes = Stream.of(OutcomeKind.values())
                .filter(it -> !fails || EndedTask.isFailure(it))
                .toList();
        Map<TaskId, Duration> ages = new HashMap<>();
        asked
                .ended(new EndedQuery(function, "", outcomes, fails ? TASKS_NAMED : TASKS_ASKED))
                .answered()
                .values()
                .stream()
                .flatMap(each -> each.tasks().stream())
                .filter(task -> (function.isEmpty() || task.function().equals(function))
                        && (fails || task.ending().at().isAfter(symptom.since())))
                .forEach(task -> ages.put(task.id(), task.times().age()));
        if (!fails || ages.isEmpty()) {
            asked.tasks(new TaskQuery(function, List.of(), false, TASKS_NAMED)).answered().values().stream()
                    .flatMap(page -> page.tasks().stream())
                    .filter(task -> (function.isEmpty() || task.function().equals(function))
                            && !FunctionInfo.isInternal(task.function()))
                    .forEach(task -> ages.put(task.id(), task.times().age()));
        }
        return ages.entrySet().stream()
                .sorted(Map.Entry.<TaskId, Duration>comparingByValue().reversed())
                .limit(TASKS_NAMED)
                .map(each -> each.getKey().toString())
                .toList();
    }
}
