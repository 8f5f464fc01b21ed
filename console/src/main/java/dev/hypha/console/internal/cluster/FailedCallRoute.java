package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.FailedCalls;
import dev.hypha.spi.OutcomeKind;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the calls that have failed, however many attempts each has had.
///
/// A call's caller knows that best. But only workers and the clients in the console's own JVM can be asked. For the
/// calls of other callers, the list has the last attempt that the workers know, if that has failed.
final class FailedCallRoute {
    /// What a node remembers.
    private static final int ALL = 1_000;

    private final ClusterWatch watch;
    private final FailureCopies copies;

    /// @param attempts the number of its last attempt
    /// @param node where that attempt was; the caller if it was on no node
    /// @param confirmed false if its caller cannot be asked, so that another attempt may follow or be unknown
    record FailedCall(
            TaskId id,
            String function,
            Optional<String> name,
            OutcomeKind outcome,
            int attempts,
            NodeId node,
            NodeId caller,
            Instant ended,
            Optional<String> failure,
            boolean confirmed) {
        static FailedCall of(EndedTask task, boolean confirmed) {
            return new FailedCall(
                    task.id(),
                    task.function(),
                    task.name(),
                    task.ending().kind(),
                    task.attempt(),
                    task.place().node(),
                    task.place().caller(),
                    task.ending().at(),
                    task.ending().failure(),
                    confirmed);
        }
    }

    /// @param notKept the number of further failed calls of the selected functions, which their callers have forgotten
    /// @param attemptsNotKept the forgotten failed attempts, of all functions, whose callers cannot be asked
    record FailedCallList(
            List<FailedCall> calls, long total, long notKept, long attemptsNotKept, List<Unanswered> unanswered) {}

    FailedCallRoute(ClusterWatch watch, FailureCopies copies) {
        this.watch = watch;
        this.copies = copies;
    }

    Route route() {
        return Route.get("/failed-calls", "Lists the calls whose last attempt has failed, latest first.")
                .query(TaskListRoutes.FUNCTION, TaskListRoutes.NAME, TaskListRoutes.NODE, QueryParameter.LIMIT)
                .answers(FailedCallList.class, this::list);
    }

    private FailedCallList list(ApiRequest request) throws InterruptedException {
        User user = request.user();
        int limit = request.get(QueryParameter.LIMIT).intValue();
        Optional<NodeId> only = Optional.of(request.get(TaskListRoutes.NODE))
                .filter(name -> !name.isEmpty())
                .map(name -> watch.worker(name).id());
        Predicate<EndedTask> isShown = task -> user.mayRead(task.place().node())
                && only.stream().allMatch(task.place().node()::equals);
        // Callers cannot select by node, so then all is fetched, and the total stays exact.
        boolean selectsNodes =
                only.isPresent() || watch.workers(user).size() < watch.workers().size();

        Inquiry inquiry = watch.inquiry(user, "");
        EndedQuery query = query(request, selectsNodes ? ALL : limit);
        Map<NodeId, FailedCalls> callers =
                new HashMap<>(inquiry.ask(operator -> operator.failures().calls(query)));
        watch.ownCallers().forEach((node, failures) -> callers.put(node, failures.calls(query)));
        Set<Long> origins = callers.values().stream().map(FailedCalls::origin).collect(Collectors.toSet());
        List<EndedTasks> pages =
                callers.values().stream().map(FailedCalls::calls).toList();

        List<FailedCall> calls = Stream.concat(
                        pages.stream()
                                .flatMap(page -> page.tasks().stream())
                                .filter(isShown)
                                .map(task -> FailedCall.of(task, true)),
                        withoutLaterAttempt(attemptsOfOthers(request, inquiry, callers, origins), inquiry)
                                .filter(isShown)
                                .map(task -> FailedCall.of(task, false)))
                .sorted(Comparator.comparing(FailedCall::ended).reversed())
                .toList();
        return new FailedCallList(
                calls.stream().limit(limit).toList(),
                calls.size()
                        + pages.stream()
                                .mapToLong(page -> page.total() - page.tasks().size())
                                .sum(),
                pages.stream().mapToLong(EndedTasks::notKept).sum(),
                callers.values().stream()
                        .flatMap(each -> each.attemptOrigins().entrySet().stream())
                        .filter(each -> !origins.contains(each.getKey()))
                        .mapToLong(Map.Entry::getValue)
                        .sum(),
                inquiry.unanswered());
    }

    private static EndedQuery query(ApiRequest request, int limit) {
        return new EndedQuery(
                request.get(TaskListRoutes.FUNCTION), request.get(TaskListRoutes.NAME), FailureCopies.FAILURES, limit);
    }

    /// The failed attempts whose callers have not answered.
    private List<EndedTask> attemptsOfOthers(
            ApiRequest request, Inquiry inquiry, Map<NodeId, FailedCalls> callers, Set<Long> origins)
            throws InterruptedException {
        EndedQuery query = query(request, ALL);
        Set<NodeId> withoutSuch = new HashSet<>(callers.keySet());
        withoutSuch.removeIf(node -> !origins.containsAll(
                Objects.requireNonNull(callers.get(node)).attemptOrigins().keySet()));
        Map<NodeId, EndedTasks> pages = inquiry.ask(operator -> operator.asking(operator.workers().stream()
                        .filter(node -> !withoutSuch.contains(node))
                        .toList())
                .ended(query));
        Set<NodeId> answered = new HashSet<>(withoutSuch);
        answered.addAll(pages.keySet());
        return Stream.concat(
                        copies.forgottenBy(watch.workers(request.user()), answered, query).stream(),
                        pages.values().stream().flatMap(page -> page.tasks().stream()))
                .filter(task -> !origins.contains(task.id().origin()))
                .toList();
    }

    private static Stream<EndedTask> withoutLaterAttempt(List<EndedTask> attempts, Inquiry inquiry)
            throws InterruptedException {
        Map<TaskId, EndedTask> last = new HashMap<>();
        attempts.forEach(
                task -> last.merge(task.id(), task, BinaryOperator.maxBy(Comparator.comparingInt(EndedTask::attempt))));
        if (last.isEmpty()) {
            return Stream.empty();
        }
        Collection<Map<TaskId, Integer>> latest = inquiry.ask(
                        operator -> operator.failures().latestAttempts(last.keySet()))
                .values();
        return last.values().stream()
                .filter(task -> latest.stream().allMatch(node -> node.getOrDefault(task.id(), 0) <= task.attempt()));
    }
}
