package dev.hypha;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A group of calls that does not outlive its block. The outcomes are read in the order in which the calls end.
///
/// At most `window` calls are unfinished or unread at a time: [#spawn] waits for room, so a scope over a
/// million inputs holds only the window in memory. Closing the scope cancels what is unfinished,
/// everywhere, and waits for it. A scope belongs to the thread that opened it, except that [#cancel] may be
/// called from anywhere.
///
/// ```java
/// try (JoinScope<Map<String, Long>> scope = runtime.scope(64)) {
///     for (InputOutcome<String, Map<String, Long>> shard : scope.eachInput(shards, WordCountCalls::count)) {
///         switch (shard.outcome()) {
///             case Success(var counts) -> merge(counts);
///             case Failed(var call, var failure) -> log.warn("{}: {}", shard.input(), failure);
///         }
///     }
/// }
/// ```
///
/// @param <R> the type of the results
public interface JoinScope<R> extends AutoCloseable {
    /// Spawns a call in this scope. When the window is full this waits until a call has ended, and keeps
    /// its outcome for [#next]; when the window is full of unread outcomes it throws, as waiting would
    /// never end.
    ///
    /// @param call what to run
    /// @return the handle; [#next] also returns its outcome
    /// @throws InterruptedException if interrupted while waiting for room
    /// @throws IllegalStateException if the scope is closed or cancelled, or its window is full of unread
    ///     outcomes
    JoinHandle<R> spawn(Call<R> call) throws InterruptedException;

    /// Spawns a call in this scope once on every node that its placement admits.
    ///
    /// @param call what to run
    /// @return a handle for each node, in the order of their names; none if no node is admitted
    /// @throws InterruptedException if interrupted while waiting for room
    /// @throws IllegalStateException as for [#spawn]: the window should be as large as the cluster
    List<JoinHandle<R>> spawnEverywhere(Call<R> call) throws InterruptedException;

    /// Waits for the next call of this scope to end, in the order in which they end.
    ///
    /// @return its outcome
    /// @throws InterruptedException if interrupted while waiting
    /// @throws java.util.NoSuchElementException if no call is unfinished or unread
    Outcome<R> next() throws InterruptedException;

    /// Spawns a call for each input, never more than the window at once, and returns the outcomes as the calls
    /// end.
    ///
    /// The inputs are read lazily. The iterable can be iterated once. An interrupted iteration throws
    /// [java.util.concurrent.CancellationException] with the interrupt flag set.
    ///
    /// @param <T> the type of the inputs
    /// @param inputs what to call the function with
    /// @param function makes the call, such as a generated factory
    /// @return the outcomes, in the order in which the calls end
    <T> Iterable<Outcome<R>> each(Iterable<? extends T> inputs, Function<? super T, Call<R>> function);

    /// Spawns a call for each input as [#each] does, and returns each outcome together with its input.
    ///
    /// ```java
    /// for (InputOutcome<String, Bill> file : scope.eachInput(files, BillingCalls::bill)) {
    ///     switch (file.outcome()) {
    ///         case Success(var bill) -> send(bill);
    ///         case Failed(var call, var failure) -> log.warn("{}: {}", file.input(), failure.message());
    ///     }
    /// }
    /// ```
    ///
    /// It returns the outcomes of its own calls only; those of [#spawn] remain for [#next]. All calls share the
    /// window. The inputs are read lazily, the iterable can be iterated once, and an interrupted iteration throws
    /// [java.util.concurrent.CancellationException] with the interrupt flag set. Iterating throws
    /// [IllegalStateException] when unread outcomes of other calls fill the whole window, as waiting would never
    /// end.
    ///
    /// If `function` throws, iterating throws the same exception, so a loop ends before all inputs have had their
    /// turn. Calls that were spawned before continue until the scope is closed. To go on with the other inputs,
    /// do what can fail for a single one, such as reading a file, in the called function or while iterating
    /// `inputs`.
    ///
    /// @param <T> the type of the inputs
    /// @param inputs what to call the function with
    /// @param function makes the call, such as a generated factory
    /// @return inputs and outcomes, in the order in which the calls end
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default <T> Iterable<InputOutcome<T, R>> eachInput(
            Iterable<? extends T> inputs, Function<? super T, Call<R>> function) {
        throw new UnsupportedOperationException(getClass().getName() + " has no eachInput; use each");
    }

