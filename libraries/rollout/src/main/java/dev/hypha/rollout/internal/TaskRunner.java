package dev.hypha.rollout.internal;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.internal.TaskInput.Work;
import dev.hypha.rollout.spi.Step;
import dev.hypha.security.internal.rights.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.MDC;

/// Does the work that [TaskMachine] asks for, and stores each result, until the task has no more.
final class TaskRunner {
    private static final Logger LOG = DriverContext.LOG;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final DriverSession session;
    private final PlanStore planStore;
    private final TaskCheckpoints store;
    private final TenantPlan plan;
    private final ReentrantLock writing = new ReentrantLock();
    private volatile Versioned<TaskRecord> stored;
    private volatile String activity = "";
    private volatile String detail = "";

    /// By attempt: while a task holds its locks, no other one changes what it touches.
    private volatile Map<Integer, List<NewerTask>> newer;

    private Map<CheckpointKey, TaskCheckpoints.Saved> lastCheckpoint = Map.of();

    /// By attempt, so that a retry or a rollback follows a new owner.
    private Map<Integer, Owner> owner = Map.of();

    TaskRunner(DriverSession session, PlanRecord plan, Versioned<TaskRecord> stored, List<NewerTask> newer) {
        this.session = session;
        this.planStore = session.context().planStore();
        this.store = session.context().checkpoints();
        this.stored = stored;
        this.newer = stored.value().runs() ? Map.of(stored.value().position().attempt(), newer) : Map.of();
        // This driver may lack a step or a permission that the one at submission had.
        this.plan = new TenantPlan(
                session.context().registry(), plan, stored.value().assignment(), problem -> {
                    throw new IllegalArgumentException(problem);
                });
    }

    TaskRecord task() {
        return stored.value();
    }

    String progress() {
        return activity + (detail.isEmpty() ? "" : ": " + detail);
    }

    void progress(String text) {
        detail = Secrets.hideInAddresses(text);
    }

    /// Returns the last revision of the task that it has seen.
    long run() {
        MDC.setContextMap(Map.of("plan", task().plan(), "task", task().id(), "tenant", task().tenant()));
        try {
            reload(); // the watch may still be reporting what an earlier runner has done
            apply(new TaskInput.Adopt(
                    session.context().node(), session.leadership().token()));
            for (Optional<Work> due = TaskMachine.due(task());
                    due.isPresent() && !session.isEnding();
                    due = TaskMachine.due(task())) {
                apply(attempt(due.get()));
            }
        } catch (InterruptedException e) {
            LOG.debug("the runner ends", e);
        } catch (RuntimeException e) {
            LOG.warn("the task cannot continue now, and tries again: {}", Texts.of(e));
            LockSupport.parkNanos(PAUSE.toNanos());
        } finally {
            MDC.clear();
        }
        return stored.revision();
    }

    private TaskInput attempt(Work work) throws InterruptedException {
        MDC.put("stage", task().stages().get(work.stage()).name());
        begin("starting");
        try {
            return switch (work.kind()) {
                case VERIFY -> verify(work);
                case RUN_STEP -> runStep(work);
                case FINISH_STAGE -> finishStage(work);
                case RESTORE_STEP -> {
                    call(work, new HashMap<>(), Step::restore);
                    yield TaskInput.Done.of(work);
                }
                case TIDY ->
                    retryingCheckpointStore(() -> {
                        store.tidy(task());
                        return TaskInput.Done.of(work);
                    });
            };
        } catch (RuntimeException | ExecutionException | LinkageError e) {
            if (session.isEnding() || Thread.interrupted()) {
                throw new InterruptedException("the next driver repeats the work");
            }
            Throwable cause = e instanceof ExecutionException ? Objects.requireNonNullElse(e.getCause(), e) : e;
            LOG.warn("{} has failed: {}", activity, Texts.of(cause));
            LOG.debug("its exception", cause);
            // The task has already ended, and pieces that stay behind are deleted with its plan.
            return work.kind() == Work.Kind.TIDY
                    ? TaskInput.Done.of(work)
                    : new TaskInput.Failed(work, activity + ": " + Texts.of(cause));
        }
    }

