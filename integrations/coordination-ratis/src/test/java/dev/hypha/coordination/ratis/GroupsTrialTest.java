package dev.hypha.coordination.ratis;

import static dev.hypha.coordination.ratis.Processes.awaitMembers;
import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Groups are placed and moved.
@Timeout(600)
@Tag("trial")
@Tag("long")
@Tag("timed")
class GroupsTrialTest {
    @TempDir
    Path folder;

    @Test
    void manyGroupsFitIntoLittleMemory() throws Exception {
        try (Processes nodes = new Processes(
                folder,
                "members=a,b,c",
                "groups=" + Trial.size(8, 64),
                Trial.FULL ? "election-timeout=3s" : "replicas=3")) {
            nodes.start("a");
            Coordination client = Coordination.of(nodes.connect());
            await(client::topology, topology -> topology.problems().toString().contains("node a waits for [b, c]"));
            nodes.start("b", "c");
            awaitMembers(client, "a", "b", "c");
            int writes = Trial.size(200, 30_000);
            Threads.inParallel(
                    writes,
                    16,
                    i -> client.registers("space-" + i % 1000, String.class).put("key", "x".repeat(5000)));
            assertTrue(client.topology().groups().stream()
                    .allMatch(group -> group.replicas().stream().anyMatch(replica -> replica.applied() > 2)));
            Thread.sleep(Trial.size(0, 60_000)); // threads of the load end, and the compiler
            double idle = nodes.cpuPercent();
            nodes.kill("a");
            Trial.within(10, "all groups have leaders", client::locks);
            // Ratis' heartbeats take most of it: see docs/benchmarks.md.
            Trial.limit("percent of a core for three idle nodes", idle, 30);
        }
    }

    @Test
    void membersComeAndGoUnderWrites() throws Exception {
        try (Processes nodes = new Processes(folder, "expect=1", "groups=2", "replace-after=3s")) {
            nodes.start("a");
            Coordination client = Coordination.of(nodes.connect());
            awaitMembers(client, "a");
            nodes.replaceSetting("expect=1", "expect=0");
            AtomicBoolean done = new AtomicBoolean();
            Future<Long> writer = Threads.inBackground(() -> {
                long count = 0;
                for (; !done.get(); count++) {
                    assertEquals(
                            count / 4 + 1,
                            client.registers("space-" + count % 4, Long.class)
                                    .update("n", n -> n.orElse(0L) + 1)
                                    .value());
                    Thread.sleep(20);
                }
                return count;
            });
            nodes.start("b");
            awaitMembers(client, "a", "b");
            nodes.start("c");
            awaitMembers(client, "a", "b", "c");
            await(client::check, ConsistencyReport::consistent);
            nodes.kill("a");
            nodes.start("d");
            awaitMembers(client, "b", "c", "d");
            client.retire(new NodeId("b"));
            client.retire(new NodeId("c"));
            awaitMembers(client, "d");
            nodes.kill("b", "c");
            assertThrows(IllegalArgumentException.class, () -> client.retire(new NodeId("d")));
            done.set(true);
            assertTrue(writer.get() > 8);
            assertTrue(client.check().consistent());
        }
    }
}
