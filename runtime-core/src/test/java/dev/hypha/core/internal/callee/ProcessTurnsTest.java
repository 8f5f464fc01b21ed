package dev.hypha.core.internal.callee;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.Catalogue;
import dev.hypha.spi.ProcessClass;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessTurnsTest {
    private static final ProcessClass OCR = new ProcessClass("Ocr", 1, 1, List.of()) {
        @Override
        public Catalogue catalogue() {
            throw new AssertionError();
        }
    };

    private record Queued(CalleeState state, ProcessClass processClass) implements QueuedCall {}

    @ParameterizedTest
    @CsvSource({"10, 501", "1000, 40", "30000, 3"})
    void aTurnEndsAlthoughCallsOfItsClassKeepComing(long millisEach, int callsOfTurn) {
        ProcessTurns<Queued> turns = new ProcessTurns<>();
        int calls = 0;
        for (Queued running = new Queued(new CalleeState(false), OCR); running != null && calls < 1_000; ) {
            turns.stopsWaiting(running);
            turns.waits(new Queued(new CalleeState(false), OCR));
            calls++;
            running = turns.pass(running, _ -> true, TimeUnit.MILLISECONDS.toNanos(calls * millisEach));
        }
        assertEquals(callsOfTurn, calls);
    }
}