    private void begin(String next) {
        activity = next;
        detail = "";
    }

    private TaskInput verify(Work work) throws InterruptedException, ExecutionException {
        for (int stage = 0; stage < task().stages().size(); stage++) {
            for (int step = 0; step < task().stages().get(stage).begun(); step++) {
                call(new Work(work.kind(), work.attempt(), stage, step), new HashMap<>(), Step::verify);
            }
        }
        return TaskInput.Done.of(work);
    }

    private TaskInput runStep(Work work) throws InterruptedException, ExecutionException {
        Map<String, String> before = outputs();
        Map<String, String> after = new ConcurrentHashMap<>(before);
        call(work, after, Step::run);
        RunningStep.checkRoom(task().memory().notes(), after);
        return new TaskInput.Done(work, after.equals(before) ? Optional.empty() : Optional.of(Map.copyOf(after)), "");
    }

    private void call(Work work, Map<String, String> outputs, RunningStep.Method method)
            throws InterruptedException, ExecutionException {
        RunningStep running = new RunningStep(this, session, work, outputs);
        TenantPlan.TimedStep step =
                rights().create(() -> plan.step(work.stage(), work.step(), running.key(), running.token()));
        begin(
                work.kind() == Work.Kind.VERIFY
                        ? "the search for conflicts"
                        : "step " + (work.step() + 1) + " (" + step.type() + ")");
        for (NewerTask each : newerTasks()) {
            if (work.kind() == Work.Kind.VERIFY || !each.supersedes(step.step(), task(), plan)) {
                continue;
            }
            if (!running.overwrites()) {
                throw each.conflict("the tenant " + task().tenant());
            } else if (work.kind() == Work.Kind.RESTORE_STEP) {
                running.withdrawVersion(each);
            }
        }
        running.call(step, method);
    }

    private StepRights rights() throws InterruptedException {
        int attempt = task().position().attempt();
        @Nullable Owner known = owner.get(attempt);
        if (known == null) {
            known = retryingCoordination(() -> new PlanOwners(planStore).of(task().plan()));
            owner = Map.of(attempt, known);
        }
        return new StepRights(NodeBridge.of(session.context().runtime()), known);
    }

    List<NewerTask> newerTasks() throws InterruptedException {
        int attempt = task().position().attempt();
        if (!newer.containsKey(attempt)) {
            newer = Map.of(attempt, session.newerThan(task()));
        }
        return newer.getOrDefault(attempt, List.of());
    }

    private TaskInput finishStage(Work work) throws InterruptedException {
        begin("the health check");
        Optional<HealthPoll> poll = rights().create(() -> plan.health(work.stage()));
        String health = poll.isPresent() ? poll.get().await(this::progress) : "not checked";
        begin("the checkpoint");
        CheckpointKey key = TaskCheckpoints.checkpoint(
                task(), work.stage(), session.leadership().token());
        TaskCheckpoints.Saved checkpoint =
                new TaskCheckpoints.Saved(task().stages().get(work.stage()).name(), outputs());
        lastCheckpoint = retryingCheckpointStore(() -> {
            store.save(key, checkpoint);
            return Map.of(key, checkpoint);
        });
        return new TaskInput.Done(work, Optional.empty(), health);
    }

    private Map<String, String> outputs() throws InterruptedException {
        @Nullable CheckpointKey key = TaskCheckpoints.checkpointOf(task()).orElse(null);
        if (key == null || task().memory().outputs().isPresent()) {
            return task().memory().outputs().orElse(Map.of());
        } else if (!lastCheckpoint.containsKey(key)) {
            lastCheckpoint = retryingCheckpointStore(() -> session.restored(key)
                    .map(saved -> Map.of(key, saved))
                    .orElseGet(() -> store.loadAll(List.of(key))));
        }
        return Optional.ofNullable(lastCheckpoint.get(key))
                .orElseThrow(() -> new IllegalStateException("HYP-ROLL-007 the store has no checkpoint " + key
                        + "; give all drivers the same store, or retry afresh"))
                .outputs();
    }

