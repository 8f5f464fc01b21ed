package dev.hypha.core.internal.caller;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.Failure;
import dev.hypha.InputOutcome;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.Outcome.Failed;
import dev.hypha.Progress;
import dev.hypha.core.internal.bridge.BatchBoard;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.remember.RememberedResults;
import dev.hypha.core.internal.remember.ResultHome;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.progress.CountedScope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A scope of a node: spawns calls, and reads their outcomes from [ScopeCalls].
public final class Scope<R> implements JoinScope<R>, CountedScope {
    private static final String CLOSED = "the scope is cancelled or closed and spawns no more";

    private final DistributedRuntime node;
    private final Runnable awaitPeers;
    private final Supplier<Spawner<R>> speculation;
    private final Function<ResultHome, RememberedResults> remembering;
    private final ScopeCalls<R> calls;
    private final ScopeInputs waitingInputs;
    /// The calls whose outcomes [#next] and [#each] return.
    private final ScopeCalls<R>.Batch<Call<R>> common;
    private final UnsavedResults files = new UnsavedResults();
    /// Null unless a console shows the node's batches.
    private final @Nullable ScopeBatch shown;
    private Spawner<R> spawning;
    private TimeLimit limit = TimeLimit.NONE;
    private boolean awaitsFunctions = true;
    private @Nullable StartRate rate;
    private volatile @Nullable RememberedResults results;

    /// Starts a call with the deadline and the rate of its scope.
    public interface Spawner<R> {
        Handle<R> spawn(Call<R> call, TimeLimit limit, @Nullable StartRate rate);
    }

    public Scope(
            DistributedRuntime node,
            Runnable awaitPeers,
            Spawner<R> spawning,
            Supplier<Spawner<R>> speculation,
            Function<ResultHome, RememberedResults> remembering,
            ScopeWindow window,
            Duration cancelGrace,
            ScopeInputs waitingInputs) {
        this.waitingInputs = waitingInputs;
        this.remembering = remembering;
        this.spawning = spawning;
        this.speculation = speculation;
        this.node = node;
        this.awaitPeers = awaitPeers;
        this.calls = new ScopeCalls<>(window, cancelGrace);
        this.common = calls.new Batch<>();
        @Nullable BatchBoard board = NodeBridge.of(node).batches().orElse(null);
        this.shown = board == null ? null : new ScopeBatch(this, board);
    }

    @Override
    public JoinHandle<R> spawn(Call<R> call) throws InterruptedException {
        if (!calls.awaitRoom()) {
            throw new IllegalStateException(CLOSED);
        }
        if (shown != null) {
            shown.expectOne();
        }
        return spawnNow(call, call, common);
    }

    @Override
    public List<JoinHandle<R>> spawnEverywhere(Call<R> call) throws InterruptedException {
        List<JoinHandle<R>> handles = new ArrayList<>();
        for (Explanation.Verdict verdict : node.explain(call).verdicts()) {
            if (verdict.admitted()) {
                handles.add(spawn(call.on(call.placement().pinnedTo(verdict.node()))));
            }
        }
        return handles;
    }

    private <T> JoinHandle<R> spawnNow(Call<R> call, T input, ScopeCalls<R>.Batch<T> batch) {
        Handle<R> handle = shown == null ? handleOf(call) : shown.spawn(call, input, () -> handleOf(call));
        batch.add(input, handle);
        return handle;
    }

    private Handle<R> handleOf(Call<R> call) {
        @Nullable RememberedResults known = results;
        return known == null ? start(call) : findOrSpawn(call, known);
    }

    private Handle<R> findOrSpawn(Call<R> call, RememberedResults known) {
        RememberedResults.@Nullable Key key = known.keyOf(call).orElse(null);
        if (key == null) {
            return start(call);
        }
        var earlier = known.find(key, call);
        if (earlier.isPresent()) {
            return new RememberedHandle<>(call, key.call(), earlier.get().value());
        }
        Handle<R> spawned = start(call);
        return key.hasChangedFile()
                ? spawned
                : new StoringHandle<>(
                        spawned, result -> known.add(key, call, result, spawned.programs()), known::noteFailure);
    }

    private Handle<R> start(Call<R> call) {
        return call.function().declaredOptions().hasFileResult()
                ? ScopedValue.where(UnsavedResults.OF_SCOPE, files).call(() -> spawning.spawn(call, limit, rate))
                : spawning.spawn(call, limit, rate);
    }

    @Override
    public Outcome<R> next() throws InterruptedException {
        return common.next().outcome();
    }

