package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Which drivers of an endless job count towards the limit.
class LostDriversTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final NodeId NODE = new NodeId("one");
    private static final JobPlan PLAN = new PlainJob("views", StoreSettings.IN_MEMORY, true);

    private final Master master = new Master(List.of(), NOW);

    private record News(NodeId driver, List<NodeId> workers, boolean hasProgressed) implements JobNews {}

    private JobView job() {
        return ((MasterAnswer.Jobs) master.on(new MasterRequest.Jobs("views"), NOW))
                .jobs()
                .getFirst();
    }

    private void loseDrivers(int count, boolean haveProgressed) {
        for (int i = 0; i < count; i++) {
            DriverId driver = new DriverId(job().id(), job().attempt());
            News news = new News(NODE, List.of(), haveProgressed);
            master.on(new MasterRequest.Report(driver, PLAN, 0, news, List.of(), 0, DriverOrder.GO, List.of()), NOW);
            master.tick(NOW, Set.of(NODE), (_, _) -> true);
        }
    }

    @Test
    void onlyLossesInARowWithoutProgressEndAJob() {
        master.on(new MasterRequest.Submit("00000001", PLAN), NOW);
        loseDrivers(Master.ATTEMPTS_MAX - 1, false);
        loseDrivers(2 * Master.ATTEMPTS_MAX, true);
        loseDrivers(Master.ATTEMPTS_MAX - 1, false);
        assertEquals(JobState.RUNNING, job().state());

        loseDrivers(1, false);
        assertEquals(JobState.FAILED, job().state());
    }
}