    /// Uses the checkpoint store, and waits while it is down. A cancellation ends the wait, also if the store
    /// hangs.
    <T> T retryingCheckpointStore(Supplier<T> access) throws InterruptedException {
        String before = detail;
        Optional<Work> work = TaskMachine.due(task());
        Future<T> attempt = CompletableFuture.supplyAsync(access, Thread::startVirtualThread);
        for (String why = "it does not answer"; ; ) {
            try {
                T result = attempt.get(2, TimeUnit.SECONDS);
                detail = before;
                return result;
            } catch (TimeoutException e) {
                LOG.debug("the checkpoint store is slow", e);
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof CheckpointException down)
                        || down.kind() == CheckpointException.Kind.CORRUPT
                        || down.kind() == CheckpointException.Kind.TOO_LARGE) {
                    throw new IllegalStateException(Texts.of(Objects.requireNonNullElse(e.getCause(), e)), e);
                }
                why = Texts.of(down);
                Thread.sleep(PAUSE);
                attempt = CompletableFuture.supplyAsync(access, Thread::startVirtualThread);
            }
            detail = "waits for the checkpoint store: " + why;
            reload();
            apply(new TaskInput.Stalled());
            if (!work.equals(TaskMachine.due(task()))) {
                throw new CancellationException("an order has ended the wait for the checkpoint store");
            }
        }
    }

    /// Stores the transition for an input. If an order came first, the input is applied to the result of that.
    void apply(TaskInput input) throws InterruptedException {
        writing.lockInterruptibly();
        try {
            while (!tryApply(input)) {
                reload();
            }
        } finally {
            writing.unlock();
        }
    }

    private boolean tryApply(TaskInput input) throws InterruptedException {
        Versioned<TaskRecord> before = stored;
        TaskMachine.Transition transition = TaskMachine.on(before.value(), input, Instant.now());
        TaskRecord next = transition.next();
        if (next.equals(before.value())) {
            return true;
        }
        List<Write> writes = planStore.writes(
                before.value().tenure(),
                transition,
                before.unchanged().and(session.leadership().condition()));
        if (before.value().runs()
                && (next.state() == RolloutState.COMPLETED || next.state() == RolloutState.ROLLED_BACK)
                && plan.version().isPresent()) {
            // First, because the revision of the commit is that of its last write, which must be the task's.
            writes.addFirst(retryingCoordination(
                    () -> planStore.goodVersion(next, plan.version().orElseThrow())));
        }
        try {
            stored = new Versioned<>(next, retryingCoordination(() -> planStore.coordination.commit(writes)));
        } catch (CoordinationException e) {
            if (PlanStore.isConflict(e)) {
                return false;
            }
            throw e;
        }
        for (RolloutEvent event : transition.events()) {
            Optional.ofNullable(event.details().get("stage")).ifPresent(stage -> MDC.put("stage", stage));
            if (LOG.isInfoEnabled()) {
                LOG.info(event.text());
            }
            session.context().metrics().count(event);
        }
        return true;
    }

    private void reload() throws InterruptedException {
        stored = retryingCoordination(() -> planStore.reload(task()))
                .orElseThrow(() -> new InterruptedException("the plan was forgotten"));
    }

    @FunctionalInterface
    interface Request<T> {
        T send() throws InterruptedException;
    }

    /// Repeats a request to coordination for as long as this driver is the leader.
    <T> T retryingCoordination(Request<T> request) throws InterruptedException {
        while (session.leadership().valid()) {
            try {
                return request.send();
            } catch (CoordinationException e) {
                if (e.kind() == CoordinationException.Kind.NOT_HELD) {
                    session.leadership().close();
                } else if (e.kind() != CoordinationException.Kind.UNAVAILABLE) {
                    throw e;
                }
            }
        }
        throw new InterruptedException("another driver has taken over");
    }
}
