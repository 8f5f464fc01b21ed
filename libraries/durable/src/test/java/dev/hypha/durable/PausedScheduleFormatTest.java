package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A paused schedule and the waiting runs of its backfill are read as they were first stored.
@Timeout(180)
class PausedScheduleFormatTest extends WithSchedule {
    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(
                arguments[0], "paused-schedule", PausedScheduleFormatTest::new, PausedScheduleFormatTest::write);
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        startWithSchedule();
        advance(ofDays(1));
        awaitSuccess(id(1));
        operator().pauseSchedule("nightly");
        operator().backfillSchedule("nightly", day(-1), day(1));
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("paused-schedule");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("paused-schedule");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void itStaysPausedAndThenItsBackfillRunsOnPostgres(Path fixture) throws Exception {
        itStaysPausedAndThenItsBackfillRuns(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void itStaysPausedAndThenItsBackfillRuns(Path fixture) throws Exception {
        restore(fixture);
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
