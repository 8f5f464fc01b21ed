package dev.hypha.rollout;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.Toleration;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.rollout.internal.PlanActions;
import dev.hypha.rollout.internal.PlanAnswer;
import dev.hypha.rollout.internal.PlanQuery;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.StepRights;
import dev.hypha.rollout.internal.Texts;
import dev.hypha.security.internal.rights.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The functions of rollouts, and the way to a driver. Only drivers know the steps and settings of the application.
///
/// The processor names the public `SubmissionCatalogue` after this class, so it keeps its name and package.
record Submission(PlanQueries queries) {
    /// The suffix of a dry run that shows secrets. It is no argument of its own, so that earlier drivers can be asked.
    static final String WITH_SECRETS = "unmasked";

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(Rollouts.class);
    private static final int PROBLEMS_SHOWN = 50;
    private static final Duration SEARCH = Duration.ofSeconds(12);

    /// Checks a plan on a driver.
    ///
    /// @return a `PlanReader.Checked` as JSON
    @DistributedFunction(name = PlanActions.CHECK, idempotent = true)
    static String checkHere(String plan, String suffix, boolean preview) {
        NodeBridge node = NodeBridge.of(TaskContext.current().runtime());
        StepRights rights = new StepRights(node, node.gate().ownerOf(PlanGuard.callers()));
        return Texts.json(rights.create(() -> driverHere().check(new Plan(plan), suffix, preview)));
    }

    /// Carries out a [PlanRequest].
    ///
    /// @return a [PlanAnswer]
    @DistributedFunction(name = PlanActions.WRITE)
    static String requestHere(String json) throws InterruptedException {
        PlanRequest request = Texts.read(json, PlanRequest.class);
        if (request.needsDriver()) {
            var _ = driverHere();
        }
        PlanDesk desk = new PlanDesk(TaskContext.current().runtime(), request);
        return Texts.json(PlanAnswer.of(() -> desk.carryOut(true)));
    }

    /// Answers a [PlanQuery].
    ///
    /// @return a [PlanAnswer]
    @DistributedFunction(name = PlanActions.READ, idempotent = true)
    static String queryHere(String json) throws InterruptedException {
        PlanQuery query = Texts.read(json, PlanQuery.class);
        DistributedRuntime runtime = TaskContext.current().runtime();
        QueryDesk desk = new QueryDesk(query.sender().planStoreOf(runtime), new PlanGuard(runtime, query.sender()));
        return Texts.json(PlanAnswer.of(() -> Texts.json(desk.answer(query))));
    }

    private static RolloutDriver driverHere() {
        return RolloutService.of(TaskContext.current().runtime())
                .driver()
                .orElseThrow(() -> new IllegalStateException("this node no longer drives"));
    }

    /// @param submitter counts if this node drives; another driver knows the callers itself
    PlanReader.Checked check(Plan plan, String suffix, boolean preview, Owner submitter) throws InterruptedException {
        DistributedRuntime runtime = queries.runtime();
        Optional<RolloutDriver> own = RolloutService.of(runtime).driver();
        PlanReader.Checked checked = own.isPresent()
                ? new StepRights(NodeBridge.of(runtime), submitter)
                        .create(() -> own.get().check(plan, suffix, preview))
                : Texts.read(
                        askDriver(SubmissionCalls.checkHere(plan.text(), suffix, preview), _ -> false)
                                .orElseThrow(),
                        PlanReader.Checked.class);
        List<String> problems = checked.problems();
        if (!problems.isEmpty()) {
            throw RolloutException.Kind.INVALID.because(
                    "the plan has " + (problems.size() == 1 ? "a mistake" : problems.size() + " mistakes") + ":"
                            + problems.stream()
                                    .limit(PROBLEMS_SHOWN)
                                    .map(each -> "\n  " + each)
                                    .collect(Collectors.joining()));
        }
        return checked;
    }

    static List<NodeId> activeWorkers(DistributedRuntime runtime) {
        return runtime.nodes().stream()
                .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                .map(NodeInfo::id)
                .toList();
    }

    static Placement onlyOn(NodeId worker) {
        return Placement.onNode(worker).tolerating(Toleration.everything()).orReject();
    }

    /// Whether a node is of an earlier release, or the policy does not let the caller ask it.
    static boolean isNotServed(Failure failure) {
        return failure instanceof Failure.Denied || failure.code().equals("HYP-CALL-008");
    }

    /// Waits as long as a change of the driver usually takes.
    ///
    /// @param givesUp the failures for which the result is empty
    Optional<String> askDriver(Call<String> call, Predicate<Failure> givesUp) throws InterruptedException {
        DistributedRuntime runtime = queries.runtime();
        String why = "no node has ever driven; set rollout.drive on a worker";
        for (long begun = System.nanoTime(); System.nanoTime() - begun < SEARCH.toNanos(); Thread.sleep(200)) {
            Optional<NodeId> driver = queries.lastDriver();
            if (driver.isEmpty()) {
                continue;
            }
            why = "the last driver, " + driver.get() + ", is not connected; start a worker with rollout.drive";
            if (runtime.nodes().stream()
                    .anyMatch(node -> node.id().equals(driver.get()) && node.state() == NodeInfo.State.ACTIVE)) {
                try {
                    return Optional.of(
                            runtime.spawn(call.on(Placement.onNode(driver.get()).tolerating(Toleration.everything()))
                                            .within(TIMEOUT))
                                    .join());
                } catch (CallFailedException e) {
                    why = e.failure().message();
                    if (givesUp.test(e.failure())) {
                        return Optional.empty();
                    } else if (e.failure() instanceof Failure.Denied) {
                        throw new CoordinationException(CoordinationException.Kind.DENIED, why);
                    }
                }
            }
        }
        throw RolloutException.Kind.NO_DRIVER.because("no driver has checked the plan: " + why);
    }

    static void log(List<String> warnings) {
        warnings.forEach(each -> LOG.warn("HYP-ROLL-008 {}", each));
    }
}
