package dev.hypha.cluster;

import dev.hypha.Call;
import dev.hypha.TaskId;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.FailedCalls;
import dev.hypha.core.FunctionActivity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Asks workers which of the calls that they have spawned have failed after their last attempt. A client's calls are
/// known only to that client: see `runtime.inspection().failures()`.
///
/// All questions need the permission `read-state`. Workers of older versions are in neither part of an answer. Methods
/// block, and may be called from any thread.
public final class FailureOperator {
    private final Operator operator;

    FailureOperator(Operator operator) {
        this.operator = operator;
    }

    /// Returns the failed calls that the workers remember.
    ///
    /// @param query selects the calls
    /// @return the latest ones of each worker
    /// @throws InterruptedException if interrupted while waiting
    public Answers<FailedCalls> calls(EndedQuery query) throws InterruptedException {
        return ask(OperationsCalls.failedCalls(query));
    }

    /// Returns one failed call.
    ///
    /// @param id its task
    /// @return the answer of the worker that has spawned it, if that one remembers a failure
    /// @throws InterruptedException if interrupted while waiting
    public Answers<EndedTask> call(TaskId id) throws InterruptedException {
        return ask(OperationsCalls.failedCall(id)).that(Optional::isPresent).map(Optional::orElseThrow);
    }

    /// Counts the calls whose failure only their caller sees, because they were lost or could not start.
    ///
    /// @return for each worker, the functions that have had such a call
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Map<String, FunctionActivity.Ended>> unseen() throws InterruptedException {
        return ask(OperationsCalls.unseenFailures());
    }

    /// Finds further attempts of some tasks, whoever has spawned them.
    ///
    /// @param ids the tasks
    /// @return for each worker, the numbers of the latest attempts that it has or remembers
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Map<TaskId, Integer>> latestAttempts(Collection<TaskId> ids) throws InterruptedException {
        return ask(OperationsCalls.latestAttempts(List.copyOf(ids)));
    }

    private <R> Answers<R> ask(Call<R> question) throws InterruptedException {
        return operator.ask(question, operator.workers()).withoutOlder();
    }
}
