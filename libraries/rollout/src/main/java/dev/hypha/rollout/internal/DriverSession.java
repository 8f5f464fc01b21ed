package dev.hypha.rollout.internal;

import dev.hypha.NodeInfo;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.RolloutState;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;

/// The time in which one driver is the leader. One thread does all of this:
///
/// 1. It follows the stored plans and tasks, and keeps them in a [Schedule].
/// 2. It admits the tasks that the schedule lets start, by storing their transitions.
/// 3. It stores the events of the plans whose state has changed.
/// 4. It starts a [TaskRunner] for each task that has work, also for those of the previous leader.
///
/// Every write carries the token of the leadership, so a driver that was replaced changes nothing.
final class DriverSession {
    private static final Logger LOG = DriverContext.LOG;

    /// The limit for all plans together. Each task may hold connections.
    private static final int RUNNING_MAX = 1024;

    private final DriverContext context;
    private final Hold leadership;
    private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final Map<String, TaskRunner> runners = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final PlanCleaner cleaner;

    /// The plans whose state may have changed since their last event.
    private final Set<String> unrecorded = new LinkedHashSet<>();

    /// The tasks that may have work, by their ids.
    private final Map<String, TaskRecord> touched = new LinkedHashMap<>();

    private Schedule schedule = new Schedule();
    private volatile CompletableFuture<Map<CheckpointKey, TaskCheckpoints.Saved>> restored =
            CompletableFuture.completedFuture(Map.of());
    private boolean mayAdmit;

    DriverSession(DriverContext context, Hold leadership) {
        this.context = context;
        this.leadership = leadership;
        this.cleaner = new PlanCleaner(context.planStore(), context.checkpoints());
    }

    DriverContext context() {
        return context;
    }

    Hold leadership() {
        return leadership;
    }

    /// Whether the driver is going away. A step that fails then has not failed by its own fault.
    boolean isEnding() {
        return threads.isShutdown()
                || !leadership.valid()
                || context.runtime().self().state() != NodeInfo.State.ACTIVE;
    }

    /// The checkpoint of a task that this session has taken over, if it could be loaded.
    Optional<TaskCheckpoints.Saved> restored(CheckpointKey key) {
        return Optional.ofNullable(restored.exceptionally(_ -> Map.of()).join().get(key));
    }

    /// Asks the session's thread, which owns the schedule.
    List<NewerTask> newerThan(TaskRecord task) throws InterruptedException {
        BlockingQueue<List<NewerTask>> answer = new LinkedBlockingQueue<>();
        inbox.add(() -> answer.add(schedule.newerThan(task, context.registry())));
        return answer.take();
    }

    void run() throws InterruptedException {
        LOG.info("node {} drives rollouts, with token {}", context.node(), leadership.token());
        Heartbeat heartbeat = new Heartbeat(context, leadership, runners.values());
        Thread heartbeatThread =
                Thread.ofPlatform().daemon().name("hypha-rollout-heartbeat").start(heartbeat);
        context.metrics().setHeartbeat(Optional.of(heartbeat));
        try (BackgroundLoop _ = cleaner.start();
                Subscription _ = context.planStore()
                        .states
                        .watch(PlanStore.STATE, 0, change -> inbox.add(() -> changed(change)))) {
            while (!isEnding()) {
                List<Runnable> changes = new ArrayList<>();
                Optional.ofNullable(inbox.poll(1, TimeUnit.SECONDS)).ifPresent(changes::add);
                inbox.drainTo(changes);
                changes.forEach(Runnable::run);
                admit();
                recordPlans(PlanTasks::isActive);
                touched.values().forEach(this::startRunnerIfDue);
                touched.clear();
                recordPlans(_ -> true); // after a takeover these are all plans, which must not delay the tasks
            }
        } finally {
            threads.shutdownNow();
            heartbeatThread.interrupt();
            context.metrics().setHeartbeat(Optional.empty());
            context.registry().close();
            LOG.info("node {} no longer drives rollouts", context.node());
        }
    }

    private void changed(Change<PlanStore.Stored> change) {
        switch (change) {
            case Change.Reset<PlanStore.Stored> all -> reset(PlanStore.scheduleOf(all));
            case Change.Put<PlanStore.Stored> put -> {
                put.value()
                        .planAt(put.key())
                        .ifPresent(plan -> schedule.addPlan(new Versioned<>(plan, put.revision())));
                put.value().task().ifPresent(task -> put(new Versioned<>(task, put.revision())));
                // A task that keeps running frees no slot and no lock, so it lets no other one start.
                mayAdmit |= put.value().task().filter(TaskRecord::runs).isEmpty();
                cleaner.noteChange();
            }
            case Change.Deleted<PlanStore.Stored> deleted -> {
                schedule.removePlan(deleted.key().split("/", -1)[2]);
                mayAdmit = true;
                if (deleted.key().startsWith(PlanStore.PLANS)) {
                    cleaner.wake();
                }
            }
        }
    }

