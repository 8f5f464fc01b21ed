package dev.hypha.rollout.internal;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.PlanEvent;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Stores an event when the state of a plan has changed.
///
/// That state follows from all its tasks, so no single write of a task can carry the event. Instead a register has the
/// state of the last event, and changes by compare-and-set together with the next one. No state is passed over: a plan
/// leaves a state of rest only by an order, which records first, and a driver records before it works on a task.
record PlanEventWriter(PlanStore planStore) {
    private static final int KEPT = 100;

    /// What was last recorded of a plan.
    ///
    /// @param format 1
    /// @param state as [PlanTasks#phase] gives it
    /// @param started whether a task has ever started
    /// @param sequence the number of the last event
    record Phase(int format, RolloutState state, boolean started, long sequence) {
        static final Phase SUBMITTED = new Phase(1, RolloutState.QUEUED, false, 0);
    }

    /// Brings the events of a plan up to date.
    ///
    /// @param known a view of the plan that may be behind; it saves reading the tasks if nothing has changed
    void record(PlanTasks known) throws InterruptedException {
        String id = known.plan().id();
        while (true) {
            Optional<Versioned<Phase>> stored = planStore.phases.get(PlanStore.PHASES + id);
            if (stored.map(Versioned::value).orElse(Phase.SUBMITTED).state() == known.phase()) {
                return;
            }
            try {
                // Read after the register, so that the compare-and-set fails if another writer knows more.
                write(new StatusReader(planStore, id).tasks(), stored);
                return;
            } catch (RolloutException forgotten) {
                return;
            } catch (CoordinationException e) {
                if (!PlanStore.isConflict(e)) {
                    throw e;
                }
            }
        }
    }

    private void write(PlanTasks plan, Optional<Versioned<Phase>> stored) throws InterruptedException {
        Phase last = stored.map(Versioned::value).orElse(Phase.SUBMITTED);
        RolloutState state = plan.phase();
        String id = plan.plan().id();
        Condition unchanged = stored.map(Versioned::unchanged).orElse(Condition.absent());
        if (state == last.state()) {
            return;
        } else if (stored.isEmpty() && plan.rules().format() == 0) {
            // It got into this state before plans had events, perhaps weeks ago.
            planStore.phases.put(PlanStore.PHASES + id, new Phase(1, state, plan.hasStarted(), 0), unchanged);
            return;
        }
        long sequence = last.sequence() + 1;
        PlanEvent event = new PlanEvent(
                id, sequence, 0, Instant.now().truncatedTo(ChronoUnit.MILLIS), kind(state, last), details(plan));
        planStore.coordination.commit(List.of(
                planStore.planEvents.putting(PlanStore.PLAN_EVENTS + event.id(), event, Condition.always()),
                planStore.planEvents.deleting(PlanStore.PLAN_EVENTS + id + "/" + (sequence - KEPT), Condition.always()),
                planStore.phases.putting(
                        PlanStore.PHASES + id, new Phase(1, state, plan.hasStarted(), sequence), unchanged)));
    }

    private static PlanEvent.Kind kind(RolloutState state, Phase last) {
        return switch (state) {
            case RUNNING -> last.started() ? PlanEvent.Kind.PLAN_RESUMED : PlanEvent.Kind.PLAN_STARTED;
            case QUEUED -> PlanEvent.Kind.PLAN_RESUMED;
            case PAUSED -> PlanEvent.Kind.PLAN_PAUSED;
            case COMPLETED -> PlanEvent.Kind.PLAN_COMPLETED;
            case FAILED -> PlanEvent.Kind.PLAN_FAILED;
            case CANCELLED -> PlanEvent.Kind.PLAN_CANCELLED;
            case ROLLBACK_QUEUED, ROLLING_BACK -> PlanEvent.Kind.PLAN_ROLLING_BACK;
            case ROLLED_BACK -> PlanEvent.Kind.PLAN_ROLLED_BACK;
            case ROLLBACK_FAILED -> PlanEvent.Kind.PLAN_ROLLBACK_FAILED;
        };
    }

    private static Map<String, String> details(PlanTasks plan) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("tasks", plan.summary().counts());
        plan.waveToApprove().ifPresent(wave -> details.put("awaitsApproval", wave.toString()));
        return details;
    }
}
