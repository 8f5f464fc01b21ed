package dev.hypha.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionsTest {
    private final List<String> problems = new ArrayList<>();

    private Duration read(String text) {
        return new Options("step", Map.of("timeout", text), problems::add).duration("timeout", Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({"1m30s, PT90S", "30d, PT720H", "1.5s, PT1.5S", "0.5ms, PT0.001S", "PT0.0001S, PT0.0001S"})
    void aDurationWithUnitsCountsInMilliseconds(String text, Duration expected) {
        assertEquals(expected, read(text));
        assertEquals(List.of(), problems);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "0.4ms", "31d", "-1s", "5"})
    void aDurationBeyondTheLimitsIsAMistake(String text) {
        assertEquals(Duration.ZERO, read(text));
        assertEquals(
                List.of("step.timeout must be a duration such as 500ms, 3s or 10m, up to 720h, was '" + text + "'"),
                problems);
    }
}
