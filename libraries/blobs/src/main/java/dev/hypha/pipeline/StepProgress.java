package dev.hypha.pipeline;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.InputOutcome;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.ProgressLine;
import dev.hypha.core.internal.bridge.Batch;
import dev.hypha.core.internal.bridge.BatchCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Counts the inputs of a step for its progress line and the console, and collects those that fail.
final class StepProgress implements AutoCloseable {
    private static final int FAILURES_KEPT = 10_000;
    private static final int FAILURES_NAMED = 5;

    private final JoinScope<?> scope;
    private final long total;
    private final long rememberedBefore;
    private final AtomicLong succeeded = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final List<InputOutcome<?, ?>> failures = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final @Nullable ProgressLine line;
    private final Optional<Batch> batch;
    private @Nullable CallFailedException first;
    private volatile int inputsPerCall = 1;

    /// @param total 0 if it is not known
    StepProgress(Step.Context context, long step, long total) {
        this.scope = context.scope();
        this.total = total;
        this.rememberedBefore = scope.remembered();
        this.line = context.showsProgress() ? ProgressLine.ofStep(this::state) : null;
        this.batch = context.node().batches().map(board -> board.ofStep(step, this::state));
    }

    private ProgressLine.Calls state() {
        long good = succeeded.get();
        long bad = failed.get();
        return new ProgressLine.Calls(
                new JoinScope.Counts(good + bad, good, bad),
                total,
                Math.min(good, (scope.remembered() - rememberedBefore) * inputsPerCall),
                scope.running());
    }

    /// Called just before each call of a task is spawned.
    void spawning(Task task) {
        if (batch.isPresent()) {
            Supplier<String> name = task.hasInput()
                    ? new CallTitle(task.call, task.position)::input
                    : madeAgain(Objects.requireNonNull(task.recipe).title());
            task.shown = Optional.of(batch.get().add(task.call, name));
        }
    }

    private static Supplier<String> madeAgain(CallTitle title) {
        return () -> "a lost result of " + title;
    }

    /// Counts the inputs of a task that has its outcome.
    void ended(Task task, Outcome<?> outcome) {
        int inputs = task.position.count();
        task.hasFailed = outcome instanceof Outcome.Failed;
        (task.hasFailed ? failed : succeeded).addAndGet(inputs);
        if (outcome instanceof Outcome.Failed<?>(var _, var failure)) {
            task.shown.ifPresent(it -> it.fail(failure, inputs));
        }
        if (inputs > inputsPerCall) {
            inputsPerCall = inputs;
        }
    }

    /// Takes back [#ended], because the task runs again.
    void takeBack(Task task) {
        (task.hasFailed ? failed : succeeded).addAndGet(-task.position.count());
        if (task.hasFailed) {
            task.shown.ifPresent(BatchCall::repeat);
        }
    }

    /// Shows a failure of a step that goes on.
    void show(Task task, Failure failure) {
        if (line != null) {
            ProgressLine.printAbove(System.err, (task.name() + ": " + failure.message()).replaceAll("\\p{Cc}", " "));
        }
    }

    @SuppressWarnings("NullAway") // the input is null only if the program has given that
    void keep(Task task, Failure failure) {
        if (first == null) {
            first = new CallFailedException(task.call.named(task.name()), failure);
        }
        if (names.size() < FAILURES_NAMED) {
            names.add(task.name());
        }
        if (failures.size() < FAILURES_KEPT) {
            failures.add(new InputOutcome<>(task.input, new Outcome.Failed<>(task.call, failure)));
        }
    }

    /// @throws PipelineException if an input has failed
    void throwIfFailed() {
        if (first == null) {
            return;
        }
        String which = failures.size() == 1
                ? "an input has failed: "
                : failed.get() + " of " + (failed.get() + succeeded.get()) + " inputs have failed ("
                        + String.join("; ", names) + (failed.get() > names.size() ? "; ..." : "") + "). The first: ";
        throw new PipelineException("HYP-PIPE-006 " + which + first.getMessage(), first, failures);
    }

    @Override
    public void close() {
        Optional.ofNullable(line).ifPresent(ProgressLine::close);
        batch.ifPresent(Batch::end);
    }
}
