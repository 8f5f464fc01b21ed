package dev.hypha.core.internal.children;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides who gets which place for a child, within a budget of memory. It has no clock and no process, and is not
/// thread-safe.
///
/// A place is lent, then idle and lent in turn, and at last ending. It takes its memory until it is removed. Requests
/// get the idle places of their kind first, unless another kind has waited too long for memory.
///
/// @param <C> the class of the children
final class Places<C extends ChildProcess> {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    enum State {
        LENT,
        IDLE,
        ENDING
    }

    static final class Place<C extends ChildProcess> {
        final ChildKind<C> kind;
        State state = State.LENT;
        long idleSinceNanos;

        /// Null until its first borrower has started one.
        volatile @Nullable C child;

        private Place(ChildKind<C> kind) {
            this.kind = kind;
        }
    }

    /// The requests for one kind, in their order.
    private final class Line {
        final ChildKind<C> kind;
        final SequencedSet<CompletableFuture<Place<C>>> requests = new LinkedHashSet<>();
        long movedNanos;

        Line(ChildKind<C> kind, long now) {
            this.kind = kind;
            this.movedNanos = now;
        }
    }

    private final long budgetBytes;
    private final Consumer<Place<C>> displace;

    /// The one that was given back last comes last.
    private final List<Place<C>> all = new ArrayList<>();

    /// The one that has stood still longest comes first.
    private final SequencedMap<ChildKind<C>, Line> lines = new LinkedHashMap<>();

    /// @param displace marks an idle place as ending, and removes it later
    Places(long budgetBytes, Consumer<Place<C>> displace) {
        this.budgetBytes = budgetBytes;
        this.displace = displace;
    }

    List<Place<C>> all() {
        return all;
    }

    CompletableFuture<Place<C>> request(ChildKind<C> kind, long now) {
        CompletableFuture<Place<C>> request = new CompletableFuture<>();
        lines.computeIfAbsent(kind, _ -> new Line(kind, now)).requests.add(request);
        serve(now);
        return request;
    }

    /// Takes a request back, even if it has just got a place.
    @SuppressWarnings("CollectionUndefinedEquality") // requests are equal by identity
    void withdraw(ChildKind<C> kind, CompletableFuture<Place<C>> request, long now) {
        @Nullable Line line = lines.get(kind);
        if (line != null && line.requests.remove(request) && line.requests.isEmpty()) {
            lines.remove(kind);
        }
        if (!request.isDone()) {
            serve(now);
        } else if (request.join().child == null) {
            remove(request.join(), now);
        } else {
            giveBack(request.join(), now);
        }
    }

    void giveBack(Place<C> place, long now) {
        if (place.state == State.LENT) {
            place.state = State.IDLE;
            place.idleSinceNanos = now;
            all.remove(place);
            all.add(place);
            serve(now);
        }
    }

    void remove(Place<C> place, long now) {
        all.remove(place);
        serve(now);
    }

    void serve(long now) {
        boolean moves = true;
        while (moves && !lines.isEmpty()) {
            moves = serveOne(now);
        }
    }

    private boolean serveOne(long now) {
        boolean mayAdd = true;
        for (Line line : lines.values()) {
            @Nullable Place<C> place = lastIdle(line.kind);
            if (place == null && mayAdd && count(line.kind) < line.kind.childrenMax()) {
                boolean isOverdue = now - line.movedNanos >= PATIENCE_NANOS;
                place = addOrMakeRoom(line.kind, isOverdue);
                mayAdd = false; // what becomes free is for this line
            }
            if (place != null) {
                lend(place, line, now);
                return true;
            }
        }
        return false;
    }

    private void lend(Place<C> place, Line line, long now) {
        place.state = State.LENT;
        line.requests.removeFirst().complete(place);
        line.movedNanos = now;
        lines.remove(line.kind);
        if (!line.requests.isEmpty()) {
            lines.putLast(line.kind, line);
        }
    }

    /// @param isOverdue whether to displace even children for which requests wait
    private @Nullable Place<C> addOrMakeRoom(ChildKind<C> kind, boolean isOverdue) {
        long bytesOfOthersMax = budgetBytes - kind.memoryBytes();
        if (bytes(_ -> true) <= bytesOfOthersMax) {
            all.add(new Place<>(kind));
            return all.getLast();
        }
        for (Place<C> each : all) {
            if (each.state == State.IDLE
                    && (isOverdue || !lines.containsKey(each.kind))
                    && bytes(it -> it.state != State.ENDING) > bytesOfOthersMax) {
                displace.accept(each);
            }
        }
        return null;
    }

    private @Nullable Place<C> lastIdle(ChildKind<C> kind) {
        for (Place<C> each : all.reversed()) {
            if (each.state == State.IDLE && each.kind.equals(kind)) {
                return each;
            }
        }
        return null;
    }

    private long count(ChildKind<C> kind) {
        return all.stream().filter(each -> each.kind.equals(kind)).count();
    }

    private long bytes(Predicate<Place<C>> counts) {
        return all.stream()
                .filter(counts)
                .mapToLong(each -> each.kind.memoryBytes())
                .sum();
    }
}
