package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.security.internal.rights.Owner;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How a master keeps the owners of jobs.
class OwnersTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Owner ORDERS = Owner.ofUris(List.of("spiffe://shop/client/orders"));
    private static final JobPlan PLAN = PlainJob.of("ranks");
    private static final DriverId DRIVER = new DriverId("ranks-00000001", 1);

    private final Master master = new Master(List.of(), NOW);

    private List<String> report(Owner known) {
        JobNews news = new PlainJob.News(new NodeId("one"), List.of());
        MasterRequest report =
                new MasterRequest.Report(DRIVER, PLAN, 0, news, List.of(), 0, DriverOrder.GO, known.uris());
        return ((MasterAnswer.Noted) master.on(report, NOW)).owner();
    }

    @Test
    void aMasterWithoutRecordsLearnsTheOwnerFromTheDriver() {
        assertEquals(ORDERS.uris(), report(ORDERS));
    }

    @Test
    void aRecordWhoseOwnerAnEarlierReleaseHasDroppedGetsItBack() {
        master.on(new MasterRequest.Submit("00000001", PLAN), NOW);
        assertEquals(ORDERS.uris(), report(ORDERS));
    }

    @Test
    void aLateReportDoesNotUndoATakeOver() {
        Owner operator = Owner.ofUris(List.of("spiffe://shop/client/operator"));
        master.on(new MasterRequest.Submit("00000001", PLAN), ORDERS, NOW);
        master.on(new MasterRequest.TakeOver("ranks"), operator, NOW);
        assertEquals(operator.uris(), report(ORDERS));
    }
}
