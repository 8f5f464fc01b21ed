package dev.hypha.sql.duckdb.internal.files;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {
    @ParameterizedTest
    @CsvSource({"3000, 30, 60000, true", "3000, 19, 60000, false", "500, 1000, 60000, false", "500, 2, 900, true"})
    void workIsGivenUpOnceItIsKnownToEndTooLate(long measured, double rest, long remaining, boolean isGivenUp) {
        assertEquals(isGivenUp, Pace.isTooSlow(ofMillis(measured), rest, ofMillis(remaining)));
    }
}
