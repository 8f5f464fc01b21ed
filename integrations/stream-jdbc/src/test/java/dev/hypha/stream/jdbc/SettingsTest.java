package dev.hypha.stream.jdbc;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.View;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.Driver;

class SettingsTest {
    /// Names the program of these tests.
    public record Programs() implements StreamExtension {
        @Override
        public Map<String, Function<Options, StreamProgram>> programs() {
            return Map.of(
                    "views",
                    _ -> (in, out) -> in.events("in", View.class, Generator.of(number -> View.of("/", number, 0)))
                            .to(out.sink("out")));
        }
    }

    private static void check(String sink) {
        StreamSpec.parse("{name: a, program: views, sinks: {out: {type: PostgreSQL, table: t, " + sink + "}}}")
                .dryRun();
    }

    @Test
    void aJobFileIsCheckedWithoutAServer() {
        check("url: 'postgres://localhost/a', username: b, password_file: c, key: 'd,"
                + " e', columns: {d: page, e: at}, timeout: 5s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            key: a                                                           | url is missing
            url: 'jdbc:mysql://localhost/a'                                  | must be jdbc:postgresql
            url: 'postgres://ali:sesame@localhost/a'                         | no password
            url: 'jdbc:postgresql:a?password=sesame'                         | no password
            url: 'host=localhost password=sesame'                            | no password
            url: 'jdbc:postgresql:a', password: sesame                       | password-file
            url: 'jdbc:postgresql:a', password-file: a, password-variable: B | give one
            url: 'jdbc:postgresql:a', timeout: 5ms                           | from 1s to 1h
            url: 'jdbc:postgresql:a', columns: {a: site}                     | [page, user, at]
            """)
    void wrongOptionsAreRefusedWithoutShowingSecrets(String sink, String expected) {
        String message = assertThrows(StreamException.class, () -> check(sink)).getMessage();
        assertHas(message, expected);
        assertFalse(message.contains("sesame"), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "localhost,[::1]:5/a|prefer",
                "localhost,db.invalid/a|verify-full",
                "localhost.invalid/a|verify-full",
                "db.invalid/a?sslmode=disable|disable"
            })
    void onlyLoopbackGoesWithoutTlsUnlessAsked(String address, String mode) {
        String url = "jdbc:postgresql://" + address;
        assertEquals(
                mode,
                Driver.parseURL(url, PostgresDatabase.at(url).settings().properties())
                        .getProperty("sslmode"));
    }
}
