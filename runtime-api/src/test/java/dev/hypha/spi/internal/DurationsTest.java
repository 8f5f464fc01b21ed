package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0s               | PT0S
            500ms            | PT0.5S
            500 MS           | PT0.5S
            007s             | PT7S
            2m               | PT2M
            2M               | PT2M
            5min             | PT5M
            5 Min            | PT5M
            1h               | PT1H
            30d              | PT720H
            1.5s             | PT1.5S
            0.1h             | PT6M
            1.5ms            | PT0.0015S
            1.000000001s     | PT1.000000001S
            1m30s            | PT1M30S
            1m30ms           | PT1M0.03S
            1d 2h 3min 4s 5ms | PT26H3M4.005S
            999999999999999h | PT999999999999999H
            PT5S             | PT5S
            p1dt1h           | PT25H
            +PT5S            | PT5S
            1,5s             | PT1.5S
            +5s              | PT5S
            1m-30s           | PT30S
            """)
    void everyFormOfAnyReleasedReaderKeepsItsMeaning(String text, Duration expected) {
        assertEquals(expected, Durations.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "5",
                "s",
                "never",
                "5x",
                "1m30",
                "30s1m",
                "1s1s",
                "1 000ms",
                "1,000ms",
                "1e3s",
                "P1M",
                "-5s",
                "-PT1S",
                "999999999999999d",
                "99999999999999999999s"
            })
    void anythingElseIsRefusedWithItsText(String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> Durations.parse(text))
                .getMessage();
        assertTrue(message.startsWith("'" + text + "' is "), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "1ms", "1500ms", "86400s"})
    void whatIsWrittenIsReadAgain(String text) {
        assertEquals(text, Durations.text(Durations.parse(text)));
    }
}
