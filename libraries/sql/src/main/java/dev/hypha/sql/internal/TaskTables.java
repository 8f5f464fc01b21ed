package dev.hypha.sql.internal;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.NamedTask;
import dev.hypha.core.Node;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.TaskQuery;
import dev.hypha.core.TaskSearch;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Scan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// The tables of tasks that run or wait, and of those that have ended.
public final class TaskTables implements TableProvider {
    /// The most that a worker returns to an operator.
    private static final int PAGE = 100_000;

    /// The resolution of the ages of tasks.
    private static final Duration TICK = Duration.ofMillis(20);

    record TaskRow(
            TaskId id,
            String function,
            Optional<String> name,
            int attempt,
            TaskInfo.State state,
            NodeId node,
            NodeId caller,
            Duration ageSeconds,
            Duration queuedSeconds,
            long progressDone,
            long progressTotal,
            String progressMessage) {}

    record EndedRow(
            TaskId id,
            String function,
            Optional<String> name,
            int attempt,
            OutcomeKind outcome,
            boolean failed,
            Optional<String> failure,
            NodeId node,
            NodeId caller,
            Instant endedAt,
            Duration runSeconds,
            Duration queuedSeconds) {}

    /// For [java.util.ServiceLoader].
    public TaskTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(
                new Table<>(
                        "tasks",
                        "The tasks that run or wait.",
                        TaskRow.class,
                        TaskTables::readAsOperator,
                        Optional.of(TaskTables::readOnWorker)),
                Table.of(
                        "ended_tasks",
                        "The ended attempts that workers remember: failures, slow ones, and a sample of the others.",
                        EndedRow.class,
                        TaskTables::readEnded));
    }

    private static void readOnWorker(Scan scan, Consumer<TaskRow> rows) {
        ((Node) scan.runtime()).inspection().forEachTask(task -> add(task, scan, rows));
    }

    private static void readAsOperator(ClusterScan scan, Consumer<TaskRow> rows) throws InterruptedException {
        scan.answered(scan.operator().find(new TaskSearch(new TaskQuery("", List.of(), false, PAGE), "")))
                .forEach((node, page) -> {
                    page.tasks().forEach(task -> add(task, scan, rows));
                    if (scan.columns().contains("name")) {
                        scan.note(
                                "node " + node
                                        + " is read as by 'hypha task ls'; if its release knows no names of calls, name is NULL");
                    }
                    if (page.total() > page.tasks().size()) {
                        scan.missing(
                                node,
                                "it lists only the oldest " + PAGE + " of its " + page.total()
                                        + " tasks, because it drains or has no SQL");
                    }
                });
    }

    /// Leaves out a later attempt that has begun during the query: another node may have listed the one before it.
    private static void add(NamedTask named, Scan scan, Consumer<TaskRow> rows) {
        TaskInfo task = named.task();
        if (task.attempt() == 1 || task.times().age().compareTo(scan.elapsed().plus(TICK)) >= 0) {
            rows.accept(new TaskRow(
                    task.id(),
                    task.function(),
                    named.name(),
                    task.attempt(),
                    task.state(),
                    task.place().node(),
                    task.caller(),
                    task.times().age(),
                    task.times().queued(),
                    task.progress().done(),
                    task.progress().total(),
                    task.progress().message()));
        }
    }

    private static void readEnded(ClusterScan scan, Consumer<EndedRow> rows) throws InterruptedException {
        String function = scan.values("function")
                .filter(names -> names.size() == 1)
                .map(List::getFirst)
                .orElse("");
        long notKept = 0;
        EndedQuery query = new EndedQuery(function, "", List.of(), Integer.MAX_VALUE);
        for (EndedTasks page : scan.answered(
                        scan.operator().asking(scan.workers()).ended(query))
                .values()) {
            notKept += page.notKept();
            page.tasks()
                    .forEach(it -> rows.accept(new EndedRow(
                            it.id(),
                            it.function(),
                            it.name(),
                            it.attempt(),
                            it.ending().kind(),
                            EndedTask.isFailure(it.ending().kind()),
                            it.ending().failure(),
                            it.place().node(),
                            it.place().caller(),
                            it.ending().at(),
                            it.times().age().minus(it.times().queued()),
                            it.times().queued())));
        }
        if (notKept > 0) {
            scan.note(String.format(
                    Locale.ROOT,
                    "ended_tasks is a sample: the workers do not remember %,d other tasks, mostly short successes",
                    notKept));
        }
    }
}
