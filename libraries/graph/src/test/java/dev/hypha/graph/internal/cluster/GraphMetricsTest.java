package dev.hypha.graph.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.graph.Command;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobProgress.Phase;
import dev.hypha.graph.internal.engine.DriverEffect;
import dev.hypha.jobs.internal.JobMetrics;
import dev.hypha.spi.ServiceMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GraphMetricsTest {
    private static final DriverEffect STEP = new DriverEffect.Send(0, new Command.Step(1, List.of()));
    private static final DriverEffect SAVE = new DriverEffect.BeginCheckpoint(1, null);

    private final ServiceMetrics node = new ServiceMetrics();
    private long seconds;
    private final GraphMetrics metrics =
            new GraphMetrics(new JobMetrics(node, "ranks"), false, () -> seconds * 1_000_000_000);

    private void at(long time, Phase phase, long superstep, long checkpointed, DriverEffect... effects) {
        seconds = time;
        metrics.decided(
                new JobProgress(phase, superstep, 7, 100, List.of(), checkpointed, Optional.empty(), 0),
                List.of(effects));
    }

    private List<Double> durations(String of) {
        List<Double> values = new ArrayList<>();
        node.listen("hypha.graph." + of + ".duration", values::add);
        return values;
    }

    @Test
    void neitherAPauseNorARestoredStateCountsAsWork() {
        List<Double> supersteps = durations("superstep");
        List<Double> checkpoints = durations("checkpoint");
        List<Double> recoveries = durations("recovery");
        assertEquals(Map.of("ranks", 1L), node.read("hypha.graph.waiting"));

        at(1, Phase.BEGIN, 0, -1);
        at(10, Phase.SUPERSTEP, 0, -1, STEP);
        at(12, Phase.COMMIT, 1, -1, SAVE);
        at(17, Phase.PAUSED, 1, 1);
        at(100, Phase.SUPERSTEP, 1, 1, STEP);
        at(103, Phase.SUPERSTEP, 2, 1, SAVE, STEP);
        at(110, Phase.INIT, 0, 1, new DriverEffect.Halt(), new DriverEffect.Launch(1));
        at(115, Phase.INIT, 0, 1, new DriverEffect.Halt(), new DriverEffect.Launch(2));
        at(120, Phase.BEGIN, 0, 1);
        at(130, Phase.SUPERSTEP, 2, 2, STEP);

        assertEquals(List.of(2.0, 3.0), supersteps);
        assertEquals(List.of(5.0), checkpoints);
        assertEquals(List.of(20.0), recoveries);
        assertEquals(Map.of("ranks", 2L), node.read("hypha.graph.supersteps"));
        assertEquals(Map.of("ranks", 200L), node.read("hypha.graph.messages"));
        assertEquals(Map.of("ranks", 7L), node.read("hypha.graph.active"));
        assertEquals(Map.of("ranks", 0L), node.read("hypha.graph.waiting"));
    }
}
