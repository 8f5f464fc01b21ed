package dev.hypha.core;

import dev.hypha.TaskId;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// When some calls ran on a node. Times count back from the moment of the answer, so the clocks of nodes need not
/// agree.
/// Their resolution is 20 ms.
///
/// @param load the node's processors, with only the selected calls in its functions
/// @param queued the selected calls that have not begun, whatever they wait for
/// @param runs the attempts that run or are remembered, earliest first
/// @param completeFor present if runs may be missing, because of the limit or because the node has not kept them: for
///     this long back, none is missing
public record NodeTimeline(ProcessorLoad load, int queued, List<Run> runs, Optional<Duration> completeFor) {
    /// Copies the list.
    public NodeTimeline {
        runs = List.copyOf(runs);
    }

    /// The time in which the function of one attempt ran.
    ///
    /// @param id the task
    /// @param function the function's name
    /// @param name the name that the caller gave the call
    /// @param startedAgo the time since the function began
    /// @param ran how long it ran, or has run until now
    /// @param outcome how the attempt ended, if it has
    /// @param use present while the function runs; together with an outcome, the call was abandoned
    public record Run(
            TaskId id,
            String function,
            Optional<String> name,
            Duration startedAgo,
            Duration ran,
            Optional<OutcomeKind> outcome,
            Optional<ProcessorUse> use) {
        Duration endedAgo() {
            return startedAgo.minus(ran);
        }
    }
}
