package dev.hypha.stream;

import java.util.List;

/// The result of a dry run: the steps of a job, and which of its stored state fits them.
///
/// @param name the name of the job
/// @param delivery its delivery
/// @param steps its steps
/// @param checkpoint the number of the checkpoint or savepoint from which it would continue, or 0
/// @param states what would happen to each state
/// @param notes what else its user should know
public record StreamPreview(
        String name,
        Delivery delivery,
        List<PlannedStep> steps,
        long checkpoint,
        List<State> states,
        List<String> notes) {
    /// A step, with the fields of [StepProgress] that do not change.
    public record PlannedStep(int index, String kind, String name, List<Integer> inputs) {}

    /// The state of a step, the position of an input, or the unpublished results of an output.
    ///
    /// @param name such as `state 'views-by-page'`
    /// @param reason why it does not fit, or empty
    public record State(String name, Verdict verdict, String reason) {}

    /// What would happen to a state.
    public enum Verdict {
        /// It is restored.
        FITS,
        /// It starts empty.
        NEW,
        /// It does not fit, and the user has allowed dropping it.
        DROPPED,
        /// It does not fit, so the job is refused.
        REFUSED
    }

    /// Throws a [StreamException] that names each refused state, if there is one.
    public void refuseMisfits() {
        List<String> misfits = states.stream()
                .filter(state -> state.verdict == Verdict.REFUSED)
                .map(state -> "the " + state.name + " does not fit: " + state.reason)
                .toList();
        if (!misfits.isEmpty()) {
            throw new StreamException(
                    StreamException.Kind.STATE,
                    "the job '" + name + "' cannot continue from checkpoint " + checkpoint + ": "
                            + String.join("; ", misfits)
                            + "; undo the change, or give that state up with --drop-state NAME or dropState(name)");
        }
    }
}
