package dev.hypha.rollout.internal;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.MDC;

/// One call of a step, on a thread of its own, so that one that hangs can be left behind at its timeout.
final class RunningStep implements StepContext {
    private static final int MEMORY_LENGTH_MAX = 16_000;
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final TaskRunner runner;
    private final DriverSession session;
    private final TaskInput.Work work;
    private final Map<String, String> outputs;
    private volatile boolean ended;

    /// Run, restore or verify.
    @FunctionalInterface
    interface Method {
        void call(Step step, StepContext context) throws Exception;
    }

    RunningStep(TaskRunner runner, DriverSession session, TaskInput.Work work, Map<String, String> outputs) {
        this.runner = runner;
        this.session = session;
        this.work = work;
        this.outputs = outputs;
    }

    void call(TenantPlan.TimedStep step, Method method) throws InterruptedException, ExecutionException {
        Map<String, String> log = Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
        FutureTask<Boolean> call = new FutureTask<>(() -> {
            MDC.setContextMap(log);
            try {
                method.call(step.step(), this);
                return true;
            } finally {
                MDC.clear();
            }
        });
        Thread thread = Thread.ofVirtual().name("rollout " + key()).start(call);
        try {
            call.get(step.timeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            ended = true;
            call.cancel(true);
            throw new IllegalStateException(
                    "it did not end within its timeout of " + step.timeout().toMillis() + " ms"
                            + (thread.join(GRACE) ? "" : ", and still runs") + "; its last state was "
                            + runner.progress(),
                    e);
        } finally {
            ended = true;
            call.cancel(true);
        }
    }

    static void checkRoom(Map<String, String> notes, Map<String, String> more) {
        if (Stream.of(notes, more)
                        .flatMap(map -> map.entrySet().stream())
                        .mapToInt(
                                each -> each.getKey().length() + each.getValue().length())
                        .sum()
                > MEMORY_LENGTH_MAX) {
            throw new IllegalStateException("the notes and outputs of a task exceed " + MEMORY_LENGTH_MAX
                    + " characters; put large data into the snapshot");
        }
    }

    List<NewerTask> newerTasks() throws InterruptedException {
        return runner.newerTasks();
    }

    /// Keeps the status from showing a version that this step undoes.
    void withdrawVersion(NewerTask undone) throws InterruptedException {
        confirm();
        runner.retryingCoordination(() -> session.context().planStore().withdrawVersion(undone.task()));
    }

    private String stepNumber() {
        return (work.stage() + 1) + "." + (work.step() + 1);
    }

    private void checkRunning() throws InterruptedException {
        if (ended) {
            throw new InterruptedException("the step has ended");
        }
    }

    @Override
    public String tenant() {
        return runner.task().tenant();
    }

    @Override
    public String key() {
        return runner.task().id() + "/" + work.attempt() + "/" + stepNumber();
    }

    @Override
    public long token() {
        return session.leadership().token();
    }

    @Override
    public boolean overwrites() {
        return runner.task().position().overwrites();
    }

    @Override
    public void confirm() throws InterruptedException {
        checkRunning();
        PlanStore planStore = session.context().planStore();
        // A write that changes nothing: coordination refuses it if another driver has taken over.
        runner.retryingCoordination(() -> planStore.coordination.commit(
                List.of(planStore.beats.deleting("nothing", session.leadership().condition()))));
    }

    @Override
    public void saveSnapshot(byte[] before) throws InterruptedException {
        checkRunning();
        // Only the first snapshot counts: a step that runs again may find its own changes.
        if (note("snapshot " + stepNumber()).isEmpty()) {
            CheckpointKey key = TaskCheckpoints.snapshot(runner.task(), stepNumber(), token());
            runner.retryingCheckpointStore(() -> {
                session.context().checkpoints().store().save(key, ByteBuffer.wrap(before));
                return key;
            });
            note("snapshot " + stepNumber(), Long.toString(token()));
        }
    }

    @Override
    public Optional<byte[]> snapshot() throws InterruptedException {
        Optional<CheckpointKey> key = note("snapshot " + stepNumber())
                .map(token -> TaskCheckpoints.snapshot(runner.task(), stepNumber(), Long.parseLong(token)));
        if (key.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(runner.retryingCheckpointStore(
                        () -> session.context().checkpoints().store().load(key.get()))
                .map(TaskCheckpoints::bytes)
                .orElseThrow(() -> new IllegalStateException(
                        "HYP-ROLL-007 the store has no snapshot " + key.get() + "; give all drivers the same store")));
    }

    @Override
    public void note(String name, String text) throws InterruptedException {
        checkRunning();
        checkRoom(runner.task().memory().notes(), Map.of(name, text));
        runner.apply(new TaskInput.Note(name, text));
    }

    @Override
    public Optional<String> note(String name) {
        return Optional.ofNullable(runner.task().memory().notes().get(name));
    }

    @Override
    public Map<String, String> outputs() {
        return outputs;
    }

    @Override
    public void progress(String text) {
        if (!ended) {
            runner.progress(text);
        }
    }
}
