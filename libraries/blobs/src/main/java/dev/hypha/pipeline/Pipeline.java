package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinScope;
import dev.hypha.blobs.internal.kept.PipelineService;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.Launcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;

/// Runs batches, and jobs of several steps whose data stays on the workers. Each step makes one ordinary call for each
/// input, and returns the results in the order of the inputs.
///
/// ```java
/// try (Pipeline pipeline = Pipeline.on(runtime)) {
///     List<Kept<double[]>> parts = pipeline.map(files, SamplesCalls::load);
///     double total = pipeline.reduce(parts, SamplesCalls::sum, Double::sum);
/// }
/// ```
///
/// The functions must be `idempotent`. A call whose worker is lost runs again, unless it has a retry policy of its own.
/// A lost [Kept] or [Buckets] is made again by the call that has made it, so the files among its arguments must stay
/// unchanged. Inputs are read as workers get ready for them.
///
/// A value ends when the program has no reference to it any more, after [#release], and with the pipeline. So do the
/// files of results that were not saved. Nothing outlives the program.
///
/// Any thread may use it, but its steps run one after the other. An interrupt cancels the running step.
public final class Pipeline implements AutoCloseable {
    /// Any more would only repeat what the first ones have said.
    private static final int FETCHES_MAX = 5;

    private final DistributedRuntime runtime;
    private final NodeBridge node;
    private final Holders holders;
    private final Lineage lineage;
    private final SecondCopies copies;
    private final Locality.Moves moves;
    private final ReentrantLock lock = new ReentrantLock();

    /// One for each step that runs within the handler of another. They last, and so do their windows and files.
    private final List<JoinScope<Object>> scopes = new CopyOnWriteArrayList<>();

    private Optional<Consumer<JoinScope<?>>> remembering = Optional.empty();
    private volatile boolean showsProgress = Launcher.current().isPresent();
    private volatile boolean isClosed;
    private long steps;
    private int depth;

    /// Takes the results of [#forEach].
    ///
    /// @param <T> the type of the inputs
    /// @param <R> the type of the results
    /// @param <E> what it may throw
    @FunctionalInterface
    public interface Handler<T, R, E extends Exception> {
        /// Takes one result.
        ///
        /// @param input the same object that was passed in
        /// @param result that of its call
        /// @throws E to end the step
        /// @throws InterruptedException to end the step
        void accept(T input, R result) throws E, InterruptedException;
    }

    /// @param localityWait how long a call waits at its values before an idle worker takes it
    Pipeline(DistributedRuntime runtime, Duration localityWait) {
        this.runtime = runtime;
        moves = new Locality.Moves(localityWait);
        node = NodeBridge.of(runtime);
        holders = new Holders(node);
        lineage = new Lineage(holders);
        copies = new SecondCopies(node, holders);
    }

    /// Opens a pipeline. Within a function, its calls are children of that call.
    ///
    /// @param runtime one of Hypha's runtimes
    /// @return the pipeline, to be closed before the runtime
    public static Pipeline on(DistributedRuntime runtime) {
        return new Pipeline(runtime, Locality.WAIT_MIN);
    }

    /// Stores each result in a folder, so that a later run continues where this one has stopped, as with
    /// [JoinScope#remember]. Calls that take or return a [Kept] or buckets always run.
    ///
    /// @param results on this machine; created if it is missing
    /// @return this pipeline
    /// @throws IllegalStateException if it has a folder, or has run a step
    public Pipeline remember(Path results) {
        return remember(results, scope -> scope.remember(results));
    }

    /// The same for a place that may be in a bucket.
    ///
    /// @param location a path, or `s3://bucket/prefix`
    /// @return this pipeline
    /// @throws IllegalStateException if it has a folder, or has run a step
    public Pipeline remember(String location) {
        return remember(location, scope -> scope.remember(location));
    }

    private Pipeline remember(Object results, Consumer<JoinScope<?>> inScope) {
        if (remembering.isPresent() || !scopes.isEmpty()) {
            throw new IllegalStateException(
                    "the folder of a pipeline must be set once, before its first step, was " + results);
        }
        remembering = Optional.of(inScope);
        return this;
    }

