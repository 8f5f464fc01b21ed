package dev.hypha.rollout;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Subscription;
import dev.hypha.rollout.internal.PlanQuery;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.TaskInput;
import dev.hypha.rollout.internal.TaskInput.Verb;
import dev.hypha.rollout.internal.Texts;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// A submitted plan. Immutable and thread safe.
///
/// An order goes to all tasks that accept it, and returns their tenants. If none does, a [RolloutException] gives the
/// reasons. Orders need no driver. A running task first completes its stage. If the policy refuses an order or a
/// read, as it may for the plan of another owner, a `CoordinationException` of the kind `DENIED` is thrown.
public final class Rollout {
    private static final long POLL_MILLIS_MAX = 500;
    private static final int NAME_LENGTH_MAX = 100;

    private final PlanRequests requests;
    private final PlanQueries queries;
    private final String id;
    private final Set<String> tenants;
    private final boolean overwrite;
    private final String by;

    Rollout(PlanRequests requests, String id, String by) {
        this(requests, id, Set.of(), false, by);
    }

    private Rollout(PlanRequests requests, String id, Set<String> tenants, boolean overwrite, String by) {
        this.by = Texts.cut(by, NAME_LENGTH_MAX);
        this.requests = requests;
        this.queries = requests.queries();
        this.id = id;
        this.tenants = tenants;
        this.overwrite = overwrite;
    }

    /// The id of the plan.
    ///
    /// @return its name, a hyphen and twelve characters
    public String id() {
        return id;
    }

    /// Limits the orders to some tenants, each of which must then accept them.
    ///
    /// @param names the tenants; none for all
    /// @return another handle
    public Rollout only(String... names) {
        return new Rollout(requests, id, Set.copyOf(List.of(names)), overwrite, by);
    }

    /// Lets a retry or a rollback overwrite configuration that somebody else or a newer plan has changed.
    ///
    /// @return another handle
    public Rollout overwriting() {
        return new Rollout(requests, id, tenants, true, by);
    }

    /// Names who gives the orders, for their events. The cluster does not verify it.
    ///
    /// @param name by default the user of this process and its node, as in `ada@client-1`
    /// @return another handle
    public Rollout by(String name) {
        return new Rollout(requests, id, tenants, overwrite, name);
    }

    /// Pauses the tasks after the health check and the checkpoint of their current stage.
    ///
    /// @return the tenants that accepted
    public List<String> pause() throws InterruptedException {
        return give(Verb.PAUSE, false);
    }

    /// Continues the paused tasks.
    ///
    /// @return the tenants that accepted
    public List<String> resume() throws InterruptedException {
        return give(Verb.RESUME, false);
    }

    /// Ends the tasks, and keeps their changes. If their driver has died, this waits until its leadership expires.
    ///
    /// @return the tenants that accepted
    public List<String> cancel() throws InterruptedException {
        return give(Verb.CANCEL, false);
    }

    /// Runs the failed tasks again.
    ///
    /// @param from where they begin
    /// @return the tenants that accepted
    public List<String> retry(Retry from) throws InterruptedException {
        return give(Verb.RETRY, from == Retry.AFRESH);
    }

    /// Restores the snapshots, beginning with the last wave and the last stage. Tasks that never started are
    /// cancelled.
    ///
    /// @return the tenants that accepted
    public List<String> rollBack() throws InterruptedException {
        return give(Verb.ROLLBACK, false);
    }

    /// Lets the plan go on without the tenants that [#only] names. A task that has not ended is cancelled, and keeps
    /// its changes; it can still be rolled back.
    ///
    /// @return the tenants that accepted
    public List<String> skip() throws InterruptedException {
        return give(Verb.SKIP, false);
    }

    /// Lets the wave start that waits for an approval. A wave cannot be approved before its turn.
    ///
    /// @return its tenants
    public List<String> approve() throws InterruptedException {
        return give(Verb.APPROVE, false);
    }

    private List<String> give(Verb verb, boolean afresh) throws InterruptedException {
        TaskInput.Order order = new TaskInput.Order(verb, afresh, overwrite, by);
        return List.of(requests.send(requests.sender().order(id, order, tenants), String[].class));
    }

    /// Deletes a plan that has stopped, with its events and snapshots. It can no longer be rolled back.
    public void forget() throws InterruptedException {
        requests.watches().catchUp(id);
        var _ = requests.send(requests.sender().about(PlanRequest.Kind.FORGET, id), String.class);
    }

    /// Makes the caller the owner. This needs the permission `administer`. Tasks that start, resume, retry or roll
    /// back afterwards have the caller's rights.
    public void takeOver() throws InterruptedException {
        var _ = requests.send(requests.sender().about(PlanRequest.Kind.TAKE_OVER, id), String.class);
    }

    /// Reads with whose rights the steps run.
    ///
    /// @return an identity; empty if an earlier release has stored the plan without one
    public String owner() throws InterruptedException {
        return queries.ask(PlanQuery.Kind.OWNER, id, String.class);
    }

    /// Reads the state of the plan.
    ///
    /// @return all its tasks
    public PlanStatus status() throws InterruptedException {
        return queries.ask(PlanQuery.Kind.STATUS, id, PlanStatus.class);
    }

    /// Reads what the driver has warned of at submission.
    ///
    /// @return a sentence for each thing that is allowed, but often a mistake
    public List<String> warnings() throws InterruptedException {
        return List.of(queries.ask(PlanQuery.Kind.WARNINGS, id, String[].class));
    }

    /// Waits until the plan needs an order to continue, or has ended. It keeps waiting while the cluster has no
    /// leader.
    ///
    /// @return its state then
    public PlanStatus await() throws InterruptedException {
        for (long pause = 2; ; pause = Math.min(POLL_MILLIS_MAX, pause + pause / 2)) {
            try {
                if (!queries.ask(PlanQuery.Kind.IS_ACTIVE, id, Boolean.class)) {
                    requests.watches().catchUp(id);
                    return status();
                }
            } catch (CoordinationException e) {
                if (e.kind() != CoordinationException.Kind.UNAVAILABLE) {
                    throw e;
                }
            }
            Thread.sleep(pause);
        }
    }

    /// Reads the events of the plan's tasks.
    ///
    /// @param after the position of the last known event; 0 for all
    /// @return in order
    public List<RolloutEvent> events(long after) throws InterruptedException {
        return List.of(queries.ask(PlanQuery.Kind.EVENTS, id, after, RolloutEvent[].class));
    }

    /// Reports the events of the plan's tasks as they happen, each once.
    ///
    /// @param after the position of the last known event; 0 for all
    /// @param listener called on a thread of its own
    /// @return ends the reports when it is closed
    public Subscription watch(long after, Consumer<RolloutEvent> listener) {
        return queries.watchEvents(id, after, listener, requests.watches());
    }

    /// Reads the events of the plan as a whole. The one for its latest state may come shortly after [#await] returns.
    ///
    /// @param after the position of the last known event; 0 for all
    /// @return in order; the last 100 are kept
    public List<PlanEvent> planEvents(long after) throws InterruptedException {
        return List.of(queries.ask(PlanQuery.Kind.PLAN_EVENTS, id, after, PlanEvent[].class));
    }

    /// Reports the events of the plan as a whole as they happen, each once.
    ///
    /// @param after the position of the last known event; 0 for all
    /// @param listener called on a thread of its own
    /// @return ends the reports when it is closed
    public Subscription watchPlanEvents(long after, Consumer<PlanEvent> listener) {
        return queries.watchPlanEvents(id, after, listener, requests.watches());
    }
}
