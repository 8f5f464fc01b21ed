package dev.hypha.rollout.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.rollout.RolloutState;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("large")
class RolloutSimulationTest {

    @Test
    void tenThousandPlansEndWithoutDeadlockAndEveryStateMeetsEveryOrder() {
        Set<String> tried = new HashSet<>();
        long first = Long.getLong("hypha.test.seed", 0);
        for (long seed = first; seed < first + 10_000 / RolloutSimulation.PLANS; seed++) {
            try {
                new RolloutSimulation(seed, tried).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
        assertEquals(RolloutState.values().length * TaskInput.Verb.values().length, tried.size());
    }
}
