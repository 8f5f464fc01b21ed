package dev.hypha.console.internal.cluster;

import dev.hypha.TaskId;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.User;
import dev.hypha.core.EndedTask;
import dev.hypha.core.FanOut;
import dev.hypha.core.SpawnDetails;
import dev.hypha.core.TaskDetails;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.TaskReport;
import dev.hypha.spi.OutcomeKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// What the nodes and the console know of a task, from which its [TaskStatus] follows. The caller's knowledge overrides
/// that of the nodes, because only the caller knows whether another attempt follows.
///
/// @param reports of the nodes that run it or have spawned it
/// @param attempts its ended attempts, oldest first
/// @param submission present if it was submitted at this console
/// @param fanOut the calls of its latest attempt that has spawned any
/// @param failed its caller's record, if it has failed for good
record TaskEvidence(
        TaskId id,
        Collection<TaskReport> reports,
        List<EndedAttempt> attempts,
        Optional<Submission> submission,
        Optional<FanOut> fanOut,
        Optional<EndedTask> failed) {
    private record Verdict(
            TaskStatus.State state, String sentence, Optional<OutcomeKind> outcome, Optional<String> failure) {
        Verdict(TaskStatus.State state, String sentence) {
            this(state, sentence, Optional.empty(), Optional.empty());
        }
    }

    /// The latest attempt on a node. An earlier one may still be stopping elsewhere.
    static Optional<TaskDetails> live(Collection<TaskReport> reports) {
        return reports.stream()
                .flatMap(report -> report.here().stream())
                .max(Comparator.comparingInt(details -> details.task().attempt()));
    }

    /// The status as a user may see it.
    ///
    /// @param liveName the name of the call, if a node that has the task knows one
    /// @param withUse adds to the current attempt whether it computes
    /// @return empty if nobody knows the task
    Optional<TaskStatus> status(
            User user, Optional<String> liveName, UnaryOperator<LiveAttempt> withUse, List<Unanswered> unanswered) {
        Optional<Submission.End> end = submission.flatMap(Submission::end);
        Optional<TaskDetails> live = live(reports)
                .filter(it -> end.isEmpty()
                        && failed.isEmpty()
                        && attempts.stream()
                                .noneMatch(each -> each.attempt() == it.task().attempt()));
        Optional<SpawnDetails> spawned =
                reports.stream().flatMap(report -> report.spawned().stream()).findFirst();
        Optional<EndedAttempt> last = attempts.reversed().stream().findFirst();
        Optional<String> function = submission
                .map(Submission::function)
                .or(() -> live.map(it -> it.task().function()))
                .or(() -> spawned.map(SpawnDetails::function))
                .or(() -> last.map(EndedAttempt::function))
                .or(() -> failed.map(EndedTask::function));
        if (function.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> name = liveName.or(() -> submission.flatMap(Submission::name))
                .or(() -> last.flatMap(EndedAttempt::name))
                .or(() -> failed.flatMap(EndedTask::name));
        Verdict verdict = end.map(TaskEvidence::ofEnd)
                .or(() -> failed.map(TaskEvidence::ofFailed))
                .or(() -> live.map(TaskEvidence::ofLive))
                .or(() -> spawned.map(TaskEvidence::ofSpawned))
                .or(() -> submission.map(
                        _ -> new Verdict(TaskStatus.State.PENDING, "It was submitted and has not ended.")))
                .orElseGet(() -> ofAttempt(last.orElseThrow()));
        int attempt = live.map(it -> it.task().attempt())
                .or(() -> last.map(EndedAttempt::attempt))
                .orElse(0);
        return Optional.of(new TaskStatus(
                id,
                function.get(),
                name,
                verdict.state,
                verdict.sentence,
                verdict.outcome,
                verdict.failure,
                end.filter(_ -> submission.orElseThrow().belongsTo(user))
                        .flatMap(Submission.End::result)
                        .map(Values::embedded),
                spawned.flatMap(SpawnDetails::parent),
                live.map(it -> LiveAttempt.of(it.task(), name)).map(withUse),
                live.map(TaskStatus.TaskTerms::of),
                attempts,
                fanOut.filter(it -> it.attempt() >= attempt).map(TaskStatus.TaskChildren::of),
                unanswered));
    }

    private static Verdict ofEnd(Submission.End end) {
        return new Verdict(
                TaskStatus.State.ENDED, "It " + verb(end.outcome()) + ".", Optional.of(end.outcome()), end.failure());
    }

    private static Verdict ofFailed(EndedTask call) {
        OutcomeKind outcome = call.ending().kind();
        return new Verdict(
                TaskStatus.State.ENDED,
                "It " + verb(outcome) + (call.attempt() == 1 ? "" : " at attempt " + call.attempt()) + ", and "
                        + call.place().caller() + " makes no further attempt.",
                Optional.of(outcome),
                call.ending().failure());
    }

    private static Verdict ofAttempt(EndedAttempt last) {
        if (last.suspended()) {
            return new Verdict(
                    TaskStatus.State.ENDED,
                    "This run was suspended on " + last.node() + ". Its durable call goes on in the store.",
                    Optional.of(last.outcome()),
                    Optional.empty());
        }
        String what = verb(last.outcome()) + " on " + last.node() + " after " + Finding.text(last.ageSeconds()) + ".";
        boolean isFinal = last.outcome() == OutcomeKind.SUCCEEDED || last.outcome() == OutcomeKind.CANCELLED;
        return new Verdict(
                TaskStatus.State.ENDED,
                isFinal ? "It " + what : "Attempt " + last.attempt() + " " + what + " No later attempt is known.",
                Optional.of(last.outcome()),
                last.failure());
    }

    private static String verb(OutcomeKind outcome) {
        return switch (outcome) {
            case SUCCEEDED -> "succeeded";
            case CANCELLED -> "was cancelled";
            case TIMED_OUT -> "timed out";
            case MOVED -> "was handed over";
            case LOST -> "was lost";
            default -> "failed";
        };
    }

    private static Verdict ofSpawned(SpawnDetails spawned) {
        return spawned.target()
                .map(node -> new Verdict(
                        TaskStatus.State.PENDING, "It was sent to " + node + ", which has not reported it."))
                .orElse(new Verdict(
                        TaskStatus.State.PLACING,
                        "It waits for a node to take attempt "
                                + spawned.attempts().present() + "."));
    }

    private static Verdict ofLive(TaskDetails details) {
        TaskInfo task = details.task();
        String since = Finding.text(task.times().age().minus(task.times().queued()));
        String ran = "It has run on " + task.place().node() + " for " + since;
        int children = details.kin().childrenTotal();
        String sentence = switch (task.state()) {
            case PLACING, QUEUED ->
                "It has waited on " + task.place().node() + " for "
                        + Finding.text(task.times().age()) + " and has not started.";
            case RUNNING -> ran + ".";
            case WAITING ->
                children == 0
                        ? "It began on " + task.place().node() + " " + since
                                + " ago, and waits for a channel, another task or a durable event."
                        : ran + ", and waits for " + Finding.text(children, "call") + " that it spawned.";
            case STOPPING -> ran + ". It was asked to stop, and its function has not returned yet.";
        };
        return new Verdict(TaskStatus.State.valueOf(task.state().name()), sentence);
    }
}
