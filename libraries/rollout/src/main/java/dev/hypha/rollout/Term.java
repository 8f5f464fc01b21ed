package dev.hypha.rollout;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.internal.Parts;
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
import org.slf4j.LoggerFactory;

/// The time in which one driver holds the office. One thread follows the stored state, admits tasks, and starts a
/// [TaskRunner] for each task that has work. Every write carries the office's token.
final class Term {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutDriver.class);

    /// The limit for all plans together. Each task may hold connections.
    private static final int RUNNING_MAX = 1024;

    private final Tools tools;
    private final Hold office;
    private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final Map<String, TaskRunner> runners = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Janitor janitor;
    private Schedule schedule = new Schedule();
    private volatile CompletableFuture<Map<CheckpointKey, TaskStore.Saved>> restored =
            CompletableFuture.completedFuture(Map.of());
    private boolean mayAdmit;

    /// What a driver works with.
    record Tools(DistributedRuntime runtime, Ledger ledger, Parts parts, TaskStore store, DriverMetrics metrics) {
        String node() {
            return runtime.self().id().name();
        }
    }

    Term(Tools tools, Hold office) {
        this.tools = tools;
        this.office = office;
        this.janitor = new Janitor(tools.ledger(), tools.store());
    }

    Tools tools() {
        return tools;
    }

    Hold office() {
        return office;
    }

    /// Whether the driver is going away. A step that fails then has not failed by its own fault.
    boolean isEnding() {
        return threads.isShutdown() || !office.valid() || tools.runtime().self().state() != NodeInfo.State.ACTIVE;
    }

    /// The checkpoint of a task that this term has taken over, if it could be loaded.
    Optional<TaskStore.Saved> restored(CheckpointKey key) {
        return Optional.ofNullable(restored.exceptionally(_ -> Map.of()).join().get(key));
    }

    void run() throws InterruptedException {
        LOG.info("node {} drives rollouts, with token {}", tools.node(), office.token());
        Heartbeat heartbeat = new Heartbeat(tools, office, runners.values());
        Thread beating =
                Thread.ofPlatform().daemon().name("hypha-rollout-heartbeat").start(heartbeat);
        tools.metrics().follow(Optional.of(heartbeat));
        threads.execute(janitor);
        try (Subscription _ =
                tools.ledger().states.watch(Ledger.STATE, 0, change -> inbox.add(() -> changed(change)))) {
            while (!isEnding()) {
                List<Runnable> news = new ArrayList<>();
                Optional.ofNullable(inbox.poll(1, TimeUnit.SECONDS)).ifPresent(news::add);
                inbox.drainTo(news);
                news.forEach(Runnable::run);
                admit();
            }
        } finally {
            threads.shutdownNow();
            beating.interrupt();
            tools.metrics().follow(Optional.empty());
            tools.parts().close();
            LOG.info("node {} no longer drives rollouts", tools.node());
        }
    }

    private void changed(Change<Ledger.Stored> change) {
        switch (change) {
            case Change.Reset<Ledger.Stored> all -> startOver(Ledger.scheduleOf(all));
            case Change.Put<Ledger.Stored> put -> {
                Ledger.enter(schedule, put.value(), put.revision());
                put.value().task().ifPresent(this::attend);
                mayAdmit |= put.value().task().filter(TaskRecord::runs).isEmpty();
                janitor.noteChange();
            }
            case Change.Deleted<Ledger.Stored> deleted -> {
                schedule.removePlan(deleted.key().split("/", -1)[2]);
                mayAdmit = true;
                if (deleted.key().startsWith(Ledger.PLANS)) {
                    janitor.wake();
                }
            }
        }
    }

    private void startOver(Schedule stored) {
        schedule = stored;
        mayAdmit = true;
        List<TaskRecord> tasks = schedule.plans().stream()
                .flatMap(book -> book.tasks().stream())
                .map(Versioned::value)
                .toList();
        List<CheckpointKey> keys = tasks.stream()
                .filter(TaskRecord::runs)
                .flatMap(task -> TaskStore.checkpointOf(task).stream())
                .filter(key -> key.number() < office.token())
                .toList();
        if (!keys.isEmpty()) {
            restored = CompletableFuture.supplyAsync(() -> tools.store().loadAll(keys), threads);
        }
        tasks.forEach(this::attend);
        janitor.wake();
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
                                new TaskInput.Admit(new TaskRecord.Tenure(each.slot(), tools.node(), office.token())),
                                Instant.now())))
                .toList();
        try {
            tools.ledger()
                    .commitEach(
                            starts,
                            start -> tools.ledger()
                                    .writes(
                                            Optional.empty(),
                                            start.transition(),
                                            start.before().unchanged().and(office.condition())),
                            (start, revision) -> {
                                schedule.put(new Versioned<>(start.transition().next(), revision));
                                attend(start.transition().next());
                            });
            mayAdmit = false;
        } catch (CoordinationException e) {
            LOG.atLevel(Ledger.isConflict(e) ? org.slf4j.event.Level.DEBUG : org.slf4j.event.Level.WARN)
                    .log("tasks could not start, and try again: {}", e.getMessage());
        }
    }

    /// Starts a runner if the task has work and none runs.
    private void attend(TaskRecord known) {
        schedule.plan(known.plan())
                .ifPresent(book -> book.latest(known)
                        .filter(task -> TaskMachine.due(task.value()).isPresent() && !runners.containsKey(known.id()))
                        .ifPresent(task -> {
                            TaskRunner runner = new TaskRunner(this, book.plan(), task);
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
                                        attend(known); // an order may have come while the runner ended
                                    }
                                });
                            });
                        }));
    }
}
