package dev.hypha.stream.internal.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionSizeTest {
    private static final long MAX = 24 << 20;

    @ParameterizedTest
    @ValueSource(longs = {150, 400, 5_000, 100_000})
    void noTransactionMeetsItsTimeoutAndNoneStaysNeedlesslySmall(long bytesPerMilli) {
        TransactionSize size = new TransactionSize(Optional.of(Duration.ofSeconds(30)), MAX, 1);
        for (int checkpoint = 0; checkpoint < 8; checkpoint++) {
            long largest = 2 * size.bytes();
            assertTrue(largest / bytesPerMilli < 30_000);
            size.published(largest, largest / bytesPerMilli);
            size.published(100, 900);
        }

        assertTrue(Math.abs(Math.min(MAX, 5_000 * bytesPerMilli) - size.bytes()) < 10_000, size.bytes() + " bytes");
    }

    @Test
    void theFirstTransactionsOfAllWorkersTogetherAreAsSmallAsThatOfOne() {
        Optional<Duration> timeout = Optional.of(Duration.ofSeconds(30));

        assertEquals(new TransactionSize(timeout, MAX, 1).bytes(), 8 * new TransactionSize(timeout, MAX, 8).bytes());
    }

    @Test
    void aSinkWithoutATimeoutKeepsTheLargestSize() {
        TransactionSize size = new TransactionSize(Optional.empty(), MAX, 1);

        size.published(MAX, 3_600_000);

        assertEquals(MAX, size.bytes());
    }
}
