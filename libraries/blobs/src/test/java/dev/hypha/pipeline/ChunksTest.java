package dev.hypha.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChunksTest {
    private long nanos;

    /// The size that chunks reach if each input takes some time on one of two processors.
    private int sizeFor(long nanosPerInput) {
        Chunks<Integer> chunks = Chunks.adaptive(() -> Stream.generate(() -> 1).iterator(), () -> 2, () -> nanos);
        List<Integer> chunk = List.of();
        for (int i = 0; i < 5000; i++) {
            chunk = chunks.next();
            nanos += chunk.size() * nanosPerInput / 2;
            chunks.ended(chunk);
        }
        return chunk.size();
    }

    @Test
    void aChunkTakesAProcessorFor25Milliseconds() {
        assertEquals(2500, sizeFor(10_000));
        assertEquals(25, sizeFor(1_000_000));
        assertEquals(1, sizeFor(1_000_000_000));
    }
}
