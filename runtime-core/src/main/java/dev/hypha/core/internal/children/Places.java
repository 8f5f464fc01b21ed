package dev.hypha.core.internal.children;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides which kind gets a place for a child, and which idle children make room for it. A place takes memory, counts
/// for its family, and keeps its units until it is removed. It has no clock and no process, and is not thread-safe.
///
/// A place is starting, then idle and lent in turn, and at last ending. It does not order those that wait: the queue of
/// the node does, by asking in that order.
///
/// @param <C> the class of the children
final class Places<C extends ChildProcess> {
    enum State {
        STARTING,
        LENT,
        IDLE,
        ENDING
    }

    static final class Place<C extends ChildProcess> {
        final ChildKind<C> kind;
        final Map<String, List<Integer>> units;
        State state = State.STARTING;
        long idleSinceNanos;
        boolean isAskedToEnd;

        /// Null until its process exists.
        volatile @Nullable C child;

        /// The borrower to whom the starting child is promised, if any.
        @Nullable
        CompletableFuture<Optional<C>> promise;

        private Place(ChildKind<C> kind, Map<String, List<Integer>> units) {
            this.kind = kind;
            this.units = units;
        }
    }

    private final long budgetBytes;
    private final Consumer<Place<C>> displace;

    /// The one that was given back last comes last.
    private final List<Place<C>> all = new ArrayList<>();

    /// Units are given in turn, so that a broken device does not get every new child.
    private final Map<String, Integer> nextUnits = new HashMap<>();

    /// @param displace marks an idle place as ending, and removes it later
    Places(long budgetBytes, Consumer<Place<C>> displace) {
        this.budgetBytes = budgetBytes;
        this.displace = displace;
    }

    List<Place<C>> all() {
        return all;
    }

    /// Lends the idle place of a kind that was used last.
    ///
    /// @param held the units of each resource that calls hold
    @Nullable
    Place<C> lend(ChildKind<C> kind, Function<String, Set<Integer>> held) {
        for (Place<C> each : all.reversed()) {
            if (each.state == State.IDLE && each.kind.equals(kind) && hasFreeUnits(each, held)) {
                each.state = State.LENT;
                return each;
            }
        }
        return null;
    }

    private boolean hasFreeUnits(Place<C> place, Function<String, Set<Integer>> held) {
        for (var each : place.units.entrySet()) {
            if (!Collections.disjoint(each.getValue(), held.apply(each.getKey()))) {
                return false;
            }
        }
        return true;
    }

    void makeIdle(Place<C> place, long now) {
        place.state = State.IDLE;
        place.idleSinceNanos = now;
        all.remove(place);
        all.add(place);
    }

    /// Adds places until so many of a kind are starting, or makes room for them. One that has become idle since the
    /// last [#lend] counts as starting, or it would be displaced by its equal.
    ///
    /// @return how many are starting, or can be added when others have ended
    int prepare(ChildKind<C> kind, int wanted, Function<String, Set<Integer>> held, Consumer<Place<C>> start) {
        int starting = (int) all.stream()
                .filter(each -> each.kind.equals(kind))
                .filter(each -> each.state == State.STARTING
                        ? each.promise == null
                        : each.state == State.IDLE && hasFreeUnits(each, held))
                .count();
        for (; starting < wanted; starting++) {
            Optional<Place<C>> added = addIfRoom(kind, held);
            if (added.isEmpty()) {
                break;
            }
            start.accept(added.get());
        }
        int later = 0;
        while (starting + later < wanted && new Room(kind, later + 1, held).make()) {
            later++;
        }
        return starting + later;
    }

    long roomBesideEnding(Predicate<ChildKind<C>> kinds, long most) {
        int lent = 0;
        int ending = 0;
        for (Place<C> each : all) {
            lent += each.state == State.LENT && kinds.test(each.kind) ? 1 : 0;
            ending += each.state == State.ENDING && kinds.test(each.kind) ? 1 : 0;
        }
        return ending == 0 ? most : Math.max(0, most - lent - ending);
    }

    Optional<Place<C>> addIfRoom(ChildKind<C> kind, Function<String, Set<Integer>> held) {
        if (!new Room(kind, 1, held).existsBeside(_ -> true)) {
            return Optional.empty();
        }
        Map<String, List<Integer>> units = new HashMap<>();
        for (KeptResource each : kind.keeps()) {
            List<Integer> chosen = freeUnits(each, held, _ -> true)
                    .limit(each.amount())
                    .boxed()
                    .toList();
            nextUnits.put(each.name(), chosen.getLast() + 1);
            units.put(each.name(), chosen.stream().sorted().toList());
        }
        all.add(new Place<>(kind, Map.copyOf(units)));
        return Optional.of(all.getLast());
    }

    private IntStream freeUnits(
            KeptResource resource, Function<String, Set<Integer>> held, Predicate<Place<C>> counts) {
        Set<Integer> taken = keptUnits(resource.name(), counts);
        taken.addAll(held.apply(resource.name()));
        long first = nextUnits.getOrDefault(resource.name(), 0);
        return IntStream.range(0, resource.total())
                .map(each -> (int) ((first + each) % resource.total()))
                .filter(each -> !taken.contains(each));
    }

    Set<Integer> keptUnits(String resource, Predicate<Place<C>> counts) {
        Set<Integer> kept = new HashSet<>();
        all.stream().filter(counts).forEach(each -> kept.addAll(each.units.getOrDefault(resource, List.of())));
        return kept;
    }

    /// The room for some more children of a kind.
    private final class Room {
        private final ChildKind<C> kind;
        private final int children;
        private final Function<String, Set<Integer>> held;

        Room(ChildKind<C> kind, int children, Function<String, Set<Integer>> held) {
            this.kind = kind;
            this.children = children;
            this.held = held;
        }

        boolean existsBeside(Predicate<Place<C>> others) {
            return !lacksMembers(others)
                    && !lacksMemory(others)
                    && kind.keeps().stream().noneMatch(each -> lacksUnits(each, others));
        }

        /// Displaces idle children, the oldest first, if that is enough. Any child frees memory, so that comes last.
        boolean make() {
            Predicate<Place<C>> stays = each -> each.state != State.ENDING;
            if (!existsBeside(stays.and(each -> each.state != State.IDLE))) {
                return false;
            }
            for (KeptResource resource : kind.keeps()) {
                displaceIdle(each -> each.units.containsKey(resource.name())
                        && !held.apply(resource.name()).containsAll(each.units.get(resource.name()))
                        && lacksUnits(resource, stays));
            }
            displaceIdle(each -> isOfFamily(each) && lacksMembers(stays));
            displaceIdle(_ -> lacksMemory(stays));
            return true;
        }

        private void displaceIdle(Predicate<Place<C>> helps) {
            for (Place<C> each : all) {
                if (each.state == State.IDLE && helps.test(each)) {
                    displace.accept(each);
                }
            }
        }

        private boolean isOfFamily(Place<C> place) {
            return place.kind.family().equals(kind.family());
        }

        private boolean lacksMembers(Predicate<Place<C>> others) {
            return all.stream().filter(others).filter(this::isOfFamily).count() + children > kind.childrenMax();
        }

        private boolean lacksMemory(Predicate<Place<C>> others) {
            long taken = all.stream()
                    .filter(others)
                    .mapToLong(each -> each.kind.memoryBytes())
                    .sum();
            return (budgetBytes - taken) / children < kind.memoryBytes();
        }

        private boolean lacksUnits(KeptResource resource, Predicate<Place<C>> others) {
            long needed = (long) children * resource.amount();
            return freeUnits(resource, held, others).limit(needed).count() < needed;
        }
    }
}
