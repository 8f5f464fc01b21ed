package dev.hypha;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessFunction;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One call of a distributed function, described and not yet started: the function, its arguments, and how to
/// run it.
///
/// A call is an immutable value: every method that changes something returns a new call, and the same call
/// may be spawned any number of times. The arguments are not copied here but when the call is spawned.
///
/// ```java
/// Call<Long> call = PrimesCalls.count(1, 1_000_000)
///         .on(Placement.selecting("zone in (eu-1, eu-2)"))
///         .within(Duration.ofSeconds(30))
///         .retrying(RetryPolicy.upTo(3));
/// ```
///
/// @param <R> the type of the result; `Void` for a function without one
public final class Call<R> {
    private static final RetryRules NO_RETRIES = RetryRules.of(RetryPolicy.NEVER);

    private final FunctionDescriptor<?, R> function;
    private final Object arguments;
    private final CallOptions options;
    private final CallNotes notes;

    private Call(FunctionDescriptor<?, R> function, Object arguments, CallOptions options, CallNotes notes) {
        this.function = function;
        this.arguments = arguments;
        this.options = options;
        this.notes = notes;
    }

    /// A call with default options and the needs of its function. Generated code calls this; applications use the
    /// generated factories.
    ///
    /// @param <A> the type of the argument record
    /// @param <R> the type of the result
    /// @param function what to run
    /// @param arguments the function's argument record
    /// @return the call
    public static <A, R> Call<R> of(FunctionDescriptor<A, R> function, A arguments) {
        return new Call<>(function, arguments, function.callOptions(), CallNotes.NONE);
    }

    /// The same call with this placement. It keeps its needs: [#processors], [#memory(String)] and [#maxPerNode].
    ///
    /// @param placement where it may run
    /// @return the new call
    public Call<R> on(Placement placement) {
        Objects.requireNonNull(placement, "placement");
        CallOptions placed = options.withPlacement(placement.withNeedsOf(placement(), function.name()));
        return new Call<>(function, arguments, placed, notes.withPlacement());
    }

    /// Whether [#on] was used, even with [Placement#ANY]. For runtimes.
    ///
    /// @return false if a workflow that continues as this call keeps its placement
    public boolean hasPlacement() {
        return notes.placed();
    }

    /// The same call, which keeps this many processors busy, whatever its function declares. It runs only on a
    /// node that has so many, and waits there for its turn.
    ///
    /// @param count at least 1
    /// @return the new call
    public Call<R> processors(int count) {
        return needing("processors", NeedResources.PROCESSORS, count);
    }

    /// The same call, which takes this much of the heap, whatever its function declares. It waits until so much of
    /// its node's memory is not reserved by other calls, and keeps it until it ends, also while it waits for
    /// children. What it really allocates is neither measured nor limited.
    ///
    /// @param size such as `500MB` or `1.5GB`; a KB has 1,024 bytes
    /// @return the new call
    /// @throws IllegalArgumentException if the text is not a positive size with a unit
    public Call<R> memory(String size) {
        try {
            return memory(MemorySizes.parse(size));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("memory of a call " + e.getMessage(), e);
        }
    }

    /// The same as [#memory(String)], for a size that is computed.
    ///
    /// @param bytes at least 1
    /// @return the new call
    public Call<R> memory(long bytes) {
        return needing("memory", NeedResources.MEMORY, bytes);
    }

    /// The same call in a child process with this much memory, if that is more than `@OwnProcess` declares. The heap
    /// grows with it. Only calls that ask for the same size share children, so use few sizes.
    ///
    /// @param size such as `2GB`; a KB has 1,024 bytes
    /// @return the new call
    /// @throws IllegalArgumentException if the text is not a positive size with a unit, or the function's class
    ///     has no `@OwnProcess`
    public Call<R> processMemory(String size) {
        if (!(function instanceof ProcessFunction<?, ?> inChild)) {
            throw new IllegalArgumentException("processMemory is for a class with @OwnProcess, but " + function.name()
                    + " runs in its node; use memory(\"" + size + "\") to reserve heap there");
        }
        long bytes;
        try {
            bytes = MemorySizes.parse(size);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("processMemory of a call " + e.getMessage(), e);
        }
        return needing(
                "processMemory",
                NeedResources.PROCESS_MEMORY,
                Math.max(bytes, inChild.owner().memoryBytes()));
    }

