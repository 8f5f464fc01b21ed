package dev.hypha.blobs.internal.kept;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectSizesTest {
    record Point(double x, double y, String name) {}

    private static void assertAbout(long expected, Object value) {
        assertEquals(1, ObjectSizes.estimate(value) / (double) expected, 0.35, value.getClass()::toString);
    }

    /// The sizes are those of a 64-bit JVM with compressed pointers.
    @Test
    void estimatesAreWithinAThird() {
        List<Point> points = IntStream.range(0, 100_000)
                .mapToObj(i -> new Point(i, i, "point " + i))
                .toList();

        assertAbout(8_000_000, new double[1_000_000]);
        assertAbout(100_000 * (4 + 32 + 24 + 32), points);
        assertAbout(
                100_000 * (8 + 32 + 32 + 24 + 32), Set.copyOf(points).stream().collect(Collectors.toSet()));
        assertAbout(1000 * (4 + 16 + 800), new double[1000][100]);
    }

    @Test
    void aValueThatContainsItselfEnds() {
        List<Object> loop = new ArrayList<>();
        loop.addAll(Collections.nCopies(100, loop));

        assertTrue(ObjectSizes.estimate(loop) > 0);
    }
}
