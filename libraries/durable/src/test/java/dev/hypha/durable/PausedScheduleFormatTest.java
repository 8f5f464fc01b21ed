package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A paused schedule and the waiting runs of its backfill are read as they were first stored.
@Timeout(180)
class PausedScheduleFormatTest extends WithSchedule {
    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        new PausedScheduleFormatTest().write(Path.of(arguments[0], "paused-schedule-1.sql"));
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        startWithSchedule();
        advance(ofDays(1));
        awaitSuccess(id(1));
        operator().pauseSchedule("nightly");
        operator().backfillSchedule("nightly", day(-1), day(1));
        killAndDump(file);
    }

    @Test
    void itStaysPausedAndThenItsBackfillRuns() throws Exception {
        restore(Path.of("src/test/resources/schema-1/paused-schedule-1.sql"));
        setClock(BEGIN.plus(ofDays(3)));
        assertEquals(0, fire());
        defineReport();
        start();
        assertEquals(day(1), operator().pausedSchedules().get("nightly").truncatedTo(ChronoUnit.DAYS));
        assertEquals(Optional.of(id(1)), operator().schedules().getFirst().lastId());

        operator().resumeSchedule("nightly");
        awaitSuccess(id(0));
        assertEquals(days(-1, 0), runs);
    }
}
