package dev.hypha.core.internal.children;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.children.Places.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PlacesTest {
    private static final long LATER = TimeUnit.SECONDS.toNanos(5);
    private static final Kind SMALL = new Kind(1, 2);
    private static final Kind LARGE = new Kind(3, 2);

    private final List<Place<ChildProcess>> displaced = new ArrayList<>();
    private final Places<ChildProcess> places = new Places<>(3, place -> {
        place.state = Places.State.ENDING;
        displaced.add(place);
    });

    private record Kind(long memoryBytes, int childrenMax) implements ChildKind<ChildProcess> {
        @Override
        public ChildProcess start() {
            throw new AssertionError();
        }
    }

    @Test
    void aKindAtItsMostChildrenWaitsAndHoldsUpNoOther() {
        var first = places.request(SMALL, 0).resultNow();
        var _ = places.request(SMALL, 0);
        var third = places.request(SMALL, 0);
        assertFalse(third.isDone());
        assertTrue(places.request(new Kind(1, 1), 0).isDone());
        places.giveBack(first, 0);
        assertSame(first, third.resultNow());
    }

    @Test
    void aBusyKindKeepsItsChildUntilAnotherHasWaitedTooLong() {
        var place = places.request(SMALL, 0).resultNow();
        var large = places.request(LARGE, 0);
        var second = places.request(SMALL, 0);
        var third = places.request(SMALL, 0);
        places.giveBack(place, 1);
        assertSame(place, second.resultNow());

        places.giveBack(place, LATER);
        assertEquals(List.of(place), displaced);
        assertFalse(large.isDone(), "the memory is taken until the process has ended");
        places.remove(place, LATER);
        assertTrue(large.isDone());
        assertFalse(third.isDone());

        places.withdraw(LARGE, large, LATER);
        assertTrue(third.isDone());
    }
}
