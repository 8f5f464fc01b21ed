package dev.hypha.rollout.internal;

import dev.hypha.NodeInfo;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/// The time in which one driver is the leader. One thread does all of this:
///
/// 1. It follows the stored plans and tasks, and keeps them in a [Schedule].
/// 2. It admits the tasks that the schedule lets start, by storing their transitions.
/// 3. It starts a [TaskRunner] for each task that has work, also for those of the previous leader.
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

    void run() throws InterruptedException {
        LOG.info("node {} drives rollouts, with token {}", context.node(), leadership.token());
        Heartbeat heartbeat = new Heartbeat(context, leadership, runners.values());
        Thread heartbeatThread =
                Thread.ofPlatform().daemon().name("hypha-rollout-heartbeat").start(heartbeat);
        context.metrics().setHeartbeat(Optional.of(heartbeat));
        threads.execute(cleaner);
        try (Subscription _ =
                context.planStore().states.watch(PlanStore.STATE, 0, change -> inbox.add(() -> changed(change)))) {
            while (!isEnding()) {
                List<Runnable> changes = new ArrayList<>();
                Optional.ofNullable(inbox.poll(1, TimeUnit.SECONDS)).ifPresent(changes::add);
                inbox.drainTo(changes);
                changes.forEach(Runnable::run);
                admit();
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
                PlanStore.enter(schedule, put.value(), put.revision());
                put.value().task().ifPresent(this::startRunnerIfDue);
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
        tasks.forEach(this::startRunnerIfDue);
        cleaner.wake();
    }

    private void admit() throws InterruptedException {
        if (!mayAdmit) {
            return;
        }
        record Start(Versioned<TaskRecord> before, TaskMachine.Transition transition) {}
        List<Start> starts = schedule.admissions(RUNNING_MAX - runners.size()).stream()
                .map(each -> new Start(
                        each.task(),
                        TaskMachine.on(
                                each.task().value(),
                                new TaskInput.Admit(
                                        new TaskRecord.Tenure(each.slot(), context.node(), leadership.token())),
                                Instant.now())))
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
                            (start, revision) -> {
                                schedule.put(new Versioned<>(start.transition().next(), revision));
                                startRunnerIfDue(start.transition().next());
                            });
            mayAdmit = false;
        } catch (CoordinationException e) {
            LOG.atLevel(PlanStore.isConflict(e) ? org.slf4j.event.Level.DEBUG : org.slf4j.event.Level.WARN)
                    .log("tasks could not start, and try again: {}", e.getMessage());
        }
    }

    /// Starts a runner if the task has work and none runs.
    private void startRunnerIfDue(TaskRecord known) {
        schedule.plan(known.plan())
                .ifPresent(planTasks -> planTasks
                        .latest(known)
                        .filter(task -> TaskMachine.due(task.value()).isPresent() && !runners.containsKey(known.id()))
                        .ifPresent(task -> {
                            TaskRunner runner = new TaskRunner(this, planTasks.plan(), task);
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
                                        startRunnerIfDue(known); // an order may have come while the runner ended
                                    }
                                });
                            });
                        }));
    }
}