    /// Sets whether each step shows a [dev.hypha.ProgressLine], and [#forEach] its failures, on standard error. By
    /// default they do under `hypha run`.
    ///
    /// @param isShown whether they do
    /// @return this pipeline
    public Pipeline showProgress(boolean isShown) {
        showsProgress = isShown;
        return this;
    }

    /// Calls a function for each input. The first failure cancels the rest.
    ///
    /// @param inputs what to call the function with
    /// @param function makes the call, such as a generated factory
    /// @param <T> the type of the inputs
    /// @param <R> the type of the results
    /// @return the results in the order of the inputs; unmodifiable
    /// @throws PipelineException if a call fails, or a value is lost for good. The pipeline can be used further
    /// @throws InterruptedException if the thread is interrupted
    public <T, R> List<R> map(Iterable<? extends T> inputs, Function<? super T, Call<R>> function)
            throws InterruptedException {
        List<R> results = new ArrayList<>();
        run(Inputs.<T>of(inputs), function, Step.OnFailure.CANCEL, (T _, R result) -> results.add(result));
        return Collections.unmodifiableList(results);
    }

    /// Like [#map], and merges the results in this JVM, from the first to the last. So a sum of doubles is the same on
    /// any number of workers. Results that wait for their turn take up to an eighth of the heap.
    ///
    /// @param inputs at least one
    /// @param function makes the call, such as a generated factory
    /// @param merge gets what was merged so far, which it may change, and the next result
    /// @param <T> the type of the inputs
    /// @param <R> the type of the results
    /// @return the merged result
    /// @throws NoSuchElementException if there is no input
    /// @throws PipelineException as for [#map]
    /// @throws InterruptedException if the thread is interrupted
    public <T, R> R reduce(Iterable<? extends T> inputs, Function<? super T, Call<R>> function, BinaryOperator<R> merge)
            throws InterruptedException {
        Merged<R> merged = new Merged<>(merge);
        run(Inputs.<T>of(inputs), function, Step.OnFailure.CANCEL, (T _, R result) -> merged.add(result));
        return merged.result();
    }

    /// Calls a function for each input, and hands each result to a handler on this thread, in the order of the inputs.
    /// A failed input does not stop the others.
    ///
    /// ```java
    /// pipeline.forEach(videos, VideosCalls::toMp4, (_, mp4) -> mp4.saveAs(converted.resolve(mp4.name())));
    /// ```
    ///
    /// @param inputs what to call the function with
    /// @param function makes the call, such as a generated factory
    /// @param handler gets each input that has succeeded, and its result
    /// @param <T> the type of the inputs
    /// @param <R> the type of the results
    /// @param <E> what the handler may throw
    /// @throws PipelineException at the end if inputs have failed, which it names; at once if a value is lost for
    ///     good
    /// @throws E if the handler does; the rest is cancelled
    /// @throws InterruptedException if the thread is interrupted
    public <T, R, E extends Exception> void forEach(
            Iterable<? extends T> inputs,
            Function<? super T, Call<R>> function,
            Handler<? super T, ? super R, E> handler)
            throws E, InterruptedException {
        this.<T, R, E>run(Inputs.of(inputs), function, Step.OnFailure.GO_ON, handler);
    }

    /// Like [#map], for inputs that take less than a millisecond each. One call gets a list of them, whose size the
    /// pipeline adapts.
    ///
    /// @param inputs what to call the function with
    /// @param function makes a call that returns one result for each input of its list, in their order
    /// @param <T> the type of the inputs
    /// @param <R> the type of the results
    /// @return the results in the order of the inputs; unmodifiable
    /// @throws PipelineException as for [#map], and if a call returns another number of results
    /// @throws InterruptedException if the thread is interrupted
    public <T, R> List<R> mapInChunks(Iterable<? extends T> inputs, Function<List<T>, Call<List<R>>> function)
            throws InterruptedException {
        List<R> results = new ArrayList<>();
        this.<T, R>inChunks(inputs, function, results::addAll);
        return Collections.unmodifiableList(results);
    }

