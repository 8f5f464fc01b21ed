package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Programs and their descendants end with the call that has started them.
abstract class ProgramsSuite extends ContractSuite {
    private final Probe probe = Probe.create();

    @Test
    void theyEndWhenTheFunctionReturns() throws InterruptedException {
        assertEquals(0, result(spawn(cluster(), ProgramFunctionsCalls.runs(probe.name(), false))));
        awaitTheirEnd();
    }

    @Test
    void aCancelEndsABlockedReadAndItsPartialOutputIsNoResult() throws InterruptedException {
        JoinHandle<Integer> call = reading(cluster(FixtureSpec.of(1).cancelGrace(Duration.ofSeconds(30))));
        call.cancel();
        assertEquals(new Failure.Cancelled(true, false), failure(call));
        awaitTheirEnd();
    }

    private JoinHandle<Integer> reading(ClusterFixture cluster) throws InterruptedException {
        JoinHandle<Integer> call = spawn(cluster, ProgramFunctionsCalls.runs(probe.name(), true));
        probe.await("two processes", () -> probe.marks().size() == 2);
        probe.await("start of the processes", () -> probe.marks().stream().allMatch(ProgramsSuite::runs));
        return call;
    }

    private void awaitTheirEnd() throws InterruptedException {
        probe.await("end of the processes", () -> probe.marks().stream().noneMatch(ProgramsSuite::runs));
    }

    /// A killed process counts as alive until it is reaped, but has no command any more.
    private static boolean runs(String pid) {
        return ProcessHandle.of(Long.parseLong(pid))
                .flatMap(each -> each.info().command())
                .isPresent();
    }
}
