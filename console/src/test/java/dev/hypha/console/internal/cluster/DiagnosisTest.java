package dev.hypha.console.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.ClusterNode;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionLoad;
import dev.hypha.core.NodeActivity;
import dev.hypha.core.NodeLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

    @ParameterizedTest
    @CsvSource(textBlock = """
            shop.Orders.total,     60,  0,  1, Orders.total is slow
            shop.Orders.total,     60,  0, 30,
            shop.Orders.total,      1,  0,  0,
            shop.Orders.total,     60,  0,   , Orders.total may be slow
            shop.Orders.total,      0, 10,  1, Orders.total waits to start
            dev.hypha.graph.lead, 600,  0,   ,
            """)
    void aFunctionIsComparedWithItsOwnPast(String function, int ran, int waited, Integer usual, String title) {
        FunctionActivity activity = new FunctionActivity(
                new FunctionLoad(1, 0, 1),
                Duration.ofSeconds(ran),
                Duration.ofSeconds(waited),
                new FunctionActivity.Ended(
                        Optional.ofNullable(usual).map(Duration::ofSeconds), 0, 0, Optional.empty()));

        assertEquals(
                Stream.ofNullable(title).toList(),
                titles(worker(ClusterNode.State.ACTIVE, 10, 100, Map.of(function, activity))));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ACTIVE, 10, 100,
            LEFT,   10, 100,
            DEAD,   10, 100, a is dead
            FENCED, 10, 100, a is fenced
            ACTIVE, 95, 100, a is short of memory
            ACTIVE, 10,   5, a needs a new certificate
            ACTIVE, 10,  -1, a has an expired certificate
            """)
    void nodesAreNamedWithTheirTrouble(ClusterNode.State state, int heapPercent, int certificateHours, String title) {
        assertEquals(Stream.ofNullable(title).toList(), titles(worker(state, heapPercent, certificateHours, Map.of())));
    }

    private static List<String> titles(WorkerState worker) {
        return Diagnosis.keyed(List.of(worker), NOW).stream()
                .map(it -> it.finding().title())
                .toList();
    }

    private static WorkerState worker(
            ClusterNode.State state, int heapPercent, int certificateHours, Map<String, FunctionActivity> functions) {
        NodeActivity activity = new NodeActivity(
                new NodeLoad.Slots(1, 1, 0, 0),
                new NodeLoad.Machine(0, 2, heapPercent, 100, Duration.ZERO),
                Optional.of(NOW.plus(Duration.ofHours(certificateHours))),
                0,
                functions);
        return new WorkerState(
                new ClusterNode(new NodeId("a"), 1, List.of(), NodeFacts.NONE, state),
                Optional.of(activity),
                Optional.empty(),
                WorkerDetails.NONE);
    }
}