    /// Like [#mapInChunks], and merges the single results as [#reduce] does.
    ///
    /// @param inputs at least one
    /// @param function makes a call that returns one result for each input of its list, in their order
    /// @param merge gets what was merged so far, which it may change, and the next result
    /// @param <T> the type of the inputs
    /// @param <R> the type of the results
    /// @return the merged result
    /// @throws NoSuchElementException if there is no input
    /// @throws PipelineException as for [#mapInChunks]
    /// @throws InterruptedException if the thread is interrupted
    public <T, R> R reduceInChunks(
            Iterable<? extends T> inputs, Function<List<T>, Call<List<R>>> function, BinaryOperator<R> merge)
            throws InterruptedException {
        Merged<R> merged = new Merged<>(merge);
        this.<T, R>inChunks(inputs, function, results -> results.forEach(merged::add));
        return merged.result();
    }

    private <T, R> void inChunks(
            Iterable<? extends T> inputs, Function<List<T>, Call<List<R>>> function, Consumer<List<R>> taking)
            throws InterruptedException {
        IntSupplier processors = () ->
                holders.activeWorkers().stream().mapToInt(Holders::processorsOf).sum();
        Chunks<T> chunks =
                remembering.isPresent() ? Chunks.fixed(inputs) : Chunks.adaptive(inputs, processors, System::nanoTime);
        run(chunks, function, Step.OnFailure.CANCEL, (List<T> chunk, List<R> results) -> {
            if (results == null || results.size() != chunk.size()) {
                throw new PipelineException("HYP-PIPE-005 "
                        + function.apply(chunk).function().name() + " has returned "
                        + (results == null ? "null" : results.size() + " results") + " for a chunk of " + chunk.size()
                        + " inputs; return one for each, because the sizes of chunks differ from run to run");
            }
            taking.accept(results);
        });
    }

    /// Calls a function that puts elements into [Buckets] for each input, and joins the buckets of the same number.
    ///
    /// ```java
    /// long lines = pipeline.reduce(pipeline.shuffle(logs, LogsCalls::split), LogsCalls::distinct, Long::sum);
    /// ```
    ///
    /// @param inputs what to call the function with
    /// @param function makes the call, such as a generated factory
    /// @param <T> the type of the inputs
    /// @param <V> the type of the elements
    /// @return the buckets by their numbers; none if there is no input
    /// @throws IllegalArgumentException if the calls have made different numbers of buckets
    /// @throws PipelineException as for [#map]
    /// @throws InterruptedException if the thread is interrupted
    public <T, V> List<Bucket<V>> shuffle(Iterable<? extends T> inputs, Function<? super T, Call<Buckets<V>>> function)
            throws InterruptedException {
        List<Buckets<V>> parts = map(inputs, function);
        List<Bucket<V>> buckets = buckets(parts);
        release(parts);
        return buckets;
    }

    /// Joins buckets as [#shuffle] does, for those that have come within other results, or from several steps.
    ///
    /// @param parts results of this pipeline
    /// @param <V> the type of the elements
    /// @return the buckets by their numbers; none if there is no part
    /// @throws IllegalArgumentException if the parts have different numbers of buckets
    /// @throws InterruptedException if the thread is interrupted while another one runs a step
    public <V> List<Bucket<V>> buckets(List<Buckets<V>> parts) throws InterruptedException {
        enter();
        try {
            return parts.isEmpty() ? List.of() : lineage.shuffle(parts);
        } finally {
            lock.unlock();
        }
    }

    /// Fetches a copy of a kept object into this JVM.
    ///
    /// @param kept a result of this pipeline
    /// @param <T> the type of the value
    /// @return the copy
    /// @throws PipelineException if it is lost for good
    /// @throws InterruptedException if the thread is interrupted
    @SuppressWarnings("unchecked") // it was made of a T
    public <T> T get(Kept<T> kept) throws InterruptedException {
        enter();
        try {
            Value value = (Value) lineage.find(References.nameOf(kept))
                    .orElseThrow(() -> new IllegalArgumentException("HYP-PIPE-005 this Kept is no result of this"
                            + " pipeline; within a function, use kept.get()"));
            return (T) fetch(value);
        } finally {
            lock.unlock();
            java.lang.ref.Reference.reachabilityFence(kept);
        }
    }

