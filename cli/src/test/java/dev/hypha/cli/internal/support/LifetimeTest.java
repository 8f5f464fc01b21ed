package dev.hypha.cli.internal.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class LifetimeTest {
    @ParameterizedTest
    @CsvSource({"30d, PT720H", "90m, PT90M", "1.5d, PT36H", "1h30m, PT90M", "P7D, PT168H"})
    void aLifetimeIsADuration(String text, Duration expected) {
        assertEquals(expected, new Lifetime().convert(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "1y", "6M", "500ms", "1000000d", "-1h"})
    void whatNoCertificateCanHaveIsRefused(String text) {
        assertThrows(TypeConversionException.class, () -> new Lifetime().convert(text));
    }
}
