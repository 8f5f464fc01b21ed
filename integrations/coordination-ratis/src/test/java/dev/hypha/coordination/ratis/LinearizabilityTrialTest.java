package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.Trial.size;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Reads;
import dev.hypha.testkit.coordination.RegisterLoad;
import dev.hypha.testkit.internal.Trial;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clients use registers while processes are paused and killed. The short form pauses one leader and kills the next.
@Tag("process")
@Tag("trial")
@Tag("timed")
class LinearizabilityTrialTest extends ThreeProcesses {
    @Test
    void linearizableByReadIndexAndByLease() throws Exception {
        Random random = new Random(Trial.SEED);
        List<ClusterRuntime> clients =
                Stream.generate(nodes::connect).limit(size(3, 8)).toList();
        List<RegisterLoad> loads = Stream.of(Reads.values())
                .map(reads -> new RegisterLoad(
                        clients.stream()
                                .map(each -> Coordination.of(each).registers(reads.name(), Long.class))
                                .toList(),
                        reads,
                        Trial.SEED))
                .toList();
        await(() -> loads.stream().allMatch(load -> load.operations() > 20));
        long end = System.nanoTime() + Duration.ofMinutes(size(0, 5)).toNanos();
        int changes = 0;
        while (changes < size(2, 20) || System.nanoTime() - end < 0) {
            String leader = leader();
            String victim =
                    !Trial.FULL || random.nextInt(4) > 0 ? leader : followers().get(random.nextInt(2));
            boolean kills = Trial.FULL ? random.nextInt(3) == 0 : changes == 1;
            if (kills) {
                nodes.kill(victim);
            } else {
                nodes.pause(victim);
            }
            write();
            Thread.sleep(random.nextInt(size(100, 1500)));
            if (kills) {
                nodes.start(victim);
            } else {
                nodes.resume(victim);
            }
            changes += victim.equals(leader) ? 1 : 0;
            long before = loads.getFirst().operations();
            await(() -> loads.getFirst().operations() > before + size(100, 500));
        }
        for (RegisterLoad load : loads) {
            assertEquals(List.of(), load.stopAndCheck(), "seed " + Trial.SEED);
            System.out.println("trial: " + load.operations() + " operations through " + changes
                    + " changes of leader are linearizable");
        }
        clients.forEach(ClusterRuntime::close);
    }
}
