package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.InputOutcome;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.RetryRules;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.Heap;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.AbstractCollection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One step of a pipeline: spawns a call for each input in a scope, and hands on the results in order. Calls that make
/// lost values again go through the same scope.
///
/// @param <T> what one call gets
final class Step<T> {
    /// The third lost worker ends a call anyway, unless it has made a checkpoint.
    private static final RetryRules AFTER_LOSS =
            RetryRules.of(RetryPolicy.upTo(5)).onlyAfterLoss();

    /// While so many tasks wait for values, no further input is read.
    private static final int HELD_MAX = 256;

    /// How often a step that gets outcomes looks for lost copies.
    private static final Duration COPIES_PERIOD = Duration.ofSeconds(1);

    private static final Duration FIRST_RESULT_PATIENCE = Duration.ofSeconds(1);

    /// What a step needs of its pipeline.
    record Context(
            DistributedRuntime runtime,
            NodeBridge node,
            Holders holders,
            Lineage lineage,
            SecondCopies copies,
            Locality.Moves moves,
            JoinScope<Object> scope,
            boolean showsProgress) {}

    /// What a failed input does to the others.
    enum OnFailure {
        CANCEL,
        GO_ON
    }

    private final Context context;
    private final long number;
    private final Inputs<T> inputs;
    private final Function<? super T, ? extends Call<?>> function;
    private final OnFailure onFailure;
    private final Locality locality;
    private final Recovery recovery;
    private final SlowStart slowStart;
    private final OrderedResults results =
            new OrderedResults(Runtime.getRuntime().maxMemory(), Heap.oldBytes());

    /// Those whose values the program has not got yet.
    private final Set<Recipe> unclaimed = new HashSet<>();

    /// Those that may still have to run, and so need their inputs.
    private final Set<Recipe> open = new HashSet<>();

    private final Set<Source> readShuffles = new HashSet<>();
    private Iterator<InputOutcome<Task, Object>> outcomes = Collections.emptyIterator();
    private @Nullable Task next;
    private long read;
    private long elementsRead;
    private int unfinished;
    private long copiedNanos = System.nanoTime();
    private SortedMap<String, String> propagated = Collections.emptySortedMap();
    private boolean isStopping;

    Step(
            Context context,
            long number,
            Inputs<T> inputs,
            Function<? super T, ? extends Call<?>> function,
            OnFailure onFailure) {
        this.context = context;
        this.number = number;
        this.inputs = inputs;
        this.function = function;
        this.onFailure = onFailure;
        locality = new Locality(context.runtime, context.holders, context.moves);
        recovery = new Recovery(context.holders, context.moves, open);
        slowStart = new SlowStart(
                context.holders::processors, () -> context.scope.counts().running(), FIRST_RESULT_PATIENCE);
    }

    /// Lets the step make a value again, although none of its calls reads it.
    void restore(Value value) throws InterruptedException {
        var _ = recovery.restore(value);
    }

    <R, E extends Exception> void run(Pipeline.Handler<? super T, ? super R, E> handler)
            throws E, InterruptedException {
        try (StepProgress progress = new StepProgress(context, number, inputs.total())) {
            run(handler, progress);
        }
    }

