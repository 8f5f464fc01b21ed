package dev.hypha.core.internal.children;

import dev.hypha.core.internal.children.Places.Place;
import dev.hypha.core.internal.children.Places.State;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.BackgroundLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lends children, each to one borrower at a time. It starts them when they are needed, kills those that take too much
/// memory, and ends idle ones. [Places] decides whose turn it is. Thread safe.
///
/// @param <C> the class of the children
public final class ChildPool<C extends ChildProcess> implements AutoCloseable {
    /// For children that take what is free, up to the limit of the container or machine.
    public static final long NO_BUDGET = Long.MAX_VALUE;

    private static final Duration SWEEP_PERIOD = Duration.ofSeconds(1);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(20);

    private final Duration idleMax;
    private final boolean hasBudget;
    private final Places<C> places;

    /// On a platform thread, because virtual ones wait behind functions that compute.
    private final BackgroundLoop watch = new BackgroundLoop(
            Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name("hypha-children"), this::look);

    /// Until the next look; null before the first child.
    private @Nullable Duration pause;

    private long sweptNanos = System.nanoTime();
    private boolean closed;

    /// @param budgetBytes for the limits of all children together
    public ChildPool(long budgetBytes, Duration idleMax) {
        this.idleMax = idleMax;
        this.hasBudget = budgetBytes != NO_BUDGET;
        this.places = new Places<>(budgetBytes, place -> endSoon(place, Dismissal.DISPLACED));
    }

    /// Waits for a child, which must be given back or dismissed.
    ///
    /// @return empty if the time is over
    /// @throws IOException if no child can be started
    /// @throws RejectedExecutionException if the pool is closed
    public Optional<C> borrow(ChildKind<C> kind, Duration patience) throws IOException, InterruptedException {
        while (true) {
            @Nullable Place<C> place = await(kind, patience);
            if (place == null) {
                return Optional.empty();
            }
            @Nullable C child = place.child;
            if (child == null) {
                return Optional.of(startIn(place));
            }
            child.isIdle = false;
            if (child.isAlive()) {
                return Optional.of(child);
            }
            dismiss(child, Dismissal.BROKEN);
        }
    }

    private @Nullable Place<C> await(ChildKind<C> kind, Duration patience) throws InterruptedException {
        CompletableFuture<Place<C>> request = request(kind);
        try {
            return request.get(TimeUnit.NANOSECONDS.convert(patience), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            withdraw(kind, request);
            return null;
        } catch (InterruptedException e) {
            withdraw(kind, request);
            throw e;
        }
    }

    private synchronized CompletableFuture<Place<C>> request(ChildKind<C> kind) {
        requireOpen();
        if (pause == null) {
            watch.start();
        } else if (!pause.equals(ResidentMemory.PERIOD)) {
            watch.wake();
        }
        pause = ResidentMemory.PERIOD;
        return places.request(kind, System.nanoTime());
    }

    private synchronized void withdraw(ChildKind<C> kind, CompletableFuture<Place<C>> request) {
        places.withdraw(kind, request, System.nanoTime());
        notifyAll();
    }

    private C startIn(Place<C> place) throws IOException {
        try {
            requireOpen();
            C child = place.kind.start();
            MemoryCeiling.OF_THIS_JVM.add(child, hasBudget);
            synchronized (this) { // either this thread finds the pool closed, or the one that closes finds the child
                place.child = child;
                if (closed) {
                    endSoon(place, Dismissal.BROKEN);
                }
            }
            return child;
        } finally {
            if (place.child == null) {
                remove(place);
            }
        }
    }

    private synchronized void requireOpen() {
        if (closed) {
            throw new RejectedExecutionException("HYP-RUN-001 the runtime is closed, and starts no more processes");
        }
    }

    /// Keeps a child for the next borrower.
    public synchronized void giveBack(C child) {
        child.isIdle = true;
        lentPlaceOf(child).ifPresent(place -> places.giveBack(place, System.nanoTime()));
    }

    /// Ends a borrowed child. A broken one is gone with its programs and its files when this returns.
    public void dismiss(C child, Dismissal why) {
        Optional<Thread> ending;
        synchronized (this) {
            ending = lentPlaceOf(child).map(place -> endSoon(place, why));
        }
        if (why == Dismissal.BROKEN) {
            ending.ifPresent(thread -> Uninterrupted.await(CLOSE_PATIENCE, thread::join));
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

    private Thread endSoon(Place<C> place, Dismissal why) {
        place.state = State.ENDING;
        return Thread.ofPlatform().daemon().name("hypha-child-end").start(() -> {
            C child = Objects.requireNonNull(place.child);
            try {
                child.end(why);
            } finally {
                MemoryCeiling.OF_THIS_JVM.remove(child);
                remove(place);
            }
        });
    }

    private synchronized void remove(Place<C> place) {
        places.remove(place, System.nanoTime());
        notifyAll();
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
        places.serve(now);
    }

    private synchronized Duration nextPause(long now) {
        boolean isBusy = places.all().stream()
                .anyMatch(each -> each.state != State.IDLE || now - each.idleSinceNanos < SWEEP_PERIOD.toNanos());
        pause = isBusy ? ResidentMemory.PERIOD : places.all().isEmpty() ? Duration.ofDays(1) : SWEEP_PERIOD;
        return pause;
    }

    /// Ends the children of some kinds, and waits for that. Those that are lent are killed.
    public synchronized void endAll(Predicate<ChildKind<C>> kinds) {
        for (Place<C> each : places.all()) {
            if (kinds.test(each.kind) && each.state != State.ENDING && each.child != null) {
                endSoon(each, each.state == State.IDLE ? Dismissal.CLOSED : Dismissal.BROKEN);
            }
        }
        Uninterrupted.await(CLOSE_PATIENCE, time -> awaitNone(kinds, TimeLimit.of(time)));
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
        endAll(_ -> true);
        watch.close();
    }
}
