package dev.hypha.testkit.internal.mix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckerTest {
    /// An event is `KIND[:attempt[:detail]]`. The last column is a trouble that excuses the violation, if one does.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SLEEPING            | STARTED ENDED                                 | ONE_OUTCOME  |
            CANCELS             | STARTED ENDED SUCCEEDED FAILED:0:Cancelled    | ONE_OUTCOME  |
            SLEEPING            | STARTED SUCCEEDED                             | VALUES       |
            SLEEPING            | STARTED STARTED ENDED SUCCEEDED               | AT_MOST_ONCE |
            SLEEPING            | STARTED:2 ENDED:2 SUCCEEDED                   | AT_MOST_ONCE |
            DETACHED RETRIES    | STARTED STARTED                               | AT_MOST_ONCE | BROKEN_CONNECTION
            DEADLINES           | FAILED_UNRUN:0:TimedOut STARTED               | MAY_HAVE_RUN |
            SLEEPING            | FAILED:0:Lost                                 | NO_LOSS      | BROKEN_CONNECTION
            RETRIES             | FAILED:0:Lost                                 | NO_LOSS      | CUT_OFF
            SLEEPING            | FAILED_UNRUN:0:Unplaceable                    | NO_LOSS      | NO_WORKER
            SLEEPING            | FAILED_UNRUN:0:TimedOut                       | NO_LOSS      |
            KEYS RETRIES        | STARTED STARTED:2 ENDED SUCCEEDED             | KEYS         | CHANGED_WORKERS
            DETACHED DEADLINES  | SPAWNING                                      | DETACHED     |
            SCOPES              | STARTED SCOPE_CLOSED ENDED SUCCEEDED          | SCOPES       | BROKEN_CONNECTION
            DEADLINES           | STARTED STOPPED:1:CANCELLED FAILED:0:TimedOut | STOPPING     | CUT_OFF
            RETRIES CHECKPOINTS | THROWS ENDED STARTED:2 ENDED:2 SUCCEEDED      | CHECKPOINTS  | BROKEN_CONNECTION
            RESOURCES RETRIES   | STARTED STARTED:2 ENDED ENDED:2 SUCCEEDED     | ADMISSION    |
            """)
    void eachRuleFindsItsViolation(String features, String events, Invariant violated, @Nullable Trouble excuse) {
        assertEquals(List.of(violated), check(features, events, Set.of()));
        assertEquals(
                excuse == null ? List.of(violated) : List.of(),
                check(features, events, excuse == null ? EnumSet.allOf(Trouble.class) : Set.of(excuse)));
    }

    @Test
    void aBrokenConnectionDoesNotExcuseTheLossOfACallWithAttemptsLeft() {
        assertEquals(List.of(Invariant.NO_LOSS), check("RETRIES", "FAILED:0:Lost", Set.of(Trouble.BROKEN_CONNECTION)));
    }

    @Test
    void anAvoidedNodeExcusesAFurtherAttemptOnlyAfterAnException() {
        String features = "RETRIES FEW_ATTEMPTS";
        String third = "STARTED:3 ENDED:3 SUCCEEDED";
        Set<Trouble> avoided = Set.of(Trouble.AVOIDED_NODE);
        assertEquals(List.of(Invariant.AT_MOST_ONCE), check(features, "THROWS ENDED " + third, Set.of()));
        assertEquals(List.of(), check(features, "THROWS ENDED " + third, avoided));
        assertEquals(List.of(Invariant.AT_MOST_ONCE), check(features, third, avoided));
    }

    @Test
    void aClosedCallerExcusesOnlyAFunctionThatHasOutlivedItsOutcome() {
        String timedOut = "STARTED FAILED:0:TimedOut SCOPE_CLOSED ENDED";
        Set<Trouble> closed = Set.of(Trouble.CLOSED_CALLER);
        assertEquals(List.of(Invariant.SCOPES), check("SCOPES DEADLINES", timedOut, Set.of()));
        assertEquals(List.of(), check("SCOPES DEADLINES", timedOut, closed));
        assertEquals(List.of(Invariant.SCOPES), check("SCOPES", "STARTED SCOPE_CLOSED ENDED SUCCEEDED", closed));
    }

    @Test
    void aRunIsNotComparedWithTheEarlierScopeOfItsKey() {
        String first = "SPAWNING SCOPE_CLOSED FAILED_UNRUN:0:Cancelled SPAWNING SPAWNED STARTED ";
        assertFalse(check("SCOPES KEYS", first + "ENDED SUCCEEDED", Set.of()).contains(Invariant.SCOPES));
        assertTrue(check("SCOPES KEYS", first + "SCOPE_CLOSED ENDED SUCCEEDED", Set.of())
                .contains(Invariant.SCOPES));
    }

    private static List<Invariant> check(String features, String events, Set<Trouble> troubles) {
        Set<Feature> wanted =
                Stream.of(features.split(" ")).map(Feature::valueOf).collect(Collectors.toSet());
        Plan plan = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new Mix(seed, wanted, wanted).plan("1"))
                .filter(each -> each.features().equals(wanted) && !each.throwsIn(1))
                .findFirst()
                .orElseThrow();
        List<CallEvent> history = new ArrayList<>();
        for (String each : ("SPAWNED " + events).split(" ", -1)) {
            String[] parts = each.split(":", -1);
            history.add(new CallEvent(
                    history.size(),
                    "a",
                    "1",
                    CallEvent.Kind.valueOf(parts[0]),
                    "task",
                    parts.length > 1 ? Integer.parseInt(parts[1]) : 1,
                    parts.length > 2 ? parts[2] : ""));
        }
        return Checker.check(CallHistory.of(plan.mix(), history), _ -> new Circumstances(troubles, Set.of(), List.of()))
                .stream()
                .map(Violation::invariant)
                .toList();
    }
}
