package dev.hypha.core.internal.caller;

import static dev.hypha.core.internal.caller.CallerState.ANY_ATTEMPT;
import static dev.hypha.core.internal.caller.CallerState.REFUSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.caller.CallerState.Event;
import dev.hypha.core.internal.caller.CallerState.Phase;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// All pairs of state and event.
class CallerStateTest {
    /// The events that lead a new call into each phase, in the order of the phases.
    private static final List<String> WAYS =
            List.of("", "SEND", "SEND WRITE", "PLACE_HERE", "PLACE_HERE TAKE_BACK", "PLACE_HERE START", "SEND NOT_RUN");

    /// The columns are the phases before the event. `-` is a refusal; `!` marks *ended*, and `c` *cancelled*.
    private static final String TRANSITIONS = """
            SEND          UNWRITTEN -      -       -          -           -        -
            PLACE_HERE    QUEUED    -      -       -          -           -        -
            WRITE         -         SENT   -       -          -           -        -
            QUEUE         -         -      QUEUED  -          -           -        -
            QUEUE_AGAIN   -         -      QUEUED  -          -           QUEUED   -
            TAKE_BACK     -         -      -       TAKEN_BACK -           -        -
            START         -         -      STARTED STARTED    -           STARTED  -
            NOT_RUN       -         OVER   OVER    OVER       OVER        OVER     -
            RUN           -         -      OVER    OVER       OVER        OVER     -
            PLACE_AGAIN   -         -      -       -          -           -        PLACING
            CANCEL        OVER!c    OVER!c SENTc   QUEUEDc    TAKEN_BACKc STARTEDc OVERc
            EXPIRE        OVER!     OVER!  SENT!   QUEUED!    TAKEN_BACK! STARTED! OVER!
            CLOSE_NODE    OVER!     -      -       -          -           -        -
            END           OVER!     OVER!  OVER!   OVER!      OVER!       OVER!    OVER!
            NESTED_REMAIN -         -      SENT    QUEUED     TAKEN_BACK  STARTED  -
            NESTED_END    -         -      -       -          -           -        -
            """;

    private static long after(String events) {
        long state = CallerState.NEW;
        for (String each : events.strip().replace(' ', '\n').lines().toList()) {
            state = CallerState.next(state, ANY_ATTEMPT, Event.valueOf(each));
        }
        return state;
    }

    private static String text(long state) {
        return state == REFUSED
                ? "-"
                : CallerState.phase(state)
                        + (CallerState.hasEnded(state) ? "!" : "")
                        + (CallerState.isCancelled(state) ? "c" : "");
    }

    @Test
    void eachEventInEachPhase() {
        assertEquals(
                List.of(Phase.values()),
                WAYS.stream().map(way -> CallerState.phase(after(way))).toList());
        assertEquals(
                TRANSITIONS.replaceAll(" +", " "),
                Stream.of(Event.values())
                        .map(event -> WAYS.stream()
                                .map(way -> text(after(way + " " + event)))
                                .collect(Collectors.joining(" ", event + " ", "\n")))
                        .collect(Collectors.joining()));
    }

    @Test
    void allReachableStatesKeepTheLaws() {
        Set<Long> reached = new HashSet<>(Set.of(CallerState.NEW));
        for (int events = 0; events < 16; events++) {
            for (long before : List.copyOf(reached)) {
                for (Event event : Event.values()) {
                    assertEquals(REFUSED, CallerState.next(before, CallerState.attempt(before) + 1, event));
                    long after = CallerState.next(before, CallerState.attempt(before), event);
                    if (after != REFUSED) {
                        checkLaws(before, event, after);
                        reached.add(after);
                    }
                }
            }
        }
    }

    private static void checkLaws(long before, Event event, long after) {
        Supplier<String> step = () -> text(before) + " " + event + " " + text(after);
        assertFalse(CallerState.isSettled(before), step);
        assertTrue(!CallerState.hasEnded(before) || CallerState.hasEnded(after), step);
        assertTrue(!CallerState.isCancelled(before) || CallerState.isCancelled(after), step);
        if (CallerState.hasEnded(before) || CallerState.isCancelled(before)) {
            assertTrue(CallerState.mayRun(before) || !CallerState.mayRun(after), step);
            assertEquals(CallerState.attempt(before), CallerState.attempt(after), step);
        }
        // Only the callee's report takes back that the current attempt may run, and nothing that an earlier one has.
        boolean isReport = EnumSet.of(Event.QUEUE, Event.QUEUE_AGAIN, Event.NOT_RUN, Event.END)
                .contains(event);
        if (event == Event.RUN || (CallerState.mayHaveRun(before) && !(isReport && CallerState.mayRun(before)))) {
            assertTrue(CallerState.mayHaveRun(after), step);
        }
    }

    @Test
    void aCallIsSettledWhenItsFunctionAndAllNestedCallsHaveStopped() {
        String timedOut = "SEND WRITE NESTED_REMAIN RUN PLACE_AGAIN SEND WRITE EXPIRE";
        assertFalse(CallerState.isSettled(after(timedOut + " RUN")));
        assertFalse(CallerState.isSettled(after(timedOut + " NESTED_END")));
        assertTrue(CallerState.isSettled(after(timedOut + " NESTED_END RUN")));
    }
}
