package dev.hypha.console.internal.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.TaskId;
import dev.hypha.core.FanOut;
import dev.hypha.core.TaskDetails;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Everything that is known of one task.
///
/// @param sentence its state, for people
/// @param outcome how it ended; for tasks of other callers, how its last known attempt ended
/// @param result only for the user who submitted it at this console
/// @param current the attempt that runs or waits now
/// @param terms the options of that attempt
/// @param attempts the ended attempts that are remembered, oldest first
/// @param children the calls that its latest attempt has spawned, if there are any
record TaskStatus(
        TaskId id,
        String function,
        Optional<String> name,
        State state,
        String sentence,
        Optional<OutcomeKind> outcome,
        Optional<String> failure,
        Optional<JsonNode> result,
        Optional<TaskId> parent,
        Optional<LiveAttempt> current,
        Optional<TaskTerms> terms,
        List<EndedAttempt> attempts,
        Optional<TaskChildren> children,
        List<Unanswered> unanswered) {
    /// The states of [dev.hypha.core.TaskInfo.State], and two more.
    enum State {
        /// Its caller waits for it, and no node that answered has it.
        PENDING,
        PLACING,
        QUEUED,
        RUNNING,
        WAITING,
        STOPPING,
        ENDED
    }

    /// The numbers of a [FanOut], and their sum.
    record TaskChildren(
            long total,
            long succeeded,
            long failed,
            long cancelled,
            int running,
            int queued,
            Optional<TaskId> lastFailed) {
        static TaskChildren of(FanOut calls) {
            return new TaskChildren(
                    calls.total(),
                    calls.succeeded(),
                    calls.failed(),
                    calls.cancelled(),
                    calls.running(),
                    calls.queued(),
                    calls.lastFailed());
        }
    }

    /// @param callers the identities on whose behalf it runs
    record TaskTerms(
            int priority,
            Optional<Duration> timeoutSeconds,
            Optional<Duration> remainingSeconds,
            boolean detached,
            Map<String, Long> resources,
            List<String> callers,
            int children,
            boolean resumedFromCheckpoint,
            boolean madeCheckpoint) {
        static TaskTerms of(TaskDetails details) {
            TaskDetails.Terms terms = details.terms();
            return new TaskTerms(
                    terms.priority(),
                    terms.timeout(),
                    terms.remaining(),
                    terms.detached(),
                    terms.resources(),
                    details.callerIdentities(),
                    details.kin().childrenTotal(),
                    details.checkpoints().resumed(),
                    details.checkpoints().made());
        }
    }
}
