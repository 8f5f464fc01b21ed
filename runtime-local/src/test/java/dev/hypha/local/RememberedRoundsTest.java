package dev.hypha.local;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.annotations.DistributedFunction;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whether a later scope of a runtime gets the results of an earlier one's equal calls.
@Isolated("sets a property")
class RememberedRoundsTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Queue<Integer> REQUESTS = new ConcurrentLinkedQueue<>();
    private static final Queue<Integer> REFUSED = new ConcurrentLinkedQueue<>();

    private LocalRuntime runtime = LocalRuntime.start();

    @TempDir
    Path folder;

    private static void request(int input) {
        REQUESTS.add(input);
        if (REFUSED.remove(input)) {
            throw new IllegalStateException("busy");
        }
    }

    @DistributedFunction(idempotent = true)
    static String timed(int input) {
        request(input);
        return System.nanoTime() + " " + UUID.randomUUID();
    }

    @DistributedFunction(idempotent = true)
    static String sampled(int input) {
        request(input);
        return Double.toString(Math.random());
    }

    @AfterEach
    void close() {
        runtime.close();
        System.clearProperty("hypha.remember.rounds");
    }

    /// Returns the inputs whose calls have run.
    private List<Integer> round(Function<Integer, Call<String>> function, List<Integer> inputs, Integer... refused) {
        REQUESTS.clear();
        REFUSED.addAll(List.of(refused));
        try (JoinScope<String> scope = runtime.<String>scope().remember(folder)) {
            scope.each(inputs, function).forEach(_ -> {});
        }
        return REQUESTS.stream().sorted().toList();
    }

    @Test
    void aRetryGetsTheSuccessesOfCodeThatReadsTheClockAndTheNextRoundDoesNot() {
        Function<Integer, Call<String>> timed = RememberedRoundsTestCalls::timed;
        assertEquals(ALL, round(timed, ALL, 1, 2));
        assertEquals(List.of(1, 2), round(timed, ALL, 2));
        assertEquals(List.of(2), round(timed, ALL));
        assertEquals(ALL, round(timed, ALL));

        runtime.close();
        runtime = LocalRuntime.start();
        assertEquals(List.of(), round(timed, ALL));
        assertEquals(List.of(), round(timed, ALL));
        assertEquals(ALL, round(timed, ALL));
    }

    @Test
    void aRetryOfOnlyTheFailedInputsEndsItsRoundToo() {
        assertEquals(ALL, round(RememberedRoundsTestCalls::timed, ALL, 2));
        assertEquals(List.of(2), round(RememberedRoundsTestCalls::timed, List.of(2)));
        assertEquals(ALL, round(RememberedRoundsTestCalls::timed, ALL));
    }

    /// A round has a scope for each tenant, and is repeated until nothing fails.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRetryOfSeveralScopesRunsOnlyWhatHasFailed(int unlucky) {
        List<List<Integer>> tenants = List.of(List.of(0, 1), List.of(10, 11), List.of(20, 21));
        int refused = unlucky * 10;
        for (int sample = 0; sample < 2; sample++) {
            for (int attempt = 0; attempt < 3; attempt++) {
                for (List<Integer> inputs : tenants) {
                    assertEquals(
                            attempt == 0 ? inputs : inputs.contains(refused) ? List.of(refused) : List.of(),
                            round(RememberedRoundsTestCalls::timed, inputs, attempt < 2 ? refused : -1));
                    REFUSED.clear();
                }
            }
        }
    }

    @Test
    void aScopeThatIsRetriedAtOnceLeavesTheOthersTheirNewResults() {
        List<Integer> others = List.of(4, 5);
        for (int sample = 0; sample < 3; sample++) {
            assertEquals(ALL, round(RememberedRoundsTestCalls::timed, ALL, 2));
            assertEquals(List.of(2), round(RememberedRoundsTestCalls::timed, ALL));
            assertEquals(others, round(RememberedRoundsTestCalls::timed, others));
        }
    }

    @Test
    void aFailedSampleDoesNotMakeTheNextRoundRepeatTheOthers() {
        assertEquals(ALL, round(RememberedRoundsTestCalls::sampled, ALL, 2));
        assertEquals(ALL, round(RememberedRoundsTestCalls::sampled, ALL));
    }

    @Test
    void aPropertyDecidesInsteadOfTheCode() {
        System.setProperty("hypha.remember.rounds", "reuse");
        assertEquals(ALL, round(RememberedRoundsTestCalls::sampled, ALL, 2));
        assertEquals(List.of(2), round(RememberedRoundsTestCalls::sampled, ALL));

        System.setProperty("hypha.remember.rounds", "anew");
        assertEquals(ALL, round(RememberedRoundsTestCalls::timed, ALL, 2));
        assertEquals(ALL, round(RememberedRoundsTestCalls::timed, ALL));

        System.setProperty("hypha.remember.rounds", "yes");
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> round(RememberedRoundsTestCalls::timed, ALL)),
                "hypha.remember.rounds must be reuse or anew, was 'yes'");
    }
}
