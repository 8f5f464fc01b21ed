package dev.hypha.rollout;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.internal.PlanAnswer;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.Texts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Brings the requests of a program to a node that decides them: to a worker, if the program is a client.
record PlanRequests(
        DistributedRuntime runtime, PlanStore planStore, PlanRequest.Sender sender, PollingWatches watches) {
    <T> T send(PlanRequest request, Class<T> result) throws InterruptedException {
        Optional<String> answer = Optional.empty();
        if (!staysHere(request)) {
            Call<String> call = SubmissionCalls.requestHere(Texts.json(request));
            answer = request.needsDriver() ? askDriver(call) : askWorkers(call);
        }
        return Texts.read(answer.isPresent() ? answer.get() : new PlanDesk(runtime, request).carryOut(false), result);
    }

    /// The driver's own function checks a dry run for its callers, but knows no user behind them.
    private boolean staysHere(PlanRequest request) {
        return (request.needsDriver() && RolloutService.of(runtime).driver().isPresent())
                || (request.kind() == PlanRequest.Kind.DRY_RUN
                        ? sender.user().isEmpty()
                        : runtime.self().runsCalls());
    }

    PlanQueries queries() {
        return new PlanQueries(runtime, planStore, sender);
    }

    /// Returns empty if the driver does not take such requests.
    private Optional<String> askDriver(Call<String> call) throws InterruptedException {
        return new Submission(queries())
                .askDriver(call, Submission::isNotServed)
                .map(PlanRequests::resultOf);
    }

    /// Returns empty if no worker takes the request. The driver comes last: orders are often given because it hangs.
    private Optional<String> askWorkers(Call<String> call) throws InterruptedException {
        Optional<NodeId> driver = queries().lastDriver();
        List<NodeId> workers = Submission.activeWorkers(runtime).stream()
                .sorted(Comparator.comparing(id -> driver.equals(Optional.of(id))))
                .toList();
        for (NodeId worker : workers) {
            try {
                return Optional.of(resultOf(
                        runtime.spawn(call.on(Submission.onlyOn(worker)).within(Submission.TIMEOUT))
                                .join()));
            } catch (CallFailedException e) {
                if (e.failure().mayHaveRun()) {
                    throw new CoordinationException(
                            CoordinationException.Kind.UNAVAILABLE,
                            "node " + worker
                                    + " has not answered; 'hypha plan status' shows whether it has stored the change: "
                                    + e.failure().message());
                }
            }
        }
        return Optional.empty();
    }

    private static String resultOf(String answer) {
        return Texts.read(answer, PlanAnswer.class).orThrow();
    }
}
