package dev.hypha.core.internal.children;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.hypha.core.internal.children.Places.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlacesTest {
    private static final List<KeptResource> GPU = List.of(new KeptResource("gpu", 1, 2));

    private final List<Place<ChildProcess>> started = new ArrayList<>();
    private final List<Place<ChildProcess>> displaced = new ArrayList<>();
    private final Set<Integer> held = new HashSet<>();
    private final Places<ChildProcess> places = new Places<>(4, place -> {
        place.state = Places.State.ENDING;
        displaced.add(place);
    });

    private record Kind(String family, long memoryBytes, int childrenMax, List<KeptResource> keeps)
            implements ChildKind<ChildProcess> {
        @Override
        public ChildProcess start(Map<String, List<Integer>> units) {
            throw new AssertionError();
        }
    }

    private int prepare(Kind kind, int wanted) {
        return places.prepare(kind, wanted, _ -> held, started::add);
    }

    private void makeAllIdle() {
        started.forEach(each -> places.makeIdle(each, 0));
    }

    @Test
    void askingAgainStartsNoMoreAndOnlyAReadyChildIsLent() {
        Kind kind = new Kind("a", 1, 2, List.of());
        assertEquals(List.of(1, 1, 2), List.of(prepare(kind, 1), prepare(kind, 1), prepare(kind, 3)));
        assertEquals(2, started.size());
        assertNull(places.lend(kind, _ -> held));
        makeAllIdle();
        assertSame(started.getLast(), places.lend(kind, _ -> held));
    }

    @Test
    void idleChildrenMakeRoomOnlyIfThatIsEnough() {
        Kind small = new Kind("a", 1, 4, List.of());
        prepare(small, 3);
        makeAllIdle();
        assertNotNull(places.lend(small, _ -> held));
        assertEquals(0, prepare(new Kind("b", 4, 1, List.of()), 1));
        assertEquals(List.of(), displaced);

        Kind large = new Kind("b", 2, 1, List.of());
        assertEquals(List.of(1, 1), List.of(prepare(large, 1), prepare(large, 1)));
        assertEquals(List.of(started.getFirst()), displaced);
        assertEquals(3, started.size(), "the memory is taken until the process has ended");
        places.all().removeAll(displaced);
        prepare(large, 1);
        assertEquals(large, started.getLast().kind);
    }

    @Test
    void aFamilyAtItsLimitDisplacesItsOwnChild() {
        prepare(new Kind("other", 1, 1, List.of()), 1);
        prepare(new Kind("a", 1, 1, List.of()), 1);
        makeAllIdle();
        assertEquals(1, prepare(new Kind("a", 2, 1, List.of()), 2));
        assertEquals(List.of(started.getLast()), displaced);
    }

    @Test
    void anIdleChildIsNotDisplacedForItsOwnKind() {
        Kind kind = new Kind("a", 1, 1, GPU);
        prepare(kind, 1);
        makeAllIdle();
        assertEquals(1, prepare(kind, 1));
        assertEquals(List.of(), displaced);
    }

    @Test
    void aUnitBelongsToOneChildAndIsNotLentWhileACallHoldsIt() {
        Kind kind = new Kind("a", 1, 4, GPU);
        assertEquals(2, prepare(kind, 3));
        assertEquals(
                List.of(Map.of("gpu", List.of(0)), Map.of("gpu", List.of(1))),
                started.stream().map(each -> each.units).toList());
        makeAllIdle();
        held.add(0);
        assertEquals(1, prepare(new Kind("b", 1, 4, GPU), 2));
        assertEquals(List.of(started.getLast()), displaced);
        assertNull(places.lend(kind, _ -> held));
    }

    @Test
    void theChildAfterAFailedOneGetsAnotherUnit() {
        Kind kind = new Kind("a", 1, 4, GPU);
        prepare(kind, 1);
        places.all().clear();
        prepare(kind, 1);
        assertEquals(Map.of("gpu", List.of(1)), started.getLast().units);
    }
}
