package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FunctionProfileTest {
    private static final long WORK = MILLISECONDS.toNanos(30);

    @ParameterizedTest
    @CsvSource({"10, 1, true", "2000, 2, false", "2000, 20, true", "1000000, 20, true"})
    void aFewOfManyCallsThatComputeAfterTheirWaitDoNotSlowTheNextStarts(int begun, int computed, boolean slows) {
        FunctionProfile function = new FunctionProfile("work", false, false);
        IntStream.range(0, begun).forEach(_ -> function.countCall());
        function.foundComputing();
        IntStream.range(0, computed).forEach(_ -> function.ended(WORK, WORK, 0, SECONDS.toNanos(4)));
        assertEquals(slows ? WORK : 0, function.workAfterWait());

        IntStream.range(0, 16).forEach(_ -> function.beginsToWait(0));

        assertEquals(slows, function.computes());
    }
}
