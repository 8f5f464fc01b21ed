package dev.hypha.stream;

import dev.hypha.DistributedRuntime;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.stream.internal.operator.Partitions;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.PlanCheck;
import dev.hypha.stream.internal.state.MemoryState;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.StateStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Runs a program on threads of this process.
///
/// ```java
/// RunningStream job = StreamJob.of(new ViewsByPage(Duration.ofSeconds(5)))
///         .source("views", JsonLines.in(Path.of("views")))
///         .sink("counts", FileSink.into(Path.of("counts")))
///         .exactlyOnce(store, Duration.ofSeconds(5))
///         .start();
/// ```
///
/// A job continues from the newest checkpoint that its store has under its name. Not thread safe.
public final class StreamJob {
    private final StreamProgram program;
    private final Map<String, Source<?>> sources = new HashMap<>();
    private final Map<String, Sink<?>> sinks = new HashMap<>();
    private final Map<String, Path> refusedFolders = new HashMap<>();
    private final Set<String> dropped = new HashSet<>();
    private String name;
    private int workers = Math.min(Partitions.COUNT, Runtime.getRuntime().availableProcessors());
    private Delivery delivery = Delivery.AT_LEAST_ONCE;
    private Optional<CheckpointStore> store = Optional.empty();
    private Duration interval = Duration.ZERO;
    private StateStore.Factory state = MemoryState::new;
    private Optional<DistributedRuntime> runtime = Optional.empty();
    private String savepoint = "";
    private long duplicatesFrom;
    private boolean resetsEventTime;
    private Optional<StreamDefaults> defaults = Optional.empty();

    private StreamJob(StreamProgram program) {
        this.program = program;
        String simple = program.getClass().getSimpleName();
        this.name = simple.matches("[A-Za-z0-9]{1,50}") ? simple : "stream";
    }

    /// A job that delivers at least once, without checkpoints, on one worker for each processor.
    public static StreamJob of(StreamProgram program) {
        return new StreamJob(program);
    }

    /// Sets the name under which checkpoints are stored. The default is the program's class name, or `stream` for a
    /// lambda.
    public StreamJob named(String job) {
        name = Plan.name("a job", job);
        return this;
    }

    /// Connects a source to an input.
    public StreamJob source(String input, Source<?> source) {
        sources.put(input, source);
        return this;
    }

    /// Connects a sink to an output.
    public StreamJob sink(String output, Sink<?> sink) {
        sinks.put(output, sink);
        return this;
    }

    /// Lets the job go on when the sink of an output refuses a result, such as one that is too long for its column.
    /// Each such result is written to a file of JSON in the folder, with the reason.
    public StreamJob refusedTo(String output, Path folder) {
        refusedFolders.put(output, folder);
        return this;
    }

    /// Sets what the job does where releases differ. Otherwise it keeps the defaults of its checkpoint.
    public StreamJob defaults(StreamDefaults chosen) {
        defaults = Optional.of(chosen);
        return this;
    }

    /// Sets the number of workers, from 1 to 256. It may differ from that of the last run.
    public StreamJob workers(int count) {
        if (count < 1 || count > Partitions.COUNT) {
            throw Plan.mistake("a job has 1 to " + Partitions.COUNT + " workers, was " + count);
        }
        workers = count;
        return this;
    }

    /// Makes checkpoints, and publishes results at once. The caller closes the store after the job.
    public StreamJob atLeastOnce(CheckpointStore checkpoints, Duration every) {
        delivery = Delivery.AT_LEAST_ONCE;
        store = Optional.of(checkpoints);
        interval = Duration.ofMillis(Plan.millis("the time between checkpoints", every, 1));
        return this;
    }

    /// Makes checkpoints, and publishes results with them. The caller closes the store after the job.
    public StreamJob exactlyOnce(CheckpointStore checkpoints, Duration every) {
        atLeastOnce(checkpoints, every);
        delivery = Delivery.EXACTLY_ONCE;
        return this;
    }

    /// Sets where workers keep their state; on the heap by default. It may differ from the last run.
    public StreamJob state(StateStore.Factory factory) {
        state = factory;
        return this;
    }

    /// Provides the runtime that sinks for functions and topics use.
    public StreamJob runtime(DistributedRuntime node) {
        runtime = Optional.of(node);
        return this;
    }

    /// Starts from a savepoint in the job's store, unless the job's own checkpoints already continue that
    /// savepoint.
    public StreamJob from(String savepointName) {
        savepoint = Plan.name("a savepoint", savepointName);
        return this;
    }

    /// Allows dropping the state with a name if it does not fit the program.
    public StreamJob dropState(String stateName) {
        dropped.add(stateName);
        return this;
    }

    /// Allows continuing from a checkpoint although later results were published. The refusal names the number.
    public StreamJob acceptDuplicatesFrom(long checkpoint) {
        duplicatesFrom = checkpoint;
        return this;
    }

    /// Lets event time begin anew if the job had reached the end of its input, or a wrong event has moved it more than
    /// a day ahead of the clock. A window that had closed gives a second result for further events.
    public StreamJob resetEventTime() {
        resetsEventTime = true;
        return this;
    }

    private Job job() {
        Plan plan = Programs.plan(program);
        plan.sources().putAll(sources);
        plan.sinks().putAll(sinks);
        plan.refusedFolders().putAll(refusedFolders);
        plan.choose(defaults);
        PlanCheck.check(plan, delivery);
        return new Job(
                name,
                plan,
                delivery,
                store,
                interval,
                state,
                runtime,
                new Job.Resume(savepoint, "", Set.copyOf(dropped), duplicatesFrom, resetsEventTime));
    }

    /// Checks the job, and compares it with its stored state. Changes nothing.
    ///
    /// @throws StreamException if the job has mistakes
    public StreamPreview dryRun() {
        return new Resumption(job()).preview();
    }

    /// Starts the job. It keeps the JVM alive until it ends.
    ///
    /// @throws StreamException if it has mistakes, cannot keep its delivery, or does not fit its stored state
    public RunningStream start() {
        Job job = job();
        new Resumption(job).preview().refuseMisfits();
        return new RunningStream(job, workers);
    }

    /// Starts the job here unless another process with the same store of checkpoints runs it, and takes it over when
    /// that one ends. It keeps the JVM alive until it is closed. Do not change this object afterwards.
    ///
    /// @throws StreamException if it has mistakes, or no checkpoints
    public StandbyStream startOnOneReplica() {
        return startOnOneReplica(() -> true);
    }

    /// Like [#startOnOneReplica()], but this process takes part only from when a condition holds.
    public StandbyStream startOnOneReplica(BooleanSupplier isReady) {
        var _ = job();
        return new StandbyStream(
                name,
                store.orElseThrow(() ->
                        Plan.mistake("replicas agree by the store of checkpoints; call exactlyOnce or atLeastOnce")),
                isReady,
                this::start);
    }

    /// The name of the job.
    public String name() {
        return name;
    }
}
