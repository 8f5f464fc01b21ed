package dev.hypha.cli.internal.run.report;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Which workers the summary calls slow.
class SlowWorkersTest {
    private final SlowWorkers workers = new SlowWorkers();

    private void ran(String function, String worker, long... millis) {
        for (long each : millis) {
            workers.succeeded(function, worker, TimeUnit.MILLISECONDS.toNanos(each));
        }
    }

    @Test
    void aSlowWorkerIsNamedWithTheRemedy() {
        ran("resize", "a", 1_050, 900, 1_100, 1_050);
        ran("resize", "b", 30_000, 31_000);
        ran("resize", "c", 1_050, 1_200, 800, 1_050);
        assertEquals(2, workers.lines().size());
        assertHas(workers.lines().getFirst(), "b was slow", "resize", "1.0s elsewhere");
        assertHas(workers.lines().getLast(), "scope.speculate()");
    }

    @Test
    void unevenInputsShortCallsAndOtherFunctionsBlameNoWorker() {
        ran("uneven", "a", 100, 100, 100, 9_000, 9_000);
        ran("uneven", "b", 100, 100, 9_000, 9_000, 9_000);
        ran("uneven", "c", 90_000);
        ran("short", "a", 2, 2, 2);
        ran("short", "b", 90, 90, 90);
        ran("long", "d", 60_000, 60_000, 60_000);
        assertEquals(List.of(), workers.lines());
    }
}
