package dev.hypha.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.simulation.scenario.HolderScenario;
import dev.hypha.testkit.internal.Repeats;
import dev.hypha.testkit.internal.Trial;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("trial")
class HolderSimulationTest {
    private static final Simulation SIMULATION = new Simulation(HolderScenario.class);

    @Test
    void noHoldersOverlapAndEachLockIsFreeInTime() {
        StringWriter printed = new StringWriter();
        Findings findings = new Findings(new PrintWriter(printed), true);
        for (long seed = 1; seed <= Trial.size(Repeats.count(5, 100), 2_000); seed++) {
            findings.add(SIMULATION.run(seed, null));
        }
        findings.printSummary();

        assertTrue(findings.allPassed(), printed::toString);
    }

    @Test
    void aSeedReplays() {
        assertEquals(SIMULATION.run(3, null), SIMULATION.run(3, _ -> {}));
    }
}
