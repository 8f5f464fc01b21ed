package dev.hypha.units;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import shop.ShopCalls;

/// The version that an operator has chosen last serves, whatever happens to workers and their disks.
@Tag("trial")
@Tag("large")
@Timeout(1800)
class LastChoiceTest {
    @TempDir
    private Path folder;

    private final List<String> released = new ArrayList<>();

    private enum Trouble {
        NONE,
        FULL_DISK,
        EMPTY_DISK
    }

    @ParameterizedTest
    @CsvSource({"single, 2, 1", "raft, 3, 2"})
    void releasesAndRollbacksHoldWhenAWorkerReturns(String algorithm, int workers, long seed) throws Exception {
        Random random = new Random(seed);
        try (Nodes nodes =
                Nodes.start(workers, folder, "", (name, node) -> node.coordination(registers(algorithm, name)))) {
            choose(nodes, release(nodes));
            for (int round = 0; round < Trial.size(1, 10); round++) {
                List<Trouble> troubles = new ArrayList<>(List.of(Trouble.values()));
                Collections.shuffle(troubles, random);
                for (Trouble trouble : troubles) {
                    awaitCopies(nodes);
                    nodes.cluster().kill("node-2");
                    String chosen = change(nodes, trouble, random);
                    nodes.cluster().restart("node-2");
                    nodes.cluster().awaitConnected();
                    awaitCopies(nodes);
                    for (String worker : nodes.cluster().workers()) {
                        assertEquals(
                                chosen + " from 1",
                                nodes.run(worker, ShopCalls.greet().in("shop")),
                                trouble + " in round " + round);
                    }
                    assertEquals(
                            trouble == Trouble.EMPTY_DISK && workers == 2,
                            nodes.warnings().contains("HYP-UNIT-012"),
                            nodes.warnings());
                }
            }
        }
    }

    private Map<String, String> registers(String algorithm, String node) {
        if (algorithm.equals("single")) {
            return Map.of("algorithm", algorithm, "members", "node-1");
        }
        return node.equals(TestCluster.CLIENT)
                ? Map.of("algorithm", "none")
                : Map.of(
                        "algorithm",
                        algorithm,
                        "members",
                        "node-1,node-2,node-3",
                        "folder",
                        folder.resolve("raft-" + node).toString());
    }

    /// Returns the version that it has activated.
    private String change(Nodes nodes, Trouble trouble, Random random) throws Exception {
        if (trouble == Trouble.EMPTY_DISK) {
            nodes.cluster().kill("node-1");
            Files.move(folder.resolve("node-1"), folder.resolve("lost-" + released.size()));
            nodes.cluster().restart("node-1");
        }
        nodes.cluster().awaitConnected();
        String chosen = release(nodes);
        if (trouble != Trouble.EMPTY_DISK && random.nextBoolean()) {
            choose(nodes, chosen);
            chosen = released.get(random.nextInt(released.size() - 1));
        }
        if (trouble == Trouble.FULL_DISK) {
            Path states = folder.resolve("node-1/states");
            Files.move(states, folder.resolve("states-" + released.size()));
            Files.createFile(states); // fails each write of a state, also for root
            assertHas(choose(nodes, chosen).toString(), "a restart may undo");
            Files.delete(states);
            Await.until(() -> !nodes.warnings().contains("a restart may undo"));
            nodes.restart("node-1");
        } else {
            choose(nodes, chosen);
        }
        return chosen;
    }

    private String release(Nodes nodes) throws Exception {
        String version = "shop:" + (released.size() + 1);
        released.add(version);
        withRegisters(() -> nodes.units()
                .deploy(Deployment.of(version, ShopBuild.of("1")).setting("greeting", version), nodes.key()));
        return version;
    }

    private static UnitChange choose(Nodes nodes, String version) throws Exception {
        return withRegisters(() -> nodes.units().activate(version, nodes.key()));
    }

    /// Repeats a change while Raft elects a leader.
    private static UnitChange withRegisters(Callable<UnitChange> change) throws Exception {
        return Await.value(
                        () -> {
                            try {
                                return Optional.of(change.call());
                            } catch (UnitException e) {
                                assertHas(e.getMessage(), "HYP-UNIT-011");
                                return Optional.<UnitChange>empty();
                            }
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    /// No version is dropped: each worker gets all manifests, and the one jar.
    private void awaitCopies(Nodes nodes) throws Exception {
        for (String worker : nodes.cluster().workers()) {
            Await.until(() -> nodes.files(worker).size() == released.size() + 1);
        }
        Await.until(() -> nodes.units().list().copies().size()
                == released.size() * nodes.cluster().workers().size());
    }
}
