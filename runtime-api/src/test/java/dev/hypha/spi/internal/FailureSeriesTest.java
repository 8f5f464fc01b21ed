package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureSeriesTest {
    private final FailureSeries series = new FailureSeries();

    private boolean isNew(String reason) {
        return series.isNew(new IllegalStateException(reason), Duration.ZERO);
    }

    @Test
    void eachReasonIsLoggedOnceWhateverItsNumbers() {
        assertTrue(isNew("the mail server is starting"));
        assertTrue(isNew("invoice 17 has no address"));
        assertFalse(isNew("invoice 18 has no address"));
        assertFalse(isNew("the mail server is starting"));
    }

    @Test
    void aReasonIsLoggedAgainAfterAGoodRoundOrALongOne() {
        assertTrue(isNew("full"));
        series.end();
        assertTrue(isNew("full"));
        assertTrue(series.isNew(new IllegalStateException("full"), Duration.ofHours(1)));
    }

    @Test
    void messagesThatAlwaysDifferDoNotFloodTheLog() {
        assertEquals(
                10,
                IntStream.range(0, 50).filter(each -> isNew("x".repeat(each))).count());
        assertTrue(series.isNew(new IOException("another class"), Duration.ZERO));
    }
}
