package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A release that knows no orders for schedules obeys them.
@Tag("process")
@Timeout(300)
class MixedSchedulesTest extends WithSchedule {
    /// Defines `nightly` with other words for its times, and removes `old`.
    static final class Released {
        private Released() {}

        public static void main(String[] keys) throws InterruptedException {
            ReleasedJvm.work(keys, new Scripts(), durable -> {
                durable.schedule("nightly", Cron.of("0 0 * * *", ZoneOffset.UTC), repeatable("report"));
                durable.schedule("witness", Cron.of("0 0 * * *", ZoneOffset.UTC), repeatable("witness"));
                durable.unschedule("old");
                if (durable.operator().counts().calls().get(CallState.QUEUED) != 2) {
                    throw new AssertionError("only the runs of the backfills count");
                }
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itFiresNoPausedScheduleAndRunsWhatIsOrdered(boolean onPostgres) throws Exception {
        database = onPostgres ? TestDatabase.postgres() : database;
        setClock(BEGIN);
        start(0, _ -> {});
        for (String name : List.of("nightly", "old")) {
            durable.schedule(name, MIDNIGHT, repeatable("report"));
            operator().pauseSchedule(name);
            operator().backfillSchedule(name, day(0), day(0));
        }
        try (ChildJvm released = ReleasedJvm.start("21c5e9d", Released.class, database)) {
            for (int day = 1; day <= 2; day++) { // so a whole turn of its upkeep has seen 'nightly' due
                advance(ofDays(1));
                awaitSuccess("hypha:schedule/witness/" + day(day));
            }
            assertEquals(Set.of("nightly"), operator().pausedSchedules().keySet());
            assertEquals(3, database.count("$calls WHERE id NOT LIKE '%nightly%'"));
            assertEquals(1, database.count("$calls WHERE id LIKE '%nightly%'"));
            assertEquals(CallState.QUEUED, describe(id(0)).status().state());
            assertEquals("report done", join(operator().triggerSchedule("nightly")));

            operator().resumeSchedule("nightly");
            assertEquals(1, fire());
            awaitState("hypha:schedule/old/" + day(0), CallState.CANCELLED);
            assertEquals("report done", join(id(0)));
            advance(ofDays(1));
            awaitSuccess(id(3));
            assertEquals(3, database.count("$calls WHERE id LIKE '%nightly%'"));
            released.terminateAndWait();
        }
    }
}
