package dev.hypha.stream.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.console.spi.Finding;
import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.StreamStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ObservedStreamTest {
    private static StreamStatus status(State state, int attempt, long rounds) {
        StreamProgress progress = new StreamProgress(
                StreamProgress.Phase.RUNNING,
                1,
                rounds,
                Optional.empty(),
                0,
                Optional.empty(),
                0,
                List.of(),
                List.of());
        return new StreamStatus(
                "v-1",
                "v",
                state,
                Delivery.AT_LEAST_ONCE,
                at(0),
                attempt,
                Optional.empty(),
                List.of(),
                progress,
                Optional.empty());
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }

    /// The finding at a second about a stream that was seen at seconds 0 and 20.
    private static String finding(State before, StreamStatus after, long second) {
        return ObservedStream.first(status(before, 1, 5), at(0))
                .then(after, at(20))
                .finding(at(second))
                .map(Finding::title)
                .orElse("");
    }

    @Test
    void aStreamWithoutNewRoundsDoesNotMove() {
        assertEquals("The job v does not move", finding(State.RUNNING, status(State.RUNNING, 1, 5), 31));
        assertEquals("", finding(State.RUNNING, status(State.RUNNING, 1, 6), 31));
    }

    @Test
    void aNewDriverIsUnusualUnlessTheStreamWasResumed() {
        assertEquals("The job v has replaced its workers", finding(State.RUNNING, status(State.RUNNING, 2, 6), 31));
        assertEquals("", finding(State.PAUSED, status(State.RUNNING, 2, 5), 31));
    }

    @Test
    void aNewConsoleDoesNotReportAnOldFailure() {
        StreamStatus failed = status(State.FAILED, 1, 5);
        List<String> log = List.of(at(0) + " submitted", at(20) + " failed");
        Instant now = at(86_420);

        assertEquals(
                Optional.empty(), ObservedStream.foundFailed(failed, log, now).finding(now));
        assertTrue(
                ObservedStream.foundFailed(failed, log, now).finding(at(86_419)).isPresent());
        assertTrue(ObservedStream.foundFailed(failed, List.of("no time"), now)
                .finding(now)
                .isPresent());
    }

    @Test
    void aFailureIsReportedForADay() {
        assertEquals("The job v has failed", finding(State.RUNNING, status(State.FAILED, 1, 5), 86_419));
        assertEquals("", finding(State.RUNNING, status(State.FAILED, 1, 5), 86_420));
    }
}
