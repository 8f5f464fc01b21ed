package dev.hypha.core.internal.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairRingTest {
    private final FairRing<String> ring = new FairRing<>(4);

    private void add(String function, int times) {
        IntStream.rangeClosed(1, times).forEach(number -> ring.add(function, function + number));
    }

    private List<String> entries() {
        List<String> entries = new ArrayList<>();
        ring.copyTo(entries);
        return entries.stream().sorted().toList();
    }

    @Test
    void aFrequentFunctionDisplacesOnlyItself() {
        add("report", 1);
        add("part", 9);

        assertEquals(List.of("part7", "part8", "part9", "report1"), entries());
    }

    @Test
    void aLaterFunctionGetsItsShare() {
        add("part", 9);
        add("report", 5);

        assertEquals(List.of("part8", "part9", "report4", "report5"), entries());
    }

    @Test
    void moreFunctionsThanPlacesStayWithinTheBound() {
        IntStream.range(0, 40).forEach(function -> add("f" + function, 2));

        assertEquals(4, entries().size());
    }
}
