package dev.hypha.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Orders reach a plan also where a node lacks the functions of rollouts, as the workers of earlier releases do.
@Timeout(120)
class PlanRequestsTest {
    @ParameterizedTest
    @ValueSource(strings = {"node-1", TestCluster.CLIENT})
    void anOrderNeedsNoFunctions(String lacking) throws InterruptedException {
        try (TestCluster cluster = TestCluster.start(1, ClusterTransport.TCP, 1, (name, node) -> {
                    if (name.equals(lacking)) {
                        node.functions(new BuiltInStepsTestCatalogue());
                    }
                });
                RolloutDriver _ = RolloutDriver.builder(cluster.runtime("node-1"))
                        .checkpoints(new MemoryCheckpointStore())
                        .extension(registry -> registry.step("nothing", _ -> _ -> {}))
                        .start()) {
            Rollout rollout = Rollouts.of(cluster.runtime("node-1")).submit(new Plan("""
                    name: gated
                    tenants: [acme]
                    waves: [{wave: 1, approval: true}]
                    stages: [{name: one, health: none, steps: [nothing]}]
                    """));
            assertEquals(
                    List.of("acme"), Rollouts.of(cluster.client()).find("gated").approve());
            assertEquals(RolloutState.COMPLETED, rollout.await().plan().state());
        }
    }
}
