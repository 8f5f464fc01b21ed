package dev.hypha.console.internal.cluster;

import dev.hypha.Explanation;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.cluster.Answers;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.core.EndedTask;
import dev.hypha.core.FanOut;
import dev.hypha.core.TaskDetails;
import dev.hypha.core.TaskPast;
import dev.hypha.core.TaskReasons;
import dev.hypha.core.TaskReport;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Submits, shows and cancels single tasks.
final class TaskRoutes {
    private final ClusterWatch watch;
    private final Submissions submissions;
    private final FailureCopies failures;
    private final EventLog events;

    /// @param frames innermost first; empty if the task has not started
    record TaskFrames(NodeId node, String thread, List<String> frames) {}

    /// @param reasons why it runs or waits
    /// @param placement which nodes would take it now; empty if a client spawned it, which alone knows that
    record TaskExplanation(List<String> reasons, Optional<Explanation> placement, List<Unanswered> unanswered) {}

    record TaskLogs(List<TaskLogLine> lines, long notKept, List<Unanswered> unanswered) {}

    record TaskLogLine(Instant at, NodeId node, String level, String text) {}

    /// The task was asked to stop. Its status shows whether it did.
    record CancelRequested(TaskId id) {}

    TaskRoutes(ClusterWatch watch, Submissions submissions, FailureCopies failures, EventLog events) {
        this.watch = watch;
        this.submissions = submissions;
        this.failures = failures;
        this.events = events;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/tasks", "Starts a call of a function.")
                        .needs(Permission.CALL, Access.SOME_FUNCTION)
                        .body(TaskRequest.class)
                        .keyed()
                        .query(EventLog.WAIT)
                        .answers(TaskStatus.class, this::submit),
                Route.get(
                                "/tasks/{id}",
                                "Returns the state of a task, its attempts, the progress of its calls and its result.")
                        .forAnyUser()
                        .query(EventLog.WAIT)
                        .answers(TaskStatus.class, this::status),
                Route.get("/tasks/{id}/stack", "Returns the current stack of a task's thread.")
                        .answers(TaskFrames.class, this::stack),
                Route.get("/tasks/{id}/tree", "Returns the unfinished descendants of a task on all nodes.")
                        .answers(CallTree.class, request -> CallTree.of(id(request), inquiry(request))),
                Route.get("/tasks/{id}/explain", "Explains why a task runs or waits where it is.")
                        .answers(TaskExplanation.class, this::explain),
                Route.get("/tasks/{id}/logs", "Returns the last log lines of a task.")
                        .answers(TaskLogs.class, this::logs),
                Route.post("/tasks/{id}/cancel", "Asks a task and its descendants to stop.")
                        .forAnyUser()
                        .answers(CancelRequested.class, this::cancel));
    }

    private static TaskId id(ApiRequest request) {
        try {
            return TaskId.parse(request.path("id").strip().toLowerCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw ApiException.Kind.INVALID.because(String.valueOf(e.getMessage()));
        }
    }

    private Inquiry inquiry(ApiRequest request) {
        return watch.inquiry(request.user(), "");
    }

    private TaskStatus submit(ApiRequest request) throws InterruptedException {
        Duration patience = Duration.ofSeconds(request.get(EventLog.WAIT));
        Submission submission =
                submissions.submit(request.user(), request.body(TaskRequest.class), request.idempotencyKey());
        submission.await(patience);
        return new TaskEvidence(
                        submission.id(),
                        List.of(),
                        List.of(),
                        Optional.of(submission),
                        Optional.empty(),
                        Optional.empty())
                .status(request.user(), Optional.empty(), attempt -> attempt, List.of())
                .orElseThrow();
    }

    /// Users may follow their own submissions without `read-state`.
    private TaskStatus status(ApiRequest request) throws InterruptedException {
        TaskId id = id(request);
        Duration patience = Duration.ofSeconds(request.get(EventLog.WAIT));
        Optional<Submission> submission = submissions.find(id);
        if (submission.filter(it -> it.belongsTo(request.user())).isEmpty()) {
            request.user().require(Permission.READ_STATE, Access.SOME_FUNCTION);
        }
        if (submission.isPresent()) {
            submission.get().await(patience);
        }
        Inquiry inquiry = inquiry(request);
        Collection<TaskReport> reports =
                inquiry.ask(operator -> operator.describe(id)).values();
        Optional<String> name = reports.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(inquiry.names(List.of(id)).get(id));
        List<EndedAttempt> attempts = past(id, request.user(), inquiry).values().stream()
                .flatMap(past -> past.attempts().stream())
                .map(EndedAttempt::of)
                .sorted(Comparator.comparingInt(EndedAttempt::attempt))
                .toList();
        Optional<FanOut> fanOut =
                inquiry.ask(operator -> operator.fanOut(id)).values().stream().findAny();
        return new TaskEvidence(id, reports, attempts, submission, fanOut, failed(id, request.user(), inquiry))
                .status(
                        request.user(),
                        name,
                        inquiry.processorUses(reports.isEmpty() ? List.of() : List.of(id)),
                        inquiry.unanswered())
                .orElseThrow(() -> inquiry.unknown(id));
    }

    private Map<NodeId, TaskPast> past(TaskId id, User user, Inquiry inquiry) throws InterruptedException {
        Map<NodeId, TaskPast> past = failures.of(id, user);
        past.putAll(inquiry.ask(operator -> operator.past(id)));
        return past;
    }

    /// The record of its caller.
    private Optional<EndedTask> failed(TaskId id, User user, Inquiry inquiry) throws InterruptedException {
        return Stream.concat(
                        watch.ownCallers().values().stream().flatMap(caller -> caller.call(id).stream()),
                        inquiry.ask(operator -> operator.failures().call(id)).values().stream())
                .filter(call -> user.mayRead(call.place().node()))
                .findAny();
    }

    private TaskFrames stack(ApiRequest request) throws InterruptedException {
        TaskId id = id(request);
        Inquiry inquiry = inquiry(request);
        return inquiry.ask(operator -> operator.stack(id)).values().stream()
                .flatMap(Optional::stream)
                .max(Comparator.comparingInt(stack -> stack.task().attempt()))
                .map(stack -> new TaskFrames(stack.task().place().node(), stack.thread(), stack.frames()))
                .orElseThrow(() -> inquiry.notLive(id));
    }

    private TaskExplanation explain(ApiRequest request) throws InterruptedException {
        TaskId id = id(request);
        Inquiry inquiry = inquiry(request);
        Map<NodeId, TaskReasons> answers = new TreeMap<>(submissions.explain(id));
        answers.putAll(inquiry.ask(operator -> operator.explain(id)));
        if (answers.isEmpty()) {
            throw inquiry.notLive(id);
        }
        List<String> reasons = new ArrayList<>();
        answers.forEach((node, each) -> each.state().ifPresent(why -> reasons.add("On " + node + ", " + why + ".")));
        return new TaskExplanation(
                reasons,
                answers.values().stream()
                        .flatMap(each -> each.placement().stream())
                        .findFirst(),
                inquiry.unanswered());
    }

    private TaskLogs logs(ApiRequest request) throws InterruptedException {
        TaskId id = id(request);
        Inquiry inquiry = inquiry(request);
        Map<NodeId, TaskPast> past = past(id, request.user(), inquiry);
        if (past.isEmpty()
                && submissions.find(id).isEmpty()
                && failed(id, request.user(), inquiry).isEmpty()) {
            throw inquiry.unknown(id);
        }
        List<TaskLogLine> lines = new ArrayList<>();
        past.forEach((node, each) ->
                each.lines().forEach(line -> lines.add(new TaskLogLine(line.at(), node, line.level(), line.text()))));
        lines.sort(Comparator.comparing(TaskLogLine::at));
        return new TaskLogs(
                lines, past.values().stream().mapToLong(TaskPast::linesNotKept).sum(), inquiry.unanswered());
    }

    /// Users may cancel their own submissions without `cancel`, as every caller may.
    private CancelRequested cancel(ApiRequest request) throws InterruptedException {
        TaskId id = id(request);
        User user = request.user();
        Optional<Submission> submission = submissions.find(id);
        if (submission.isPresent() && submission.get().belongsTo(user)) {
            submissions.cancel(submission.get(), user);
        } else {
            user.require(Permission.CANCEL, Access.SOME_FUNCTION);
            Inquiry inquiry = watch.ownInquiry();
            if (!cancelOnNodes(id, user, inquiry)) {
                Submission unplaced = submission.orElseThrow(() -> inquiry.notLive(id));
                user.require(
                        Permission.CANCEL, unplaced.function(), AccessDetails.NONE.ownedBy(List.of(unplaced.owner())));
                submissions.cancel(unplaced, user);
            }
        }
        events.add("tasks/" + id, user.identity() + " cancelled the task " + id);
        return new CancelRequested(id);
    }

    /// @return false if no node has the task
    private boolean cancelOnNodes(TaskId id, User user, Inquiry inquiry) throws InterruptedException {
        Map<NodeId, Found> found = new HashMap<>();
        inquiry.ask(operator -> operator.describe(id))
                .forEach((node, report) -> report.here()
                        .map(details -> new Found(details.task().function(), ownerOf(details, node)))
                        .or(() -> report.spawned()
                                .filter(it -> it.target().isEmpty())
                                .map(it -> new Found(it.function(), List.of())))
                        .ifPresent(task -> found.put(node, task)));
        found.forEach((node, task) ->
                user.require(Permission.CANCEL, task.function(), node, AccessDetails.NONE.ownedBy(task.owner())));
        Answers<Boolean> answers = watch.operator(user).asking(found.keySet()).cancel(id);
        if (!answers.isComplete()) {
            throw Inquiry.error(answers.unanswered().values().iterator().next());
        }
        return !answers.answered().isEmpty();
    }

    /// @param owner empty if it is unknown, so that only rules for all owners allow it, and all rules that deny apply
    private record Found(String function, List<Identity> owner) {}

    /// A task without callers is that of its node's own program.
    private List<Identity> ownerOf(TaskDetails task, NodeId node) {
        return task.callerIdentities().isEmpty()
                ? List.of(watch.identityOf(node))
                : task.callerIdentities().stream().map(Identity::new).toList();
    }
}
