package dev.hypha.bench.endurance;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static boolean grows(IntToDoubleFunction samples) {
        Growth growth = new Growth("MB", 2);
        IntStream.range(0, 120).mapToDouble(samples).forEach(growth::add);
        return growth.keepsGrowing();
    }

    @Test
    void aSlowLeakShowsBeneathALogThatIsCutAgainAndAgain() {
        assertTrue(grows(at -> 100 + 0.1 * at + 5 * (at % 10)));
        assertFalse(grows(at -> 100 + 5 * (at % 10)));
    }

    @Test
    void warmingUpAndASingleStepAreNoGrowth() {
        assertFalse(grows(at -> Math.min(at, 40)));
        assertFalse(grows(at -> at < 80 ? 100 : 150));
    }
}
