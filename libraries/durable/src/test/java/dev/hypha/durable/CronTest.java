package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static List<String> next(String expression, String after, int count) {
        Cron cron = Cron.of(expression, BERLIN);
        return Stream.iterate(cron.next(Instant.parse(after)), cron::next)
                .limit(count)
                .map(each -> each.atZone(BERLIN).toOffsetDateTime().toString().substring(5))
                .toList();
    }

    @Test
    void aTimeThatDoesNotExistRunsWhenTheClocksChange() {
        assertEquals(
                List.of("03-27T02:30+01:00", "03-28T03:00+02:00", "03-29T02:30+02:00"),
                next("30 2 * * *", "2027-03-27T00:00:00Z", 3));
        assertEquals(List.of("03-28T03:00+02:00"), next("30 2 * * *", "2027-03-28T00:59:59.5Z", 1));
        assertEquals(List.of("03-28T03:00+02:00"), next("30 2 28 3 *", "2026-04-01T00:00:00Z", 1));
    }

    @Test
    void aTimeThatExistsTwiceRunsOnce() {
        assertEquals(
                List.of("10-30T02:30+02:00", "10-31T02:30+02:00", "11-01T02:30+01:00"),
                next("30 2 * * *", "2027-10-30T00:00:00Z", 3));
    }

    @Test
    void anExpressionForEveryHourGoesOnThroughBothChanges() {
        assertEquals(
                List.of("10-31T02:30+02:00", "10-31T02:00+01:00", "10-31T02:30+01:00", "10-31T03:00+01:00"),
                next("*/30 * * * *", "2027-10-31T00:00:00Z", 4));
        assertEquals(List.of("03-28T01:30+01:00", "03-28T03:30+02:00"), next("30 * * * *", "2027-03-28T00:00:00Z", 2));
    }

    @Test
    void daysAreThoseOfUnix() {
        assertEquals(List.of("01-03T09:00+01:00"), next("0 9 * * 0", "2027-01-01T00:00:00Z", 1));
        assertEquals(
                List.of("01-04T09:00+01:00", "01-05T09:00+01:00", "01-11T09:00+01:00"),
                next(" 0  9 5 * MON", "2027-01-01T00:00:00Z", 3));
        assertEquals(List.of("02-29T00:00+01:00"), next("0 0 29 2 *", "2028-03-01T00:00:00Z", 1));
    }

    @Test
    void whatIsNoExpressionIsRefused() {
        for (String expression : List.of(
                "",
                "* * * *",
                "0 0 0 * * * *",
                "@every 0s",
                "@reboot",
                "0 9 * * FRI-MON/0",
                "61 * * * *",
                "0 0 30 2 *")) {
            String message = assertThrows(IllegalArgumentException.class, () -> Cron.of(expression, BERLIN))
                    .getMessage();
            assertTrue(message.startsWith("HYP-DUR-017 '" + expression + "'"), message);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0 9 * * SUN-THU, 01-03T09:00, 01-04T09:00",
        "0 */24 * * *, 01-02T00:00, 01-03T00:00",
        "@Daily, 01-02T00:00, 01-03T00:00",
        "0 0 L * *, 01-31T00:00, 02-28T00:00",
        "0 9 2 * sun-mon, 01-02T09:00, 01-03T09:00",
        "0 0 9 1-7 * SUN, 01-03T09:00, 02-07T09:00",
        "*/20 * * * * *, 01-01T01:00:20, 01-01T01:00:40",
        "@every 90m, 01-01T02:30, 01-01T04:00"
    })
    void formsOfUnixAndSpringAreRead(String expression, String first, String second) {
        assertEquals(List.of(first + "+01:00", second + "+01:00"), next(expression, "2027-01-01T00:00:00Z", 2));
    }
}
