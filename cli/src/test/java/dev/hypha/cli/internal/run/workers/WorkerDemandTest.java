package dev.hypha.cli.internal.run.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.workers.WorkerDemand.Change;
import dev.hypha.cli.internal.run.workers.WorkerDemand.Load;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerDemandTest {
    private static final Load IDLE = new Load(0, 0, 7);
    private static final Load BUSY = new Load(1, 0, 7);
    private static final Change NONE = new Change(List.of(), 0);

    private final WorkerDemand demand = new WorkerDemand(Duration.ofSeconds(60));

    private Change at(int seconds, Load a, Load b, int withoutWorker, String... kept) {
        return demand.look(
                Map.of("a", a, "b", b),
                withoutWorker,
                List.of(kept),
                Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void aWorkerGoesWhenNoCallHasRunThereForTheTimeout() {
        assertEquals(NONE, at(0, BUSY, IDLE, 0));
        Load afterShortCall = new Load(0, 0, 8);
        assertEquals(NONE, at(60, BUSY, afterShortCall, 0));
        assertEquals(NONE, at(119, BUSY, afterShortCall, 0));
        assertEquals(new Change(List.of("b"), 0), at(120, BUSY, afterShortCall, 0));
    }

    @Test
    void theLastWorkerStaysAndSoDoesOneThatHasSomethingOfItsOwn() {
        assertEquals(NONE, at(0, IDLE, IDLE, 0));
        assertEquals(List.of("b"), at(60, IDLE, IDLE, 0).giveBack());
        assertEquals(List.of("a"), at(61, IDLE, IDLE, 0, "b").giveBack());
    }

    @Test
    void callsThatGoOnWaitingNeedMoreWorkersAndKeepTheIdleOnes() {
        assertEquals(NONE, at(0, new Load(4, 3, 0), IDLE, 2));
        assertEquals(new Change(List.of(), 4), at(60, new Load(3, 2, 1), IDLE, 2));
        assertEquals(0, at(65, BUSY, BUSY, 0).more());
    }
}