    private <R, E extends Exception> void run(Pipeline.Handler<? super T, ? super R, E> handler, StepProgress progress)
            throws E, InterruptedException {
        context.lineage.stepBegins(open);
        try {
            do {
                outcomes = context.scope
                        .eachInput(new Tasks(), task -> callOf(task, progress))
                        .iterator();
                while (spawning(outcomes::hasNext)) {
                    InputOutcome<Task, Object> ended = spawning(outcomes::next);
                    ended(ended.input(), ended.outcome(), progress);
                    if (results.mustCommit()) {
                        var _ = repeatStale(progress);
                        commit();
                    }
                    handOn(handler, progress);
                    if (System.nanoTime() - copiedNanos > COPIES_PERIOD.toNanos()) {
                        makeCopies();
                    }
                }
                if (hasTask()) {
                    throw new IllegalStateException("the pipeline was closed during a step");
                }
            } while (repeatStale(progress));
            commit();
            handOn(handler, progress);
            makeCopies();
            progress.throwIfFailed();
            unclaimed.clear();
        } catch (CancellationException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("interrupted while a step of a pipeline ran");
            }
            throw e;
        } finally {
            stop(progress);
        }
    }

    /// From now on, results of the buckets that were read are with the program.
    private void commit() {
        results.commit();
        readShuffles.forEach(Step::markAsRead);
    }

    private static void markAsRead(Source shuffle) {
        shuffle.values().forEach(each -> each.wasRead = true);
    }

    private void makeCopies() throws InterruptedException {
        context.holders.countAfterLoss();
        context.copies.make();
        copiedNanos = System.nanoTime();
    }

    // ---- spawning

    /// A collection, so that the node's metric of waiting work counts the inputs beyond the window.
    @SuppressWarnings("IterableAndIterator") // a scope reads it once
    private final class Tasks extends AbstractCollection<Task> implements Iterator<Task> {
        @Override
        public int size() {
            return inputs instanceof Chunks || read > 0 ? 0 : inputs.total();
        }

        @Override
        public Iterator<Task> iterator() {
            return this;
        }

        @Override
        public boolean hasNext() {
            try {
                return hasTask();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted while waiting for a worker");
            }
        }

        @Override
        public Task next() {
            Task task = Objects.requireNonNull(next);
            next = null;
            return task;
        }
    }

    /// A scope asks again after each outcome, so false is not final.
    private boolean hasTask() throws InterruptedException {
        while (next == null && !isStopping) {
            next = recovery.poll().orElse(null);
            if (next == null) {
                if (recovery.held() >= HELD_MAX
                        || !results.hasRoom()
                        || !inputs.hasNext()
                        || !(results.hasMeasuredResult() || slowStart.admits(unfinished))) {
                    return false;
                }
                recovery.add(taskFor(inputs.next()));
            }
        }
        return !isStopping;
    }

    @SuppressWarnings("unchecked") // only the handler needs the type of the result
    private Task taskFor(T input) {
        Call<Object> call = (Call<Object>) function.apply(input);
        if (!call.function().traits().idempotent()) {
            throw new IllegalArgumentException("HYP-PIPE-005 " + call.function().name() + " is not idempotent, and a"
                    + " pipeline repeats calls whose workers are lost; declare it with"
                    + " @DistributedFunction(idempotent = true), or spawn it in a scope");
        }
        Task.Position position = new Task.Position(elementsRead, inputs.sizeOf(input));
        @Nullable Recipe recipe = null;
        if (call.function().declaredOptions().hasKeptValues()) {
            CallHost node = context.node.calls();
            recipe = new Recipe(
                    number,
                    position,
                    call,
                    node.valuesOf(call.function()),
                    node.propagators().capture(),
                    context.lineage::find);
            open.add(recipe);
        }
        elementsRead += position.count();
        unfinished++;
        Task task = new Task(read++, position, input, call, recipe);
        results.begin(task);
        return task;
    }

    /// The scope spawns each call right after [#callOf].
    private <V> V spawning(Supplier<V> loop) {
        return context.node.calls().propagators().spawningKept(() -> propagated, loop);
    }

    private Call<Object> callOf(Task task, StepProgress progress) {
        progress.spawning(task);
        Call<Object> call = task.call;
        if (task.recipe != null) {
            task.recipe.inputs().forEach(Value::use);
            propagated = task.recipe.propagated;
            task.version = task.recipe.versionOfInputs();
            call = locality.place(task.recipe.call(), task.recipe);
        }
        task.counts = context.holders.counts();
        task.spawns++;
        // They wait for the network and the disk, so a node would start more and more, each with its data in the heap.
        if (task.recipe != null && !declaresConcurrency(call)) {
            call = call.processors(1);
        }
        return call.hasRetries() ? call : call.retrying(AFTER_LOSS);
    }

    private static boolean declaresConcurrency(Call<?> call) {
        return call.placement().rules().resources().keySet().stream()
                .anyMatch(each -> each.equals(NeedResources.PROCESSORS) || NeedResources.isLimit(each));
    }

    // ---- outcomes

    private void ended(Task task, Outcome<Object> outcome, StepProgress progress) throws InterruptedException {
        switch (outcome) {
            case Outcome.Success<Object>(var result) -> {
                adopt(task, result);
                recovery.succeeded();
                finish(task, outcome, progress);
            }
            case Outcome.Failed<Object>(var call, Failure.Threw threw)
            when task.recipe != null && MissingInput.isCauseOf(threw) ->
                recovery.repeat(task, Objects.requireNonNull(task.recipe), threw)
                        .ifPresent(failure -> finish(task, new Outcome.Failed<>(call, failure), progress));
            case Outcome.Failed<Object> _ -> finish(task, outcome, progress);
        }
    }

    private void finish(Task task, Outcome<Object> outcome, StepProgress progress) {
        if (!task.hasInput()) {
            restored(Objects.requireNonNull(task.recipe), outcome);
            return;
        } else if (task.isStale()) {
            repeat(task);
            return;
        }
        unfinished--;
        inputs.ended(task.input);
        progress.ended(task, outcome);
        if (outcome instanceof Outcome.Failed<Object>(var _, var failure)) {
            if (onFailure == OnFailure.CANCEL) {
                progress.keep(task, failure);
                progress.throwIfFailed();
            }
            progress.show(task, failure);
        }
        if (task.recipe != null) {
            for (Source each : task.recipe.sources()) {
                if (each instanceof Shuffle && readShuffles.add(each) && results.isCommitted()) {
                    markAsRead(each);
                }
            }
        }
        results.add(task, outcome);
    }

    private void restored(Recipe recipe, Outcome<Object> outcome) {
        if (outcome instanceof Outcome.Failed<Object>(var _, var failure)) {
            CallFailedException cause = new CallFailedException(recipe.call(), failure);
            throw new PipelineException(
                    "HYP-PIPE-003 a lost result of " + recipe.title() + " cannot be made again: " + cause.getMessage(),
                    cause,
                    List.of());
        }
        recovery.restored(recipe);
    }

    private void adopt(Task task, @Nullable Object result) {
        @Nullable Recipe recipe = task.recipe;
        if (recipe == null || !task.call.function().declaredOptions().hasKeptResult()) {
            return;
        }
        if (task.hasInput()) {
            context.lineage.adopt(recipe, result);
            unclaimed.add(recipe);
        } else {
            context.lineage.adoptAgain(recipe, result);
        }
    }

    private boolean repeatStale(StepProgress progress) {
        List<Task> stale = results.takeStale();
        for (Task each : stale) {
            progress.takeBack(each);
            unfinished++;
            repeat(each);
        }
        if (!stale.isEmpty()) {
            NodeLog.of(Pipeline.class)
                    .warn(
                            "HYP-PIPE-001 lost buckets have come out differently, so {} calls of {} run again",
                            stale.size(),
                            stale.getFirst().call.function().name());
        }
        return !stale.isEmpty();
    }

    private void repeat(Task stale) {
        Recipe recipe = Objects.requireNonNull(stale.recipe);
        release(recipe);
        recipe.outputs.clear();
        recovery.add(stale);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // an input of this step, which may be null, and the result of its call
    private <R, E extends Exception> void handOn(
            Pipeline.Handler<? super T, ? super R, E> handler, StepProgress progress) throws E, InterruptedException {
        for (var each = results.poll(); each.isPresent(); each = results.poll()) {
            OrderedResults.Ended ended = each.get();
            open.remove(ended.recipe());
            switch (ended.outcome()) {
                case Outcome.Failed<Object>(var _, var failure) -> progress.keep(ended.task(), failure);
                case Outcome.Success<Object>(var result) -> {
                    if (onFailure == OnFailure.GO_ON) {
                        unclaimed.remove(ended.recipe());
                    }
                    handler.accept((T) ended.input(), (R) result);
                }
            }
        }
    }

    // ---- the end

    /// Cancels what still runs, counts those inputs, and ends the values that the program will never get.
    private void stop(StepProgress progress) {
        isStopping = true;
        context.lineage.stepEnded();
        context.scope.running().forEach(JoinHandle::cancel);
        boolean wasInterrupted = Thread.interrupted();
        while (true) {
            try {
                if (!outcomes.hasNext()) {
                    break;
                }
                InputOutcome<Task, Object> ended = outcomes.next();
                if (ended.input().hasInput()) {
                    progress.ended(ended.input(), ended.outcome());
                    if (ended.outcome() instanceof Outcome.Success<Object>(var result)) {
                        adopt(ended.input(), result);
                    }
                }
            } catch (CancellationException e) {
                wasInterrupted |= Thread.interrupted();
            }
        }
        unclaimed.forEach(Step::release);
        locality.endStep();
        recovery.endStep();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void release(Recipe recipe) {
        recipe.outputs.values().forEach(each -> each.isReleased = true);
    }
}
