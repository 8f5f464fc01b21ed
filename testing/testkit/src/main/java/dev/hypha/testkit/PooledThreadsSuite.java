package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.testkit.PooledFunctions.Act;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Calls on pooled threads share the values of a `ThreadLocal`, and nothing else.
abstract class PooledThreadsSuite extends ContractSuite {
    private final Probe probe = Probe.create();

    @Test
    void aThreadIsReusedWithoutTheTracesOfItsLastCall() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(1).cancelGrace(Duration.ofSeconds(30)));
        assertEquals(new Failure.Cancelled(true, false), cancelled(cluster, Act.BLOCKS));
        for (int uses = 2; uses < 10; uses++) {
            assertEquals(uses, result(spawn(cluster, PooledFunctionsCalls.uses(probe.name(), Act.LEAVES_TRACES))));
        }
        assertEquals(0, probe.count("leak"));
    }

    @Test
    void callsThatTakeTurnsShareOneThread() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Call<Integer> alone = PooledFunctionsCalls.uses(probe.name(), Act.LEAVES_TRACES)
                .processors(Runtime.getRuntime().availableProcessors());
        int mostUses = 0;
        for (JoinHandle<Integer> each :
                Stream.generate(() -> spawn(cluster, alone)).limit(100).toList()) {
            mostUses = Math.max(mostUses, result(each));
        }
        assertEquals(100, mostUses);
    }

    @Test
    void anAbandonedCallKeepsItsThread() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(1).cancelGrace(Duration.ofMillis(50)));
        try {
            assertEquals(new Failure.Cancelled(true, true), cancelled(cluster, Act.IGNORES_INTERRUPTS));
            assertEquals(1, result(spawn(cluster, PooledFunctionsCalls.uses(probe.name(), Act.LEAVES_TRACES))));
        } finally {
            probe.mark("release");
        }
    }

    @Test
    void callsThatWaitAllGetAThread() throws InterruptedException {
        ClusterFixture cluster = cluster();
        for (int i = 0; i < 20; i++) {
            var _ = spawn(cluster, PooledFunctionsCalls.uses(probe.name(), Act.BLOCKS));
        }
        probe.await("started", 20);
        probe.open();
        probe.await("ended", 20);
    }

    private Failure cancelled(ClusterFixture cluster, Act act) throws InterruptedException {
        JoinHandle<Integer> call = spawn(cluster, PooledFunctionsCalls.uses(probe.name(), act));
        probe.await("started", 1);
        call.cancel();
        return failure(call);
    }
}
