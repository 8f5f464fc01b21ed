package dev.hypha.core;

import dev.hypha.TaskId;
import dev.hypha.core.NodeTimeline.Run;
import dev.hypha.core.internal.inspection.CoarseClock;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes one [NodeTimeline] from the calls and the history of a node.
final class TimelineSearch {
    /// Long runs show most of a node's busy time, and all stragglers.
    private static final Comparator<Run> PREFERRED =
            Comparator.comparing((Run run) -> run.use().isEmpty()).thenComparing(Run::ran, Comparator.reverseOrder());

    private final Executions executions;
    private final UnsentCalls unsent;
    private final TaskHistory history;
    private final CoarseClock clock;
    private final TimelineQuery query;
    private final Map<Attempt, Run> runs = new HashMap<>();
    private int queued;

    private record Attempt(TaskId id, int number) {}

    TimelineSearch(
            Executions executions, UnsentCalls unsent, TaskHistory history, CoarseClock clock, TimelineQuery query) {
        this.executions = executions;
        this.unsent = unsent;
        this.history = history;
        this.clock = clock;
        this.query = query;
    }

    NodeTimeline find() {
        // In this order, an attempt that ends meanwhile is not missed, and appears in its latest state.
        executions.all().stream().filter(this::selects).forEach(this::addLive);
        history.forEachRun(query, clock, this::addEnded);
        executions.processors().abandoned().stream()
                .filter(this::selects)
                .forEach(each -> add(each, ProcessorUse.COMPUTES));

        List<Run> all = runs.values().stream().sorted(PREFERRED).toList();
        return new NodeTimeline(
                ProcessorLoad.of(executions, unsent, this::selects),
                queued,
                all.stream()
                        .limit(query.limit())
                        .sorted(Comparator.comparing(Run::startedAgo).reversed().thenComparing(Run::ran))
                        .toList(),
                Stream.concat(all.stream().skip(query.limit()).map(Run::endedAgo), history.completeFor(query).stream())
                        .min(Comparator.naturalOrder()));
    }

    /// Hypha's own calls last as long as their jobs, so they count only while they use a processor.
    private boolean selects(Execution call) {
        String function = call.function().name();
        return call.isListed()
                && query.matches(function, call.caller())
                && (!FunctionNames.isInternal(function) || Sampling.isComputing(call));
    }

    private void addLive(Execution call) {
        if (call.isStarted()) {
            ProcessorUse.of(call, executions.queue()).ifPresent(use -> add(call, use));
        } else {
            queued++;
        }
    }

    private void add(Execution call, ProcessorUse use) {
        Attempt attempt = new Attempt(call.id(), call.attempt());
        Duration ran = Duration.ofMillis(call.runMillis());
        Optional<OutcomeKind> outcome = Optional.ofNullable(runs.get(attempt)).flatMap(Run::outcome);
        runs.put(attempt, new Run(call.id(), call.function().name(), call.name(), ran, ran, outcome, Optional.of(use)));
    }

    private void addEnded(EndedTask task, Duration ago) {
        Duration ran = task.times().age().minus(task.times().queued());
        runs.put(
                new Attempt(task.id(), task.attempt()),
                new Run(
                        task.id(),
                        task.function(),
                        task.name(),
                        ago.plus(ran),
                        ran,
                        Optional.of(task.ending().kind()),
                        Optional.empty()));
    }
}
