package dev.hypha.cli.internal.run.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.internal.Launcher;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitsMetTest {
    private static long minutes(int count) {
        return Duration.ofMinutes(count).toNanos();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            timed,     100, true
            timed,     106, true
            timed,     107, false
            timed,      99, false
            preempted, 100, false
            """)
    void onlyAnAttemptThatHasHadAWholeJobShowsItsLimit(String worker, int began, boolean shows) {
        LimitsMet limits = new LimitsMet();
        limits.add("timed", minutes(100), minutes(160), new MachineEnd("time limit", Optional.of("raise it")));
        limits.add("preempted", minutes(100), minutes(160), new MachineEnd("preempted", Optional.empty()));

        assertEquals(
                shows,
                limits.thatEnded(worker, minutes(began))
                        .filter(Launcher.Limit::hadWholeWorker)
                        .isPresent());
    }
}