    private void put(Versioned<TaskRecord> task) {
        Optional<PlanTasks> planTasks = schedule.plan(task.value().plan());
        Optional<RolloutState> before = planTasks.flatMap(PlanTasks::movement);
        schedule.put(task);
        if (before.isEmpty() || !before.equals(planTasks.flatMap(PlanTasks::movement))) {
            unrecorded.add(task.value().plan());
        }
        touched.put(task.value().id(), task.value());
    }

    /// Tasks do not wait for a write that fails, which is tried again in the next round.
    private void recordPlans(Predicate<PlanTasks> which) throws InterruptedException {
        try {
            for (String id : List.copyOf(unrecorded)) {
                Optional<PlanTasks> planTasks = schedule.plan(id);
                if (planTasks.isEmpty()) {
                    unrecorded.remove(id);
                } else if (which.test(planTasks.get())) {
                    new PlanEventWriter(context.planStore()).record(planTasks.get());
                    unrecorded.remove(id);
                }
            }
        } catch (CoordinationException e) {
            LOG.warn("the event of a plan is stored later: {}", e.getMessage());
        }
    }

    private void reset(Schedule stored) {
        schedule = stored;
        mayAdmit = true;
        List<TaskRecord> tasks = schedule.plans().stream()
                .flatMap(planTasks -> planTasks.tasks().stream())
                .map(Versioned::value)
                .toList();
        // A lower token marks the checkpoint of an earlier leader; all of those are loaded in one request.
        List<CheckpointKey> keys = tasks.stream()
                .filter(TaskRecord::runs)
                .flatMap(task -> TaskCheckpoints.checkpointOf(task).stream())
                .filter(key -> key.number() < leadership.token())
                .toList();
        if (!keys.isEmpty()) {
            restored = CompletableFuture.supplyAsync(() -> context.checkpoints().loadAll(keys), threads);
        }
        schedule.plans().forEach(planTasks -> unrecorded.add(planTasks.plan().id()));
        tasks.forEach(task -> touched.put(task.id(), task));
        cleaner.wake();
    }

    private void admit() throws InterruptedException {
        if (!mayAdmit) {
            return;
        }
        record Start(Versioned<TaskRecord> before, TaskMachine.Transition transition) {}
        Instant now = Instant.now();
        List<Start> starts = schedule.admissions(RUNNING_MAX - runners.size(), now).stream()
                .map(each -> new Start(
                        each.task(),
                        TaskMachine.on(
                                each.task().value(),
                                new TaskInput.Admit(
                                        new TaskRecord.Tenure(each.slot(), context.node(), leadership.token())),
                                now)))
                .toList();
        try {
            context.planStore()
                    .commitEach(
                            starts,
                            start -> context.planStore()
                                    .writes(
                                            Optional.empty(),
                                            start.transition(),
                                            start.before().unchanged().and(leadership.condition())),
                            (start, revision) ->
                                    put(new Versioned<>(start.transition().next(), revision)));
            mayAdmit = schedule.waitsForTime(now);
        } catch (CoordinationException e) {
            String line = "tasks could not start, and try again: " + e.getMessage();
            if (PlanStore.isConflict(e)) {
                LOG.debug(line);
            } else {
                LOG.warn(line);
            }
        }
    }

    /// Starts a runner if the task has work and none runs.
    private void startRunnerIfDue(TaskRecord known) {
        schedule.plan(known.plan())
                .ifPresent(planTasks -> planTasks
                        .latest(known)
                        .filter(task -> TaskMachine.due(task.value()).isPresent() && !runners.containsKey(known.id()))
                        .ifPresent(task -> {
                            TaskRunner runner = new TaskRunner(
                                    this, planTasks.plan(), task, schedule.newerThan(task.value(), context.registry()));
                            runners.put(known.id(), runner);
                            threads.execute(() -> {
                                long reached = runner.run();
                                inbox.add(() -> {
                                    mayAdmit |= runners.size() >= RUNNING_MAX;
                                    runners.remove(known.id());
                                    if (schedule.plan(known.plan())
                                            .flatMap(now -> now.latest(known))
                                            .filter(now -> now.revision() >= reached)
                                            .isPresent()) {
                                        touched.put(known.id(), known); // an order may have come while the runner ended
                                    }
                                });
                            });
                        }));
    }
}