    // ---- inputs

    @Override
    public <T> Iterable<Outcome<R>> each(Iterable<? extends T> inputs, Function<? super T, Call<R>> function) {
        Iterator<? extends T> remaining = inputs.iterator();
        Runnable spawn = () -> {
            Call<R> call = function.apply(remaining.next());
            var _ = spawnNow(call, call, common);
        };
        ScopeInputs.Rest rest = restOf(inputs);
        return () -> new Loop<>(remaining, rest, spawn, common, ScopeCalls.Member::outcome);
    }

    @Override
    public <T> Iterable<InputOutcome<T, R>> eachInput(
            Iterable<? extends T> inputs, Function<? super T, Call<R>> function) {
        Iterator<? extends T> remaining = inputs.iterator();
        ScopeCalls<R>.Batch<T> batch = calls.new Batch<>();
        Runnable spawn = () -> {
            T input = remaining.next();
            var _ = spawnNow(function.apply(input), input, batch);
        };
        ScopeInputs.Rest rest = restOf(inputs);
        return () -> new Loop<>(
                remaining, rest, spawn, batch, member -> new InputOutcome<>(member.input(), member.outcome()));
    }

    /// Only a collection can be counted without reading it. Inputs that wait for a rate need no more workers.
    private ScopeInputs.Rest restOf(Iterable<?> inputs) {
        if (shown != null) {
            shown.expect(inputs);
        }
        return waitingInputs.new Rest(calls, rate == null && inputs instanceof Collection<?> all ? all.size() : 0);
    }

    /// Spawns a call for each input, as long as the window has room, and returns the outcomes.
    private final class Loop<T, E> implements Iterator<E> {
        private final Iterator<?> inputs;
        private final ScopeInputs.Rest rest;
        private final Runnable spawnNext;
        private final ScopeCalls<R>.Batch<T> batch;
        private final Function<ScopeCalls<R>.Member<T>, E> element;
        private boolean allSpawned;

        Loop(
                Iterator<?> inputs,
                ScopeInputs.Rest rest,
                Runnable spawnNext,
                ScopeCalls<R>.Batch<T> batch,
                Function<ScopeCalls<R>.Member<T>, E> element) {
            this.inputs = inputs;
            this.rest = rest;
            this.spawnNext = spawnNext;
            this.batch = batch;
            this.element = element;
        }

