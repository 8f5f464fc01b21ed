package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster comes near one ideal queue, with the same bounds on messages and moves for every size. All times are
/// virtual.
///
/// A short batch on few nodes ends when one long call on a slow node does, by chance, and so does the ideal queue. So
/// its time is the mean of several seeds.
@Tag("large")
class SimulatedBatchesTest {
    @ParameterizedTest(name = "{0} nodes, {1} callers, {2} calls for each processor")
    @CsvSource({"100, 1, 100, 4", "100, 16, 100, 4", "100, 4, 400, 1", "1000, 4, 100, 1"})
    void aBatchTakesAboutAsLongAsWithOneQueue(int nodes, int callers, int callsPerProcessor, int seeds) {
        double time = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            SimulatedBatches.Result result = new SimulatedBatches(seed, nodes, callers, callsPerProcessor).run();
            assertTrue(result.messagesPerCall() <= 7 && result.movesPerCall() <= 0.35, "seed " + seed + ": " + result);
            time += result.time() / seeds;
        }
        assertTrue(time <= 1.1, "it took " + time + " times as long");
    }
}
