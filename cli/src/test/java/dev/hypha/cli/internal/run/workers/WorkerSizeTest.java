package dev.hypha.cli.internal.run.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.worker.Assignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkerSizeTest {
    private static final WorkerSize FOUR_GB = new WorkerSize(Optional.empty(), Optional.of(4L << 30));
    private static final String GRANTED = "-Dhypha.run.granted-memory=4294967296";

    @Test
    void theHeapIsAShareOfWhatWasGrantedUnlessSomebodyHasChosenIt() {
        assertEquals(List.of(GRANTED, "-Xmx1048576k"), FOUR_GB.memoryOptions(List.of("-Xss2m"), false));
        assertEquals(
                List.of(GRANTED, "-Xmx2097152k"), FOUR_GB.memoryOptions(List.of("-XX:MaxRAMPercentage=50.0"), false));
        assertEquals(List.of(GRANTED), FOUR_GB.memoryOptions(List.of("-Xmx3g"), false));
        assertEquals(List.of(GRANTED), FOUR_GB.memoryOptions(List.of(), true));
        assertEquals(List.of(), new WorkerSize(Optional.of(2), Optional.empty()).memoryOptions(List.of(), false));
    }

    @Test
    void aTraitOfOneWorkerOverridesThatOfAll() {
        WorkerTraits traits = WorkerTraits.of(
                Map.of("zone", "a", "big:zone", "b"),
                Map.of("big:gpu", "4", "gpu", "1", "hypha.memory", "1KB"),
                List.of("big", "big-2"));

        assertEquals(
                new Assignment.Traits(Map.of("zone", "b"), Map.of("gpu", 4L, "hypha.memory", 1024L)), traits.of("big"));
        assertEquals(
                new Assignment.Traits(Map.of("zone", "a"), Map.of("gpu", 1L, "hypha.memory", 1024L)),
                traits.of("big-2"));
    }
}
