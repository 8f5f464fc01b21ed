package dev.hypha.rollout;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Subscription;
import dev.hypha.rollout.internal.EventFeed;
import dev.hypha.rollout.internal.OrderWriter;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.StatusReader;
import dev.hypha.rollout.internal.TaskInput;
import dev.hypha.rollout.internal.TaskInput.Verb;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// A submitted plan. Immutable and thread safe.
///
/// An order goes to all tasks that accept it, and returns their tenants. If none does, a [RolloutException] gives the
/// reasons. Orders are stored directly, so they need no driver. A running task first completes its stage.
public final class Rollout {
    private static final long POLL_MILLIS_MAX = 500;

    private final PlanStore planStore;
    private final String id;
    private final Set<String> tenants;
    private final boolean overwrite;

    Rollout(PlanStore planStore, String id) {
        this(planStore, id, Set.of(), false);
    }

    private Rollout(PlanStore planStore, String id, Set<String> tenants, boolean overwrite) {
        this.planStore = planStore;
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
        return new Rollout(planStore, id, Set.copyOf(List.of(names)), overwrite);
    }

    /// Lets a retry or a rollback overwrite configuration that somebody else has changed.
    ///
    /// @return another handle
    public Rollout overwriting() {
        return new Rollout(planStore, id, tenants, true);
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

    private List<String> give(Verb verb, boolean afresh) throws InterruptedException {
        return new OrderWriter(planStore, id).give(new TaskInput.Order(verb, afresh, overwrite), tenants);
    }

    /// Deletes a plan that has stopped, with its events and snapshots. It can no longer be rolled back.
    public void forget() throws InterruptedException {
        new OrderWriter(planStore, id).forget();
    }

    /// Reads the state of the plan.
    ///
    /// @return all its tasks
    public PlanStatus status() throws InterruptedException {
        return new StatusReader(planStore, id).status();
    }

    /// Waits until the plan needs an order to continue, or has ended. It keeps waiting while the cluster has no
    /// leader.
    ///
    /// @return its state then
    public PlanStatus await() throws InterruptedException {
        for (long pause = 2; ; pause = Math.min(POLL_MILLIS_MAX, pause + pause / 2)) {
            try {
                if (!new StatusReader(planStore, id).isActive()) {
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

    /// Reads the events of the plan.
    ///
    /// @param after the position of the last known event; 0 for all
    /// @return in order
    public List<RolloutEvent> events(long after) throws InterruptedException {
        return new EventFeed(planStore, id + "/").after(after);
    }

    /// Reports the events of the plan as they happen, each once.
    ///
    /// @param after the position of the last known event; 0 for all
    /// @param listener called on a thread of its own
    /// @return ends the reports when it is closed
    public Subscription watch(long after, Consumer<RolloutEvent> listener) {
        return new EventFeed(planStore, id + "/").watch(after, listener);
    }
}