    /// Runs the calls of a map, and waits for all results. The first failure cancels the rest and is thrown.
    ///
    /// ```java
    /// Map<Month, Call<Bill>> calls = new EnumMap<>(Month.class);
    /// months.forEach(month -> calls.put(month, BillingCalls.bill(month)));
    /// Map<Month, Bill> bills = scope.results(calls);
    /// ```
    ///
    /// There may be more calls than the window has room for. A call without a name gets its key's text as its
    /// name ([Call#named]), so logs, `hypha task ls` and failures say which one it is: keys must not be secret.
    ///
    /// @param <K> the type of the keys
    /// @param calls what to run
    /// @return the results by the same keys, in the order of `calls`; unmodifiable
    /// @throws CallFailedException for the first call that fails; its message has the key. The rest may still be
    ///     stopping, which [#close] waits for. The scope can be used further
    /// @throws InterruptedException if interrupted while waiting; the rest is cancelled
    /// @throws IllegalStateException as for [#spawn]
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default <K> Map<K, R> results(Map<K, Call<R>> calls) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " has no results by key; use each");
    }

    /// Runs the calls of a map as [#results] does, and waits until all have ended, with or without a result.
    ///
    /// @param <K> the type of the keys
    /// @param calls what to run
    /// @return an outcome for each key, in the order of `calls`; unmodifiable
    /// @throws InterruptedException if interrupted while waiting; the rest is cancelled
    /// @throws IllegalStateException as for [#spawn]
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default <K> Map<K, Outcome<R>> outcomes(Map<K, Call<R>> calls) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " has no outcomes by key; use each");
    }

    /// Sets a common deadline for all calls of this scope, counted from now. Must be called before the first call
    /// is spawned.
    ///
    /// ```java
    /// try (JoinScope<Bill> scope = runtime.<Bill>scope(64).within(Duration.ofMinutes(10))) {
    ///     ...
    /// }
    /// ```
    ///
    /// Each call has the earliest of these deadlines: its own, the scope's, and, inside a running task, the
    /// task's. When the scope's deadline has passed, the calls that are running end as [Failure.TimedOut]. A call
    /// that is spawned afterwards ends the same way at once, without being run, so every input still has an
    /// outcome. The failure's `timeout` is the time of the whole scope. The scope itself stays open, so that its
    /// outcomes can be read.
    ///
    /// @param time a positive duration; if this is called several times, the earliest deadline applies
    /// @return this scope
    /// @throws IllegalStateException if the scope has spawned a call
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> within(Duration time) {
        throw new UnsupportedOperationException(getClass().getName() + " has no deadline; use Call.within");
    }

    /// Lets [#close] return as soon as each call has an outcome, for an answer that must be in time.
    ///
    /// ```java
    /// try (JoinScope<Bill> scope = runtime.<Bill>scope(8).within(Duration.ofSeconds(1)).waitOnlyForOutcomes()) {
    ///     ...
    /// }
    /// ```
    ///
    /// A function that runs on after its deadline, and a nested call whose parent has returned, are still asked to
    /// stop. But they may have effects after the block, so they must not use what the block releases. A call that
    /// [#close] itself cancels has its outcome only when its function has ended or is abandoned.
    ///
    /// @return this scope
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> waitOnlyForOutcomes() {
        throw new UnsupportedOperationException(getClass().getName() + " has only one way to close");
    }

    /// Limits how often calls of this scope start, for a service with a quota. Must be called before the first
    /// call is spawned.
    ///
    /// Starts are spread evenly. Retries count, and nested calls do not. A call waits for its turn at the caller,
    /// where it counts towards the window and its deadline runs.
    ///
    /// @param starts how many attempts may start in any period, at least 1
    /// @param period a positive duration
    /// @return this scope
    /// @throws IllegalStateException if the scope has a rate, or has spawned a call
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> rate(int starts, Duration period) {
        throw new UnsupportedOperationException(getClass().getName() + " has no rate; use a smaller window");
    }

    /// Stores each success in a folder, and takes the results that earlier runs have stored there instead of calling
    /// again. So a batch continues where it has stopped. Must be called before the first call is spawned.
    ///
    /// A result belongs to the values of the arguments, to the code that the function reaches, and to the time
    /// zone, locale, settings and properties. After a change, a warning names it, and the calls run again; see
    /// [#keepResults]. The name of a file does not stand for its content. Failures are not stored. A crash loses up
    /// to a second of results, so spawning a function that is not `idempotent` throws an
    /// `IllegalArgumentException`.
    ///
    /// @param folder on this machine; created if it is missing. Delete it to begin anew
    /// @return this scope
    /// @throws IllegalStateException if the scope has a folder, or has spawned a call
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> remember(Path folder) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot remember results");
    }

    /// The same as [#remember(Path)] for a place that may be in a bucket, which needs the artifact `storage-s3`.
    ///
    /// @param location a path, or `s3://bucket/prefix`
    /// @return this scope
    /// @throws IllegalArgumentException for another kind of address
    /// @throws IllegalStateException if the scope has a folder, or has spawned a call
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> remember(String location) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot remember results");
    }

    /// Lets [#remember] also take results that were made with other code or settings, as after a fix for the one
    /// input that has failed. Of several, it takes the newest. A new `version` of the function still runs its calls
    /// again. The system property `hypha.remember.keep=true` does the same for all scopes.
    ///
    /// @return this scope
    /// @throws IllegalStateException if the scope has no folder yet, or has spawned a call
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> keepResults() {
        throw new UnsupportedOperationException(getClass().getName() + " cannot remember results");
    }

    /// Lets idle workers run a copy of the last slow calls, so that one slow machine does not hold up a batch.
    /// Must be called before the first call is spawned.
    ///
    /// A call gets at most one copy: when no call of the scope waits, and it has run several times as long as the
    /// median of its function. The first success is the outcome, and cancels the other, for which [#close] waits.
    /// If both fail, the outcome is the original's failure. The two share one handle and one deadline, and count
    /// as one call.
    ///
    /// They run at the same time, so spawning a function that is not `idempotent` throws an
    /// `IllegalArgumentException`. A call gets no copy if it has an idempotency key, uses [Call#resuming], names
    /// its node, or has a strategy other than the default or `near`.
    ///
    /// @return this scope
    /// @throws IllegalStateException if the scope has spawned a call
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> speculate() {
        throw new UnsupportedOperationException(getClass().getName() + " cannot copy slow calls; use Call.timeLimit");
    }

    /// How many results have come from the folder of [#remember]. [#counts] includes them as successes.
    ///
    /// @return the number so far
    default long remembered() {
        return 0;
    }

    /// Sets a listener for the progress that calls of this scope report with [TaskContext#report].
    ///
    /// ```java
    /// scope.onProgress((call, progress) -> log.info("{}: {} rows", call.call(), progress.done()));
    /// ```
    ///
    /// It gets one report at a time, on a virtual thread of its own, and may block: calls and their outcomes do
    /// not wait for it. While it is busy, a later report of a call replaces an earlier one. It gets no new
    /// reports of a call whose outcome has been read, and none at all once the scope is closed: [#close] waits
    /// until the listener returns. Exceptions that it throws are logged. Reports from before this method was
    /// called may be missed.
    ///
    /// @param listener gets the call's handle and its latest progress
    /// @return this scope
    /// @throws IllegalStateException if the scope has a listener
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default JoinScope<R> onProgress(BiConsumer<? super JoinHandle<R>, ? super Progress> listener) {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not report progress; use the progress() of handles");
    }

    /// The calls that have no outcome yet. May be called from any thread.
    ///
    /// @return a snapshot, in the order in which they were spawned; always empty if this is another
    ///     implementation of the interface that does not support it
    default List<JoinHandle<R>> running() {
        return List.of();
    }

    /// The numbers of calls that were spawned and that have ended.
    ///
    /// @return the counts at this moment
    Counts counts();

    /// Asks all unfinished calls to stop; the scope spawns no further ones. Outcomes can still be read.
    void cancel();

    /// Cancels what is unfinished, and waits until every call has ended or is reported as abandoned. That includes
    /// nested calls, and functions that still run after their deadline, unless [#waitOnlyForOutcomes] was called.
    ///
    /// An interrupt does not cut the wait short; it is set again at the end.
    @Override
    void close();

    /// The numbers of calls of a scope.
    ///
    /// @param spawned started so far
    /// @param succeeded ended with a result
    /// @param failed ended without one, cancelled ones included
    record Counts(long spawned, long succeeded, long failed) {
        /// The calls that have no outcome yet.
        ///
        /// @return the spawned calls minus those that have ended
        public long running() {
            return spawned - succeeded - failed;
        }
    }
}
