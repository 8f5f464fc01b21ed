package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.testkit.cluster.ClusterSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// All members lose power while clients write. `-Dhypha.test.seed` chooses other faults.
@Timeout(900)
class PowerCutTest {
    private static final long SEED = Long.getLong("hypha.test.seed", 31);

    @TempDir
    Path folder;

    @Test
    void onlyMemberReturnsWithAllAcknowledgedWrites() throws Exception {
        cutPower(List.of("a"), 2, 20);
    }

    @Test
    @Tag("long")
    void onlyMemberReturnsAgainAndAgain() throws Exception {
        cutPower(List.of("a"), 15, 100);
    }

    @Test
    @Tag("long")
    void clusterReturnsWithAllAcknowledgedWrites() throws Exception {
        cutPower(List.of("a", "b", "c"), 8, 150);
    }

    private void cutPower(List<String> members, int cuts, int writes) throws Exception {
        Random random = new Random(SEED);
        Map<String, Versioned<String>> acknowledged = new ConcurrentHashMap<>();
        for (int round = 0; round <= cuts; round++) {
            String when = "after " + round + " power cuts with the seed " + SEED;
            try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
                    JvmCluster cluster = new JvmCluster(folder, new ClusterSetup.None())) {
                members.forEach(name -> cluster.start(name, "expect", "" + members.size(), "snapshot-bytes", "100000"));
                Coordination coordination = Coordination.of(cluster.nodes.get("a"));
                Registers<String> texts = coordination.registers("shop", String.class);
                assertTrue(texts.list("").all().entrySet().containsAll(acknowledged.entrySet()), when);
                await(
                        coordination::check,
                        report -> report.consistent()
                                && report.groups().getFirst().digests().size() == members.size());
                int wanted = acknowledged.size() + writes;
                for (int writer = 0; writer < 3; writer++) {
                    String prefix = round + "/" + writer + "/";
                    var unusedEnd = writers.submit(() -> write(texts, prefix, writes, acknowledged));
                }
                await(() -> acknowledged.size() >= wanted);
            }
            for (String name : members) {
                PowerCut.hit(folder.resolve(name), random);
            }
        }
    }

    /// Usually ends with the exception of a closed runtime.
    private static Void write(
            Registers<String> texts, String prefix, int count, Map<String, Versioned<String>> acknowledged)
            throws InterruptedException {
        for (int i = 0; i < count; i++) {
            acknowledged.put(prefix + i, texts.put(prefix + i, "x".repeat(i * 37 % 2000)));
        }
        return null;
    }
}