        @Override
        public boolean hasNext() {
            try {
                return fill();
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        @Override
        public E next() {
            try {
                return element.apply(take());
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        /// Waits for the next call to end, and spawns more whenever there is room.
        ScopeCalls<R>.Member<T> take() throws InterruptedException {
            while (true) {
                var _ = fill();
                ScopeCalls<R>.@Nullable Member<T> member = batch.nextOrRoom(!allSpawned);
                if (member != null) {
                    return member;
                }
            }
        }

        /// Spawns calls as long as the window has room. Inputs are not read earlier than necessary.
        ///
        /// @return whether there is an outcome to wait for
        boolean fill() throws InterruptedException {
            while (calls.hasRoom() && hasInput()) {
                spawnNext.run();
                rest.spawned();
            }
            if (batch.isIdle() && hasInput() && calls.awaitRoom()) { // other calls filled the window
                spawnNext.run();
                rest.spawned();
            }
            rest.windowIsFull();
            return !batch.isIdle();
        }

        private boolean hasInput() {
            allSpawned = !inputs.hasNext();
            return !allSpawned;
        }

        private CancellationException interrupted() {
            Thread.currentThread().interrupt();
            return new CancellationException("interrupted while waiting for the next outcome");
        }
    }

    // ---- keys

    @Override
    public <K> Map<K, R> results(Map<K, Call<R>> callsByKey) throws InterruptedException {
        return collect(callsByKey, (key, outcome) -> {
            if (outcome instanceof Failed<R>(var call, var failure)) {
                throw new CallFailedException(KeyNames.withKey(call, key), failure);
            }
            return outcome.orThrow();
        });
    }

    @Override
    public <K> Map<K, Outcome<R>> outcomes(Map<K, Call<R>> callsByKey) throws InterruptedException {
        return collect(callsByKey, (_, outcome) -> outcome);
    }

    /// Runs the calls of a map. If `value` throws, or the wait is interrupted, the remaining calls are cancelled.
    private <K, V> Map<K, V> collect(Map<K, Call<R>> callsByKey, BiFunction<K, Outcome<R>, V> value)
            throws InterruptedException {
        if (calls.isCancelled()) {
            throw new IllegalStateException(CLOSED);
        }
        Map<K, Call<R>> named = new LinkedHashMap<>();
        callsByKey.forEach((key, call) -> named.put(key, KeyNames.named(call, key)));
        Iterator<Map.Entry<K, Call<R>>> remaining = named.entrySet().iterator();
        ScopeCalls<R>.Batch<K> batch = calls.new Batch<>();
        Runnable spawn = () -> {
            Map.Entry<K, Call<R>> next = remaining.next();
            var _ = spawnNow(next.getValue(), next.getKey(), batch);
        };
        Loop<K, Outcome<R>> loop =
                new Loop<>(remaining, restOf(named.keySet()), spawn, batch, ScopeCalls.Member::outcome);
        Map<K, V> values = new HashMap<>();
        try {
            while (loop.fill()) {
                ScopeCalls<R>.Member<K> member = loop.take();
                values.put(member.input(), value.apply(member.input(), member.outcome()));
            }
            remaining.forEachRemaining(
                    left -> { // the scope was cancelled meanwhile
                        Outcome<R> cancelled = new Failed<>(left.getValue(), new Failure.Cancelled(false, false));
                        values.put(left.getKey(), value.apply(left.getKey(), cancelled));
                    });
        } finally {
            batch.abandon(); // does nothing if all outcomes were read
        }
        Map<K, V> ordered = new LinkedHashMap<>();
        named.keySet().forEach(key -> ordered.put(key, values.get(key)));
        return Collections.unmodifiableMap(ordered);
    }

    // ---- the scope as a whole

    @Override
    public JoinScope<R> within(Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("the deadline of a scope must be positive, was " + time);
        }
        if (calls.counts().spawned() > 0) {
            throw new IllegalStateException("the deadline of a scope must be set before its first call, was " + time);
        }
        awaitPeers.run(); // the time does not include the wait for the first worker of a run
        limit = limit.orSooner(TimeLimit.of(time));
        return this;
    }

    @Override
    public JoinScope<R> waitOnlyForOutcomes() {
        awaitsFunctions = false;
        return this;
    }

    @Override
    public JoinScope<R> rate(int starts, Duration period) {
        if (rate != null || calls.counts().spawned() > 0) {
            throw new IllegalStateException(
                    "the rate of a scope must be set once, before its first call, was " + starts + " in " + period);
        }
        rate = new StartRate(starts, period, System.nanoTime());
        return this;
    }

    @Override
    public JoinScope<R> remember(Path folder) {
        return remember(ResultHome.of(folder));
    }

    @Override
    public JoinScope<R> remember(String location) {
        return remember(ResultHome.of(location));
    }

    private JoinScope<R> remember(ResultHome folder) {
        if (results != null || calls.counts().spawned() > 0) {
            throw new IllegalStateException(
                    "the folder of a scope must be set once, before its first call, was " + folder);
        }
        results = remembering.apply(folder);
        return this;
    }

    @Override
    public JoinScope<R> keepResults() {
        @Nullable RememberedResults known = results;
        if (known == null || calls.counts().spawned() > 0) {
            throw new IllegalStateException(
                    "keepResults() must be called after remember(folder), and before the first call of a scope");
        }
        known.keep();
        return this;
    }

    @Override
    public JoinScope<R> speculate() {
        if (calls.counts().spawned() > 0) {
            throw new IllegalStateException("speculate() must be called before the first call of a scope");
        }
        spawning = speculation.get();
        return this;
    }

    @Override
    public void expect(long total) {
        if (shown != null) {
            shown.expect(total);
        }
    }

    @Override
    public long remembered() {
        return Optional.ofNullable(results).map(RememberedResults::found).orElse(0L);
    }

    @Override
    public JoinScope<R> onProgress(BiConsumer<? super JoinHandle<R>, ? super Progress> listener) {
        if (!calls.tell(new ProgressTeller<>(Objects.requireNonNull(listener, "listener")))) {
            throw new IllegalStateException("a scope has one listener of progress, and this one has one already");
        }
        return this;
    }

    @Override
    public List<JoinHandle<R>> running() {
        return calls.running();
    }

    @Override
    public Counts counts() {
        return calls.counts();
    }

    @Override
    public void cancel() {
        calls.cancel();
    }

    @Override
    public void close() {
        calls.cancel();
        calls.awaitEnd(awaitsFunctions);
        if (shown != null) {
            shown.end();
        }
        Optional.ofNullable(results).ifPresent(RememberedResults::close);
        files.close();
    }
}
