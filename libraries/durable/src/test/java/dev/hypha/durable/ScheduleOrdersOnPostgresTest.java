package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.store.DurableStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The orders for schedules once more, on PostgreSQL.
@Tag("process")
class ScheduleOrdersOnPostgresTest extends ScheduleOrdersTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }

    @Test
    void aBackfillWhoseReplyWasLostIsRepeated() throws Exception {
        try (ReplyDropper dropper = new ReplyDropper(database);
                DurableStore store = dropper.database().open()) {
            dropper.dropRepliesTo("COMMIT\0", 1);
            assertRefused("HYP-DUR-002", () -> store.schedules().backfills().submit("nightly", day(-1), day(0)));
        }
        assertEquals(
                ids(-1, 0),
                operator().backfillSchedule("nightly", day(-1), day(0)).known());
        awaitSuccess(id(0));
        assertEquals(days(-1, 0), runs);
    }
}