    /// The same call, which starts only while fewer than this many calls of its function run on its node, whatever
    /// the function declares. The calls of all callers count, if they have such a limit too.
    ///
    /// @param calls at least 1
    /// @return the new call
    public Call<R> maxPerNode(int calls) {
        return needing("maxPerNode", NeedResources.limitOf(function.name()), calls);
    }

    private Call<R> needing(String need, String resource, long amount) {
        if (amount < 1) {
            throw new IllegalArgumentException(need + " of a call must be at least 1, was " + amount);
        }
        return with(options.withPlacement(placement().requiring(resource, amount)));
    }

    /// The same call with a deadline: it must end within `timeout` after it was spawned, including queueing and
    /// retries.
    ///
    /// A call spawned by a running task gets the smaller of this and what remains of the task's own deadline.
    ///
    /// @param timeout a positive duration
    /// @return the new call
    public Call<R> within(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the deadline of a call must be positive, was " + timeout);
        }
        return with(options.withTimeout(timeout));
    }

    /// The same call, of which each attempt may run for this long, whatever its function declares. Unlike with
    /// [#within], the time in queues and between attempts does not count.
    ///
    /// While more than two calls of the function compute for each processor of their node, only a call's share
    /// of the time counts. An attempt can then run for up to ten times the limit. For a fixed bound, use [#within].
    ///
    /// An attempt that exceeds it is stopped like a cancelled one, and ends as [Failure.TimedOut] with the stack at
    /// which it was. [RetryRules#evenAfterTimeout] retries it.
    ///
    /// @param limit a positive duration
    /// @return the new call
    public Call<R> timeLimit(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("the time limit of a call must be positive, was " + limit);
        }
        return new Call<>(function, arguments, options, notes.withTimeLimit(limit));
    }

    /// How long each attempt may run.
    ///
    /// @return the call's own limit, or else that of its function, or empty
    public Optional<Duration> timeLimit() {
        return notes.timeLimit().isPresent()
                ? notes.timeLimit()
                : function.declaredOptions().timeLimit();
    }

    /// The same call, which waits only so long for a processor at the place of [Strategy#near]. It may then move to any
    /// node that is idle. Without this, it stays.
    ///
    /// @param time a positive duration, such as the time that fetching its data would take
    /// @return the new call
    public Call<R> localityWait(Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("the locality wait of a call must be positive, was " + time);
        }
        return new Call<>(function, arguments, options, notes.withLocalityWait(time));
    }

    /// The time that was given to [#localityWait(Duration)].
    ///
    /// @return empty if the call stays at its place
    public Optional<Duration> localityWait() {
        return notes.localityWait();
    }

    /// The same call, retried by this policy.
    ///
    /// @param policy how often to try
    /// @return the new call
    public Call<R> retrying(RetryPolicy policy) {
        return retrying(RetryRules.of(policy));
    }

    /// The same call, retried by these rules: a policy, and the failures that are not retried.
    ///
    /// @param rules such as `RetryPolicy.upTo(3).except(IllegalArgumentException.class)`
    /// @return the new call
    public Call<R> retrying(RetryRules rules) {
        return new Call<>(function, arguments, options.withRetry(rules.policy()), notes.withRetries(rules));
    }

    /// Whether `retrying` was used, even with [RetryPolicy#NEVER]. For runtimes.
    ///
    /// @return false if a workflow that continues as this call keeps its retries
    public boolean hasRetries() {
        return notes.retries().isPresent();
    }

    /// The same call with a priority: among the calls that wait on one node, the one with the highest priority
    /// starts first. A child without a priority of its own has that of its parent.
    ///
    /// @param priority from -128 (last) to 127 (first); 0 is the default
    /// @return the new call
    public Call<R> priority(int priority) {
        return new Call<>(function, arguments, options.withPriority(priority), notes.withPriority());
    }

    /// Whether [#priority] was used, even with 0. For runtimes.
    ///
    /// @return false if a child takes the priority of its parent
    public boolean hasPriority() {
        return notes.prioritized();
    }

    /// The same call with an idempotency key. A node that has already run a call of this function with this key
    /// does not run it again; it answers with the outcome of the first one, as long as it remembers it.
    ///
    /// @param key not empty, at most 256 characters
    /// @return the new call
    public Call<R> idempotencyKey(String key) {
        return with(options.withIdempotencyKey(key));
    }

    /// The same call, resumed from the checkpoint of another task: its first attempt already gets this state from
    /// [TaskContext#restored]. Use it for a task whose caller was lost, with a checkpoint that is still in a
    /// store.
    ///
    /// @param state the checkpoint of the other task, an object of the class that the function declares for its
    ///     checkpoints; copied when the call is spawned
    /// @return the new call
    /// @throws IllegalArgumentException if the function declares no checkpoints, or checkpoints of another class
    public Call<R> resuming(Object state) {
        @Nullable Class<?> declared = function.checkpointType();
        if (declared == null || !declared.isInstance(state)) {
            throw new IllegalArgumentException("HYP-CALL-011 " + function.name() + " declares "
                    + (declared == null ? "no checkpoint" : "checkpoints of " + declared.getName())
                    + ", but the call resumes from a " + state.getClass().getName());
        }
        return with(options.withResumedFrom(state));
    }

    /// The same call with a name that distinguishes it from other calls, such as `orders-17.csv`. The name is
    /// shown in failures, logs, traces and `hypha task ls`, so it must not be secret.
    ///
    /// @param name not blank. Line breaks and other control characters become spaces, and a name longer than 256
    ///     characters is cut
    /// @return the new call
    public Call<R> named(String name) {
        return new Call<>(function, arguments, options, notes.withName(name));
    }

    /// The same call, in a unit of code that was deployed to the cluster; the guide is `docs/units.md`. The call keeps
    /// its version for all attempts. A call that the code of a unit makes runs in the same version, unless it names
    /// another one.
    ///
    /// @param unit `shop` for the version that is active when the call is spawned, or `shop:2`
    /// @return the new call
    /// @throws IllegalArgumentException if the text names no unit
    public Call<R> in(String unit) {
        return new Call<>(function, arguments, options, notes.withUnit(unit));
    }

    /// The unit that was given to [#in]. In a failure, it has the version that was chosen.
    ///
    /// @return empty for a function of the class path
    public Optional<String> unit() {
        return notes.unit();
    }

    private Call<R> with(CallOptions changed) {
        return new Call<>(function, arguments, changed, notes);
    }

    /// The function that the call runs.
    ///
    /// @return the function
    public FunctionDescriptor<?, R> function() {
        return function;
    }

    /// The generated record with the function's arguments. For runtimes.
    ///
    /// @return the arguments
    public Object arguments() {
        return arguments;
    }

    /// The same call with other arguments. For runtimes.
    ///
    /// @param other of the class of [#arguments]
    /// @return the new call
    public Call<R> withArguments(Object other) {
        return new Call<>(function, arguments.getClass().cast(other), options, notes);
    }

    /// The options of the call.
    ///
    /// @return the options
    public CallOptions options() {
        return options;
    }

    /// The name that the caller gave the call with [#named].
    ///
    /// @return the name, or empty if it has none
    public Optional<String> name() {
        return notes.name();
    }

    /// How often the call is tried, and which failures are not retried.
    ///
    /// @return the rules, those of [RetryPolicy#NEVER] by default
    public RetryRules retries() {
        return notes.retries().orElse(NO_RETRIES);
    }

    /// The nodes on which the call may run. Its needs are among the required resources.
    ///
    /// @return the placement, [Placement#ANY] by default
    public Placement placement() {
        return options.placement();
    }

    /// The time within which the call must end.
    ///
    /// @return the timeout, or empty if there is none
    public Optional<Duration> timeout() {
        return options.timeout();
    }

    /// The function's name, the call's name, and the options that differ from the default. Never the arguments,
    /// which may be secret.
    @Override
    public String toString() {
        return options.equals(CallOptions.DEFAULT) ? title() : title() + " " + options;
    }

    /// The function's name, and the call's name if it has one.
    String title() {
        return function.name()
                + notes.unit().map(unit -> " in " + unit).orElse("")
                + notes.name().map(name -> " [" + name + "]").orElse("");
    }
}
