package dev.hypha.processes.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstCallsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final FirstCalls calls = new FirstCalls("read");

    @Test
    void loopsGetMoreTimeEverLessOftenAndNotAfterAQuickFirstCall() {
        List<Integer> extended = new ArrayList<>();
        for (int call = 1; call <= 25; call++) {
            Duration extra = calls.extra(LIMIT);
            if (extra.isPositive()) {
                extended.add(call);
            }
            calls.timedOut(extra);
        }
        assertEquals(List.of(2, 5, 11, 23), extended);
        calls.ended(Duration.ofSeconds(1), LIMIT);
        assertEquals(Duration.ZERO, calls.extra(LIMIT));
    }

    @Test
    void moreTimeStaysOnceItHasHelpedUntilAFirstCallNeedsNone() {
        calls.timedOut(Duration.ZERO);
        calls.ended(Duration.ofSeconds(40), LIMIT);
        calls.timedOut(calls.extra(LIMIT));
        assertEquals(Duration.ofSeconds(90), calls.extra(LIMIT));
        calls.ended(Duration.ofSeconds(1), LIMIT);
        assertEquals(Duration.ZERO, calls.extra(LIMIT));
    }
}
