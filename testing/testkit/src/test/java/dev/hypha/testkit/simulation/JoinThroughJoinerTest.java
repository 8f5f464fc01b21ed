package dev.hypha.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.membership.Event;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A client joins through a worker that does not know the cluster yet. It must not have to wait for the periodic
/// exchange of states. All times are simulated.
class JoinThroughJoinerTest {
    private int earlyJoins;

    @AfterEach
    void theCaseHasOccurred() {
        assertTrue(earlyJoins > 0);
    }

    @Test
    void throughANewWorker() {
        Seeds.each(getClass(), "throughANewWorker", 200, seed -> {
            int size = size(seed);
            join(SimulatedCluster.settled(size, seed), size, size + 1, seed);
        });
    }

    @Test
    void throughARestartedWorker() {
        Seeds.each(getClass(), "throughARestartedWorker", 200, seed -> {
            int size = size(seed);
            join(SimulatedCluster.settled(size + 1, seed), size, size + 1, seed);
        });
    }

    private static int size(long seed) {
        return List.of(1, 2, 3, 7, 20).get(Math.floorMod(seed, 5));
    }

    private void join(SimulatedCluster cluster, int worker, int client, long seed) {
        cluster.advance(10_000); // until no old news is passed on
        if (worker < cluster.nodes().size()) {
            cluster.node(worker).crash();
        }
        SimulatedNode joiner = cluster.start(worker, List.of(SimulatedCluster.id(0)));
        SimulatedNode early = cluster.start(client, List.of(joiner.id()));
        while (joiner.view().present().size() == 1) {
            cluster.advance(1);
        }
        if (joiner.view().node(early.id()).isEmpty() || joiner.view().present().size() > 2) {
            return; // the worker has met the cluster first, so this is an ordinary join
        }
        earlyJoins++;
        if (seed % 2 == 0) {
            joiner.on(new Event.Reached(early.id())); // the worker may then ask the client first
        }
        assertTrue(cluster.advanceUntil(10_000, () -> joiner.view().present().size() == client + 1));
        assertTrue(
                cluster.advanceUntil(1_000, () -> early.view().present().size() == client + 1),
                () -> "the client knows " + early.view().present().size() + " of " + (client + 1) + " nodes");
        assertTrue(
                cluster.advanceUntil(
                        3_000, () -> cluster.node(0).view().node(early.id()).isPresent()),
                "the cluster does not know the client");
    }
}
