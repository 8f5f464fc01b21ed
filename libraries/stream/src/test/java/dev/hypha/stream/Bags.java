package dev.hypha.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares results in any order, with their repetitions.
public final class Bags {
    private Bags() {}

    public static void assertSameBag(Collection<?> expected, Collection<?> actual, String context) {
        Map<Object, Integer> surplus = new HashMap<>();
        actual.forEach(each -> surplus.merge(each, 1, Integer::sum));
        expected.forEach(each -> surplus.merge(each, -1, Integer::sum));
        assertEquals(
                List.of(),
                surplus.entrySet().stream()
                        .filter(each -> each.getValue() != 0)
                        .limit(5)
                        .toList(),
                context + ": too many or too few, with " + actual.size() + " of " + expected.size());
    }
}
