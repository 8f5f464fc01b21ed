package dev.hypha.simulation;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.simulation.scenario.Scenario;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Repeats;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Violation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private static final Simulation SIMULATION = new Simulation(Scenario.class);

    private final StringWriter printed = new StringWriter();
    private final Findings findings = new Findings(new PrintWriter(printed), false);

    @Test
    void theFirstSeedsViolateNothing() {
        for (long seed = 1; seed <= Repeats.count(20, 2_000); seed++) {
            findings.add(SIMULATION.run(seed, null));
        }
        findings.printSummary();
        assertTrue(findings.allPassed(), printed::toString);
    }

    @Test
    @Tag("large")
    void aTraceShowsWhatHappensAndChangesNothing() {
        StringBuilder trace = new StringBuilder();
        for (long seed = 1; seed <= 20; seed++) {
            assertEquals(SIMULATION.run(seed, null), SIMULATION.run(seed, trace::append));
        }
        assertHas(
                trace.toString(),
                "call 1 SPAWNING",
                "STARTED attempt 2",
                "SUCCEEDED",
                "FAULT ",
                "PROCEED ",
                "stalls for ");
    }

    @Test
    @Tag("process")
    void aSeedTakesTheSameStepsInAnotherProcessAfterOtherSeeds() throws Exception {
        String[] expected = new String[200];
        for (int seed = expected.length; seed >= 1; seed--) {
            expected[seed - 1] = "seed %d has the fingerprint %016x"
                    .formatted(seed, SIMULATION.run(seed, null).fingerprint());
        }
        try (ChildJvm other = JvmCommand.of(SimulateCalls.class, "--seeds", "200", "--fingerprints")
                .options(
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-Djdk.trackAllThreads=false",
                        "-XX:ActiveProcessorCount=5")
                .start()) {
            assertHas(other.endsWith(0), expected);
        }
    }

    @Test
    void aViolationIsPrintedWithTheCommandThatReplaysIt() {
        findings.add(new SeedResult(17, 1, 0, List.of(new Violation(Invariant.KEYS, "a key ran twice", "call 3"))));

        assertFalse(findings.allPassed());
        assertHas(
                printed.toString(),
                "seed 17 violates KEYS: a key ran twice: call 3",
                "./hypha simulate calls --seed 17 --trace");
    }
}
