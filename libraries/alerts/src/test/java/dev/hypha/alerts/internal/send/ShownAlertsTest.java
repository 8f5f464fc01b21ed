package dev.hypha.alerts.internal.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.alerts.Alert;
import dev.hypha.console.spi.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShownAlertsTest {
    private final ShownAlerts shown = new ShownAlerts(new Messages("shop", Optional.empty()));

    private static Alert alert(Alert.State state, Finding.Severity severity) {
        return new Alert(
                "a",
                state,
                severity,
                "heap",
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                at(0),
                Optional.of(at(0)),
                1,
                "",
                Optional.empty());
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    @Test
    void anEndIsRepeatedEachMinuteForFive() {
        Alert ended = alert(Alert.State.ENDED, Finding.Severity.SLOW);
        assertTrue(shown.needsRepeat(ended, at(100)), "after a restart of the console");
        assertFalse(shown.needsRepeat(ended, at(1_000)));
        shown.confirm(ended, at(1_000));
        List<Integer> repeats = new ArrayList<>();
        for (int second = 1_000; second < 2_000; second++) {
            if (shown.needsRepeat(ended, at(second))) {
                assertEquals(
                        List.of(at(1_000)),
                        List.copyOf(shown.ends(ended, at(second)).values()));
                shown.confirm(ended, at(second));
                repeats.add(second);
            }
        }
        assertEquals(List.of(1_060, 1_120, 1_180, 1_240, 1_300), repeats);
    }

    @Test
    void soIsTheEndOfLabelsThatHaveChanged() {
        Alert worse = alert(Alert.State.OPEN, Finding.Severity.FAILING);
        shown.confirm(alert(Alert.State.OPEN, Finding.Severity.SLOW), at(0));
        assertTrue(shown.needsRepeat(worse, at(10)));
        shown.confirm(worse, at(10));
        assertEquals(
                List.of(at(10), at(370)), List.copyOf(shown.ends(worse, at(70)).values()));
        assertEquals(List.of(at(700)), List.copyOf(shown.ends(worse, at(400)).values()));
    }
}
