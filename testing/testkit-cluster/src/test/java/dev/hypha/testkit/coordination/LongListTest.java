package dev.hypha.testkit.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.cluster.OnNode;
import java.time.Duration;

class LongListTest {
    @ClusterTest(nodes = 1)
    void aLongListArrivesWhole(@OnNode("node-1") Coordination node, Coordination client) throws Exception {
        for (int key = 0; key < 20; key++) {
            client.registers("prices", String.class).put("k" + key, key + "x".repeat(100_000));
        }

        assertEquals(
                client.registers("prices", String.class).list("").all(),
                node.within(Duration.ofMinutes(1))
                        .registers("prices", String.class)
                        .list("")
                        .all());
    }
}
