package dev.hypha.core.internal.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OutputBufferTest {
    private final AtomicLong nanos = new AtomicLong();
    private final OutputBuffer buffer = new OutputBuffer(nanos::get);
    private final PrintStream out = new PrintStream(buffer.newStream(UTF_8), false, UTF_8);

    @Test
    void afterABurstLinesPassAtTheRateAndTheRestIsCounted() {
        out.print("a\n".repeat(5_000));
        assertEquals(new OutputBuffer.Printed(Collections.nCopies(2_000, "a"), 3_000), buffer.take());
        nanos.addAndGet(1_000_000_000);
        out.print("b\n".repeat(5_000));
        assertEquals(new OutputBuffer.Printed(Collections.nCopies(200, "b"), 4_800), buffer.take());
    }

    @Test
    void aBufferThatNobodyEmptiesDoesNotGrow() {
        for (int line = 0; line < 3_000; line++) {
            nanos.addAndGet(1_000_000_000);
            out.println(line);
        }
        assertEquals(1_000, buffer.take().dropped());
    }

    @Test
    void aLongLineIsCutAndAnUnfinishedOneComesAtTheEnd() {
        out.print("x".repeat(100_000) + "\nGrüße\r\nrest");
        out.close();
        assertEquals(
                List.of("x".repeat(4_000) + " ...", "Grüße", "rest"),
                buffer.take().lines());
    }
}
