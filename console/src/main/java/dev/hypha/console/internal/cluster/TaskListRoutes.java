package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.NamedTasks;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.TaskQuery;
import dev.hypha.core.TaskSearch;
import dev.hypha.spi.OutcomeKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Lists tasks. Each node filters all of its tasks before it applies the limit, so totals are exact.
final class TaskListRoutes {
    static final QueryParameter<String> FUNCTION = QueryParameter.text("function", "A part of the function's name.");
    static final QueryParameter<String> NODE = QueryParameter.text("node", "The name of a node.");
    static final QueryParameter<String> NAME =
            QueryParameter.text("name", "A part of the call's name, in any letter case.");
    private static final QueryParameter<List<TaskInfo.State>> STATE =
            QueryParameter.choices("state", "The states to list.", TaskInfo.State.class);
    private static final QueryParameter<List<OutcomeKind>> OUTCOME =
            QueryParameter.choices("outcome", "The outcomes to list.", OutcomeKind.class);

    private final ClusterWatch watch;
    private final FailureCopies failures;

    record TaskList(List<LiveAttempt> tasks, long total, List<Unanswered> unanswered) {}

    /// @param notKept the number of ended tasks that the nodes do not remember, whatever the filters are
    record EndedList(List<EndedAttempt> tasks, long total, long notKept, List<Unanswered> unanswered) {}

    TaskListRoutes(ClusterWatch watch, FailureCopies failures) {
        this.watch = watch;
        this.failures = failures;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/tasks", "Lists the tasks that run or wait, oldest first.")
                        .query(FUNCTION, NAME, STATE, NODE, QueryParameter.LIMIT)
                        .answers(TaskList.class, this::live),
                Route.get("/ended-tasks", "Lists the ended attempts that are remembered, latest first.")
                        .query(FUNCTION, NAME, OUTCOME, NODE, QueryParameter.LIMIT)
                        .answers(EndedList.class, this::ended));
    }

    private TaskList live(ApiRequest request) throws InterruptedException {
        int limit = request.get(QueryParameter.LIMIT).intValue();
        TaskSearch search = new TaskSearch(
                new TaskQuery(request.get(FUNCTION), request.get(STATE), false, limit), request.get(NAME));
        Inquiry inquiry = watch.inquiry(request.user(), request.get(NODE));
        Collection<NamedTasks> pages =
                inquiry.ask(operator -> operator.find(search)).values();
        List<LiveAttempt> oldest = pages.stream()
                .flatMap(page -> page.tasks().stream())
                .map(each -> LiveAttempt.of(each.task(), each.name()))
                .sorted(Comparator.comparing(LiveAttempt::ageSeconds)
                        .reversed()
                        .thenComparingLong(task -> task.id().sequence()))
                .limit(limit)
                .toList();
        List<TaskId> ids = oldest.stream().map(LiveAttempt::id).toList();
        return new TaskList(
                oldest.stream().map(inquiry.processorUses(ids)).toList(),
                pages.stream().mapToLong(NamedTasks::total).sum(),
                inquiry.unanswered());
    }

    private EndedList ended(ApiRequest request) throws InterruptedException {
        EndedQuery query = new EndedQuery(
                request.get(FUNCTION),
                request.get(NAME),
                request.get(OUTCOME),
                request.get(QueryParameter.LIMIT).intValue());
        Inquiry inquiry = watch.inquiry(request.user(), request.get(NODE));
        Map<NodeId, EndedTasks> pages = inquiry.ask(operator -> operator.ended(query));
        List<WorkerState> asked = watch.workers(request.user()).stream()
                .filter(worker -> request.get(NODE).isEmpty()
                        || request.get(NODE).equals(worker.id().name()))
                .toList();
        List<EndedTask> copies = failures.forgottenBy(asked, pages.keySet(), query);
        List<EndedAttempt> latest = Stream.concat(
                        copies.stream(), pages.values().stream().flatMap(page -> page.tasks().stream()))
                .map(EndedAttempt::of)
                .sorted(Comparator.comparing(EndedAttempt::ended).reversed())
                .limit(query.limit())
                .toList();
        return new EndedList(
                latest,
                copies.size()
                        + pages.values().stream().mapToLong(EndedTasks::total).sum(),
                pages.values().stream().mapToLong(EndedTasks::notKept).sum(),
                inquiry.unanswered());
    }
}
