package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResourceUnitsTest {
    @Test
    void aCallKeepsFreeUnitsAndTakesThoseOfChildrenLast() {
        ResourceUnits<String> units = new ResourceUnits<>(Map.of("gpu", 4L));
        units.assign("in a child", Map.of("gpu", List.of(1)));
        assertEquals(List.of(2), units.of("first", "gpu", 1, Set.of(0, 1)));
        assertEquals(List.of(0, 3), units.of("second", "gpu", 2, Set.of(0, 1)));
        units.free("in a child");
        assertEquals(List.of(2), units.of("first", "gpu", 1, Set.of()));
        assertEquals(List.of(1), units.of("third", "gpu", 1, Set.of()));
    }
}