    private Object fetch(Value value) throws InterruptedException {
        for (int fetches = 1; ; fetches++) {
            if (!value.isStored) {
                Step<Call<?>> step = begin(Inputs.of(List.of()), call -> call, Step.OnFailure.CANCEL);
                step.restore(value);
                finish(step, (_, _) -> {});
            }
            try {
                value.use();
                return PipelineService.of(node)
                        .copyOf(value.location, node.calls().values());
            } catch (MissingInput e) {
                if (fetches == FETCHES_MAX) {
                    throw new PipelineException(
                            "HYP-PIPE-004 a result of " + value.title + " cannot be fetched: " + e.getMessage());
                }
                holders.count();
            } catch (CancellationException e) {
                var _ = Thread.interrupted();
                throw new InterruptedException(e.getMessage());
            }
        }
    }

    /// Ends values now, instead of after the garbage collection that finds their references unused. A value stays while
    /// the program has another reference to it, as one that a call has passed on, or another bucket of its shuffle.
    /// A value that is needed to make a lost one again is itself made again.
    ///
    /// @param references each a [Kept], [Buckets], a [Bucket], or a result that contains some. No later step may
    ///     use them
    /// @throws InterruptedException if the thread is interrupted while another one runs a step
    public void release(Collection<?> references) throws InterruptedException {
        enter();
        try {
            lineage.release(new ArrayList<>(references));
            lineage.dropUnneeded();
        } finally {
            lock.unlock();
        }
    }

    private void enter() throws InterruptedException {
        lock.lockInterruptibly();
        if (isClosed) {
            lock.unlock();
            throw new IllegalStateException("the pipeline is closed");
        }
    }

    private <T, R, E extends Exception> void run(
            Inputs<T> inputs,
            Function<? super T, ? extends Call<?>> function,
            Step.OnFailure onFailure,
            Handler<? super T, ? super R, E> handler)
            throws E, InterruptedException {
        enter();
        try {
            lineage.sweep();
            holders.countAfterLoss();
            this.<T, R, E>finish(begin(inputs, function, onFailure), handler);
        } finally {
            lock.unlock();
        }
    }

    private <T> Step<T> begin(
            Inputs<T> inputs, Function<? super T, ? extends Call<?>> function, Step.OnFailure onFailure) {
        if (scopes.size() == depth) {
            JoinScope<Object> scope = runtime.scope();
            remembering.ifPresent(it -> it.accept(scope));
            scopes.add(scope);
        }
        Step.Context context = new Step.Context(
                runtime, node, holders, lineage, copies, moves, scopes.get(depth), showsProgress && depth == 0);
        return new Step<>(context, ++steps, inputs, function, onFailure);
    }

    private <T, R, E extends Exception> void finish(Step<T> step, Handler<? super T, ? super R, E> handler)
            throws E, InterruptedException {
        depth++;
        try {
            step.<R, E>run(handler);
        } finally {
            depth--;
            if (!isClosed) {
                lineage.dropUnneeded();
            }
        }
    }

    /// Cancels a running step, and ends all values and the files of results that were not saved. A second time does
    /// nothing.
    @Override
    public void close() {
        isClosed = true;
        scopes.forEach(JoinScope::cancel);
        lock.lock();
        try {
            scopes.forEach(JoinScope::close);
            scopes.clear();
        } finally {
            holders.close();
            lock.unlock();
        }
    }

    private static final class Merged<R> {
        private final BinaryOperator<R> merge;

        /// Empty at first, because a result may be null.
        private final List<R> sofar = new ArrayList<>(1);

        Merged(BinaryOperator<R> merge) {
            this.merge = merge;
        }

        void add(R result) {
            sofar.add(sofar.isEmpty() ? result : merge.apply(sofar.removeLast(), result));
        }

        R result() {
            if (sofar.isEmpty()) {
                throw new NoSuchElementException("there is no input to reduce; use map if there may be none");
            }
            return sofar.getFirst();
        }
    }
}
