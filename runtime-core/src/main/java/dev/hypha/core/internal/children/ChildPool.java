package dev.hypha.core.internal.children;

import dev.hypha.core.internal.children.Places.Place;
import dev.hypha.core.internal.children.Places.State;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.RuntimeClosed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Starts children in the background, and lends each to one borrower at a time when it is ready. It kills those that
/// take too much memory, and ends idle ones. [Places] decides which may start. Thread safe.
///
/// A queue uses [#lend] and [#prepare], which do not block. Other borrowers wait in [#borrow].
///
/// @param <C> the class of the children
public final class ChildPool<C extends ChildProcess> implements AutoCloseable {
    /// For children that take what is free, up to the limit of the container or machine.
    public static final long NO_BUDGET = Long.MAX_VALUE;

    private static final Duration SWEEP_PERIOD = Duration.ofSeconds(1);
    private static final Duration KILL_PATIENCE = Duration.ofSeconds(20);

    private final Duration idleMax;
    private final Duration closingMax;
    private final boolean hasBudget;
    private final Places<C> places;
    private final List<Thread> borrowers = new ArrayList<>();

    /// On a platform thread, because virtual ones wait behind functions that compute.
    private final BackgroundLoop watch = new BackgroundLoop(thread("hypha-children"), this::look);

    private volatile Runnable listener = () -> {};

    /// Until the next look; null before the first child.
    private @Nullable Duration pause;

    private long sweptNanos = System.nanoTime();
    private boolean closed;

    /// @param budgetBytes for the limits of all children together
    /// @param closingMax how long [ChildProcess#askToEnd] may take
    public ChildPool(long budgetBytes, Duration idleMax, Duration closingMax) {
        this.idleMax = idleMax;
        this.closingMax = closingMax;
        this.hasBudget = budgetBytes != NO_BUDGET;
        this.places = new Places<>(budgetBytes, place -> endSoon(place, Dismissal.DISPLACED));
    }

    private static Thread.Builder thread(String name) {
        return Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name(name);
    }

    /// Sets what runs, on a thread of the pool and without its lock, when a child has become ready or has ended.
    public void whenChanged(Runnable action) {
        listener = action;
    }

    // ---- lending

    /// Returns a ready child, if one is idle. It must be given back or dismissed.
    ///
    /// @param held the units of each resource that calls hold
    public synchronized Optional<C> lend(ChildKind<C> kind, Function<String, Set<Integer>> held) {
        for (@Nullable Place<C> place = places.lend(kind, held); place != null; place = places.lend(kind, held)) {
            C child = Objects.requireNonNull(place.child);
            child.isIdle = false;
            watchClosely();
            if (child.isAlive()) {
                return Optional.of(child);
            }
            endSoon(place, Dismissal.BROKEN);
        }
        return Optional.empty();
    }

    /// Has so many children of a kind starting, as far as there is room or idle ones can make it.
    ///
    /// @return how many are starting, or can start when others have ended
    public synchronized int prepare(ChildKind<C> kind, int wanted, Function<String, Set<Integer>> held) {
        return closed ? 0 : places.prepare(kind, wanted, held, this::startSoon);
    }

    /// Waits in turn for a child, which must be given back or dismissed. All borrowers must want the same kind.
    ///
    /// @return empty if the time is over
    /// @throws IOException if no child can be started
    /// @throws RejectedExecutionException if the pool is closed
    public Optional<C> borrow(ChildKind<C> kind, Duration patience) throws IOException, InterruptedException {
        CompletableFuture<Optional<C>> promise = new CompletableFuture<>();
        awaitTurn(kind, promise, TimeLimit.of(patience));
        Optional<C> child = await(promise);
        if (child.isEmpty()) {
            requireOpen();
        }
        return child;
    }

    private synchronized void awaitTurn(ChildKind<C> kind, CompletableFuture<Optional<C>> promise, TimeLimit limit)
            throws InterruptedException {
        borrowers.add(Thread.currentThread());
        try {
            while (!borrowers.getFirst().equals(Thread.currentThread()) || !tryPromise(kind, promise)) {
                if (closed || limit.isOver()) {
                    promise.complete(Optional.empty());
                    return;
                }
                TimeUnit.NANOSECONDS.timedWait(this, limit.remainingNanos());
            }
        } finally {
            borrowers.remove(Thread.currentThread());
            notifyAll();
        }
    }

