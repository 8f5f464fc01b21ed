package dev.hypha.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Subscription;
import dev.hypha.rollout.internal.EventFeed;
import dev.hypha.rollout.internal.PlanQuery;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.PlanRules;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.Texts;
import dev.hypha.security.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/// Submits and finds plans, on any node or client. Thread safe.
///
/// ```java
/// Rollout rollout = Rollouts.of(runtime).submit(Plan.read(Path.of("plan.yaml")));
/// if (rollout.await().plan().state() == RolloutState.FAILED) {
///     rollout.rollBack();
/// }
/// ```
public final class Rollouts {
    private final PlanStore planStore;
    private final PlanRequests requests;

    private Rollouts(
            DistributedRuntime runtime, Coordination coordination, PlanRequest.Sender sender, PollingWatches watches) {
        this.planStore = new PlanStore(coordination);
        this.requests = new PlanRequests(runtime, planStore, sender, watches);
    }

    /// Returns the rollouts of a cluster.
    ///
    /// @param runtime a local runtime, or a node or client of a cluster with coordination
    /// @return an object that needs no closing
    public static Rollouts of(DistributedRuntime runtime) {
        return new Rollouts(runtime, Coordination.of(runtime), PlanRequest.Sender.ITSELF, new PollingWatches());
    }

    /// Returns a view that waits for coordination for another time.
    ///
    /// @param timeout for each request
    /// @return the view
    public Rollouts within(Duration timeout) {
        return new Rollouts(
                requests.runtime(),
                planStore.coordination().within(timeout),
                new PlanRequest.Sender(requests.sender().user(), Optional.of(timeout)),
                requests.watches());
    }

    /// Returns a view for a user whom this program has authenticated, as the console does. Its requests need the
    /// rights of both, and the user owns the plans that it submits. Consumers have the rights of this program.
    ///
    /// @param user the identity that the policy's rules match
    /// @return the view
    public Rollouts forUser(Identity user) {
        return new Rollouts(
                requests.runtime(),
                planStore.coordination(),
                new PlanRequest.Sender(
                        Optional.of(user.uri()), requests.sender().timeout()),
                requests.watches());
    }

    /// Checks a plan, and queues its tasks. They continue without the caller, who owns the plan.
    ///
    /// @param plan the plan
    /// @return its handle
    /// @throws RolloutException with all mistakes of the plan
    public Rollout submit(Plan plan) throws InterruptedException {
        return submit(plan, UUID.randomUUID().toString());
    }

    /// Submits a plan, unless the same text was submitted with the same key.
    ///
    /// @param plan the plan
    /// @param key any text
    /// @return the handle of the new or the earlier plan
    public Rollout submit(Plan plan, String key) throws InterruptedException {
        String suffix = Texts.digest((key + "\n" + plan.text()).getBytes(UTF_8)).substring(0, 12);
        PlanDesk.Submitted submitted = requests.send(
                requests.sender().ofText(PlanRequest.Kind.SUBMIT, plan.text(), suffix), PlanDesk.Submitted.class);
        Submission.log(submitted.warnings());
        return handle(submitted.id());
    }

    /// Checks a plan, and finds out what it would change. This reads from the tenants' services, and writes
    /// nothing. It hides secrets, and logs the warnings that [#check] returns.
    ///
    /// @param plan the plan
    /// @return its stages, locks and changes
    public PlanPreview preview(Plan plan) throws InterruptedException {
        PlanCheck check = check(plan);
        Submission.log(check.warnings());
        return check.preview();
    }

    /// Makes a [#preview], and also returns the plan's rules and warnings.
    ///
    /// @param plan the plan
    /// @return values whose names suggest a secret are `***` in it
    public PlanCheck check(Plan plan) throws InterruptedException {
        return dryRun(plan, "preview");
    }

    /// Makes a [#check] that hides nothing.
    ///
    /// @param plan the plan
    /// @return the result, which may have the passwords of the targets
    public PlanCheck checkShowingSecrets(Plan plan) throws InterruptedException {
        return dryRun(plan, Submission.WITH_SECRETS);
    }

    private PlanCheck dryRun(Plan plan, String suffix) throws InterruptedException {
        PlanReader.Checked checked = requests.send(
                requests.sender().ofText(PlanRequest.Kind.DRY_RUN, plan.text(), suffix), PlanReader.Checked.class);
        PlanRules rules = PlanRules.of(checked.plan().orElseThrow());
        return new PlanCheck(checked.preview().orElseThrow(), rules.describe(), rules.warnings());
    }

    private Rollout handle(String id) {
        return new Rollout(
                requests,
                id,
                System.getProperty("user.name") + "@"
                        + requests.runtime().self().id().name());
    }

    /// Finds a plan.
    ///
    /// @param plan its id, or its name if no other plan that the caller may see has it
    /// @return its handle
    public Rollout find(String plan) throws InterruptedException {
        return handle(requests.queries().ask(PlanQuery.Kind.FIND, plan, String.class));
    }

    /// Lists the plans that the caller may see.
    ///
    /// @return the latest first
    public List<PlanSummary> list() throws InterruptedException {
        return listWithOwners().stream().map(OwnedPlan::plan).toList();
    }

    /// Lists the same plans with their owners.
    ///
    /// @return the latest first
    public List<OwnedPlan> listWithOwners() throws InterruptedException {
        return List.of(requests.queries().ask(PlanQuery.Kind.LIST, "", OwnedPlan[].class));
    }

    /// Passes the events of all tasks to a consumer, in order. Of all nodes that use the name, one is elected. Its
    /// position is stored after each event, so after a crash or an exception one event may come again: store
    /// [RolloutEvent#id] together with the effect, and skip an id that is there. A client must have the right to
    /// see the plans of all owners.
    ///
    /// @param name the name of the consumer
    /// @param consumer called on a thread of its own
    /// @return ends the consumer when it is closed
    public Subscription consume(String name, Consumer<RolloutEvent> consumer) {
        return EventFeed.ofTasks(planStore, "").consume("consumer/" + name, consumer);
    }

    /// Passes the events of whole plans to a consumer, with the guarantees of [#consume].
    ///
    /// @param name the name of the consumer; it may also be that of a consumer of tasks' events
    /// @param consumer called on a thread of its own
    /// @return ends the consumer when it is closed
    public Subscription consumePlanEvents(String name, Consumer<PlanEvent> consumer) {
        return EventFeed.ofPlans(planStore, "").consume("plan-consumer/" + name, consumer);
    }
}
