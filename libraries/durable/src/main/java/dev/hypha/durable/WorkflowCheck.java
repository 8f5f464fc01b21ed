package dev.hypha.durable;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.internal.NodeWorkflowCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Replays [exported][DurableOperator#export] workflows with the code of a local runtime, and tells which of them a
/// deployment of that code would block. For one thread.
///
/// ```java
/// try (LocalRuntime newCode = LocalRuntime.start(); WorkflowCheck check = WorkflowCheck.start(newCode)) {
///     check.replay(Durable.of(runtime).operator().export("order/17")).forEach(System.out::println);
/// }
/// ```
///
/// It is the replay of a worker, on a temporary copy, and ends at the first wait. No step, compensation or submitted
/// call runs, and no message leaves the copy. But the workflow's own code runs, with its `finally` blocks and all that
/// it spawns, as it does after each restart.
public interface WorkflowCheck extends AutoCloseable {
    /// What a deployment would mean for a call.
    enum Verdict {
        /// It would go on.
        FITS,
        /// The replay has stopped before the end of the history, such as at a new step whose result it needs.
        UNDECIDED,
        /// It would be blocked.
        BLOCKED,
        /// The code throws at a place that the workflow had passed.
        THROWS,
        /// The code lacks its function or that of a compensation, so it would wait for a worker that has it.
        MISSING;

        /// Whether the call would not go on.
        ///
        /// @return true for the last three verdicts
        public boolean stopsCall() {
            return this != FITS && this != UNDECIDED;
        }
    }

    /// The verdict on one call.
    ///
    /// @param id that of the call, which may be a step
    /// @param exportId the id that was exported
    /// @param function the name of its function
    /// @param verdict what a deployment would mean
    /// @param message why, for people; for a blocked call, the code and the text that a worker would give
    /// @param warnings what may be unintended, although it does not stop the call
    record Result(String id, String exportId, String function, Verdict verdict, String message, List<String> warnings) {
        /// Copies the warnings.
        public Result {
            warnings = List.copyOf(warnings);
        }
    }

    /// Gives a runtime a temporary store for the copies.
    ///
    /// @param runtime a single node with the new code and no store, which the caller closes after the check
    /// @return the check
    /// @throws DurableException if the runtime has a store, or is connected to other nodes
    static WorkflowCheck start(DistributedRuntime runtime) {
        return start(runtime, UnaryOperator.identity());
    }

    /// Like [#start(DistributedRuntime)], for workers whose options block more than those by default.
    ///
    /// @param runtime a single node with the new code and no store
    /// @param strictness adds these options, as `DurableOptions::strictSignals` does
    /// @return the check
    static WorkflowCheck start(DistributedRuntime runtime, UnaryOperator<DurableOptions> strictness) {
        return NodeWorkflowCheck.start(runtime, strictness);
    }

    /// Replays a workflow, also one that has ended, and the unfinished workflows among its steps on any level.
    ///
    /// A call without steps, waits, markers and compensations never runs here, because it may have effects. For
    /// such a call, the code only needs to have its function, and to read its arguments.
    ///
    /// @param export from [DurableOperator#export]
    /// @return the result of the exported call, and then those of the steps that are workflows or do not fit
    /// @throws DurableException if the export is damaged, or of a later release
    /// @throws InterruptedException if interrupted while waiting
    List<Result> replay(String export) throws InterruptedException;

    /// Replays all exports in a file, or in the `.json` and `.jsonl` files below a folder.
    ///
    /// @param exports a file may have any number of them, one after the other
    /// @param results gets each result as soon as it is known
    /// @throws DurableException if there is no export, or one cannot be read
    /// @throws InterruptedException if interrupted while waiting
    void replayAll(Path exports, Consumer<Result> results) throws InterruptedException;

    /// Asserts in a test that the code repeats each history to its end, and that no workflow would be blocked.
    ///
    /// @param exports as for [#replayAll]
    /// @return the results, with their warnings
    /// @throws AssertionError with each call that does not fit
    /// @throws DurableException if there is no export, or one cannot be read
    /// @throws InterruptedException if interrupted while waiting
    default List<Result> assertFit(Path exports) throws InterruptedException {
        List<Result> results = new ArrayList<>();
        replayAll(exports, results::add);
        String misfits = results.stream()
                .filter(each -> each.verdict() != Verdict.FITS)
                .map(each ->
                        "\n" + each.verdict() + " '" + each.id() + "' of " + each.function() + ": " + each.message())
                .collect(Collectors.joining());
        if (!misfits.isEmpty()) {
            throw new AssertionError("the code does not fit the workflows in " + exports + ":" + misfits);
        }
        return List.copyOf(results);
    }

    /// Deletes the temporary store.
    @Override
    void close();
}