    private boolean tryPromise(ChildKind<C> kind, CompletableFuture<Optional<C>> promise) {
        requireOpen();
        Optional<C> idle = lend(kind, _ -> Set.of());
        if (idle.isPresent()) {
            return promise.complete(idle);
        }
        Optional<Place<C>> place = places.addIfRoom(kind, _ -> Set.of());
        place.ifPresent(it -> {
            it.promise = promise;
            startSoon(it);
        });
        return place.isPresent();
    }

    private Optional<C> await(CompletableFuture<Optional<C>> promise) throws IOException, InterruptedException {
        try {
            return promise.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cannotStart) {
                throw cannotStart;
            }
            throw e.getCause() instanceof RuntimeException broken ? broken : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            if (!promise.cancel(false) && !promise.isCompletedExceptionally()) {
                promise.join().ifPresent(this::giveBack);
            }
            throw e;
        }
    }

    /// Ends a borrowed child, and waits for a new one with the same place and units, which no other borrower gets.
    ///
    /// @return empty if that did not become ready
    public Optional<C> renew(C child, Dismissal why) throws IOException, InterruptedException {
        CompletableFuture<Optional<C>> promise = new CompletableFuture<>();
        synchronized (this) {
            @Nullable Place<C> place = lentPlaceOf(child).orElse(null);
            if (place == null) {
                return Optional.empty();
            }
            place.state = State.STARTING;
            place.promise = promise;
            place.child = null;
            thread("hypha-child-start").start(() -> {
                try {
                    end(child, why);
                } finally {
                    start(place);
                }
            });
        }
        return await(promise);
    }

    private synchronized void requireOpen() {
        if (closed) {
            throw new RejectedExecutionException(
                    RuntimeClosed.CODE + " the runtime is closed, and starts no more processes", new RuntimeClosed());
        }
    }

    /// Keeps a child for the next borrower.
    public synchronized void giveBack(C child) {
        lentPlaceOf(child).ifPresent(this::makeIdle);
    }

    private synchronized void makeIdle(Place<C> place) {
        Objects.requireNonNull(place.child).isIdle = true;
        places.makeIdle(place, System.nanoTime());
        notifyAll();
    }

    /// Ends a borrowed child. A broken one is gone with its programs and its files when this returns.
    public void dismiss(C child, Dismissal why) {
        Optional<Thread> ending;
        synchronized (this) {
            ending = lentPlaceOf(child).map(place -> endSoon(place, why));
        }
        if (why == Dismissal.BROKEN) {
            ending.ifPresent(thread -> Uninterrupted.await(KILL_PATIENCE, thread::join));
        }
    }

    private Optional<Place<C>> lentPlaceOf(C child) {
        for (Place<C> each : places.all()) {
            if (each.state == State.LENT && child.equals(each.child)) {
                return Optional.of(each);
            }
        }
        return Optional.empty(); // the pool was closed meanwhile
    }

    // ---- starting and ending

    private void startSoon(Place<C> place) {
        try {
            watchClosely();
            thread("hypha-child-start").start(() -> start(place));
        } catch (OutOfMemoryError e) {
            places.all().remove(place); // or it would count as starting for ever
            throw e;
        }
    }

    private void start(Place<C> place) {
        C child;
        try {
            child = place.kind.start(place.units);
        } catch (IOException | RuntimeException | Error e) {
            Optional.ofNullable(place.promise).ifPresent(promise -> promise.completeExceptionally(e));
            remove(place);
            return;
        }
        MemoryCeiling.OF_THIS_JVM.add(child, hasBudget);
        boolean isReady = false;
        try {
            isReady = adopt(place, child) && child.awaitReady();
        } finally {
            finishStart(place, isReady);
        }
        listener.run();
    }

    /// Either this finds that the place is no longer wanted, or [#endAll] finds the child.
    private synchronized boolean adopt(Place<C> place, C child) {
        place.child = child;
        if (place.state == State.ENDING) {
            endSoon(place, Dismissal.CLOSED);
        }
        return place.state == State.STARTING;
    }

    private synchronized void finishStart(Place<C> place, boolean isReady) {
        if (place.state != State.STARTING) {
            return;
        }
        if (!isReady) {
            endSoon(place, Dismissal.BROKEN);
        } else if (place.promise != null && place.promise.complete(Optional.ofNullable(place.child))) {
            place.state = State.LENT;
        } else {
            makeIdle(place);
        }
    }

    private Thread endSoon(Place<C> place, Dismissal why) {
        place.state = State.ENDING;
        place.isAskedToEnd = why != Dismissal.BROKEN;
        return thread("hypha-child-end").start(() -> {
            try {
                end(Objects.requireNonNull(place.child), why);
            } finally {
                remove(place);
            }
        });
    }

    private void end(C child, Dismissal why) {
        try {
            child.end(why);
        } finally {
            MemoryCeiling.OF_THIS_JVM.remove(child);
        }
    }

    private void remove(Place<C> place) {
        synchronized (this) {
            places.all().remove(place);
            Optional.ofNullable(place.promise).ifPresent(promise -> promise.complete(Optional.empty()));
            notifyAll();
        }
        listener.run();
    }

    // ---- watching

    private synchronized void watchClosely() {
        if (pause == null) {
            watch.start();
        } else if (!pause.equals(ResidentMemory.PERIOD)) {
            watch.wake();
        }
        pause = ResidentMemory.PERIOD;
    }

    /// Whether a kind has a child in any state.
    public synchronized boolean has(ChildKind<C> kind) {
        return places.all().stream().anyMatch(each -> each.kind.equals(kind));
    }

    /// How many children of some kinds may be starting, if no more than a number may exist while one of them ends.
    public synchronized long roomBesideEnding(Predicate<ChildKind<C>> kinds, long most) {
        return places.roomBesideEnding(kinds, most);
    }

    /// The units of a resource that children keep.
    public synchronized Set<Integer> keptUnits(String resource) {
        return places.keptUnits(resource, _ -> true);
    }

    /// All children that have not ended.
    public synchronized List<C> children() {
        return places.all().stream()
                .flatMap(each -> Stream.ofNullable(each.child))
                .toList();
    }

    private Duration look() {
        List<C> children = children();
        children.forEach(ChildProcess::killIfTooLarge);
        MemoryCeiling.OF_THIS_JVM.enforce();
        long now = System.nanoTime();
        if (now - sweptNanos >= SWEEP_PERIOD.toNanos()) {
            sweptNanos = now;
            ProcessSessions sessions = new ProcessSessions();
            children.forEach(each -> each.findPrograms(sessions));
            sweep(now);
        }
        return nextPause(now);
    }

    private synchronized void sweep(long now) {
        for (Place<C> each : places.all()) {
            if (each.state == State.IDLE && !Objects.requireNonNull(each.child).isAlive()) {
                endSoon(each, Dismissal.BROKEN);
            } else if (each.state == State.IDLE
                    && Duration.ofNanos(now - each.idleSinceNanos).compareTo(idleMax) >= 0) {
                endSoon(each, Dismissal.IDLE);
            }
        }
    }

    private synchronized Duration nextPause(long now) {
        boolean isBusy = places.all().stream()
                .anyMatch(each -> each.state != State.IDLE || now - each.idleSinceNanos < SWEEP_PERIOD.toNanos());
        pause = isBusy ? ResidentMemory.PERIOD : places.all().isEmpty() ? Duration.ofDays(1) : SWEEP_PERIOD;
        return pause;
    }

    /// Asks the idle children to end, and does not wait for that.
    public synchronized void closeIdle() {
        places.all().stream().filter(each -> each.state == State.IDLE).forEach(each -> endSoon(each, Dismissal.CLOSED));
    }

    /// The children that were asked to end, and still run.
    public synchronized List<C> closing() {
        return places.all().stream()
                .filter(each -> each.isAskedToEnd)
                .flatMap(each -> Stream.ofNullable(each.child))
                .filter(ChildProcess::isAlive)
                .toList();
    }

    /// Ends the children of some kinds, and waits for that. Those that are lent are killed.
    public synchronized void endAll(Predicate<ChildKind<C>> kinds) {
        for (Place<C> each : places.all()) {
            if (kinds.test(each.kind) && each.child == null) {
                each.state = State.ENDING;
            } else if (kinds.test(each.kind) && each.state != State.ENDING) {
                endSoon(each, each.state == State.LENT ? Dismissal.BROKEN : Dismissal.CLOSED);
            }
        }
        Uninterrupted.await(KILL_PATIENCE.plus(closingMax), time -> awaitNone(kinds, TimeLimit.of(time)));
    }

    private synchronized boolean awaitNone(Predicate<ChildKind<C>> kinds, TimeLimit limit) throws InterruptedException {
        while (!limit.isOver() && places.all().stream().anyMatch(each -> kinds.test(each.kind))) {
            TimeUnit.NANOSECONDS.timedWait(this, limit.remainingNanos());
        }
        return !limit.isOver();
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        endAll(_ -> true);
        watch.close();
    }
}
