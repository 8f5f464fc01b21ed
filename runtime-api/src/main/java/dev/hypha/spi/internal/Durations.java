package dev.hypha.spi.internal;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and writes durations as people type them: `500ms`, `1.5s`, `5 min`, `1h30m`, `30d`, or ISO 8601 as in `PT5S`.
/// Letter case does not matter. Each caller checks its own limits, and gives its own error code.
public final class Durations {
    private static final String NUMBER = "(\\d{1,15}(?:\\.\\d+)?)\\s*";

    /// One group for each of [#SECONDS_PER_UNIT].
    private static final Pattern WITH_UNITS = Pattern.compile("(?i)(?=\\d)"
            + ("(?:" + NUMBER + "d\\s*)?")
            + ("(?:" + NUMBER + "h\\s*)?")
            + ("(?:" + NUMBER + "m(?:in)?\\s*)?")
            + ("(?:" + NUMBER + "s\\s*)?")
            + ("(?:" + NUMBER + "ms)?"));

    private static final List<String> SECONDS_PER_UNIT = List.of("86400", "3600", "60", "1", "0.001");
    private static final Pattern ISO = Pattern.compile("(?i)[-+]?P");

    private Durations() {}

    /// Reads a duration, to the nanosecond.
    ///
    /// @throws IllegalArgumentException if the text is no duration, or a negative one
    public static Duration parse(String text) {
        Duration parsed;
        try {
            Matcher units = WITH_UNITS.matcher(text);
            // Released stores read every time of ISO 8601 without its "PT", such as "1,5s" and "+5s".
            parsed = units.matches() ? sum(units) : Duration.parse(isIso(text) ? text : "PT" + text);
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException("'" + text + "' is not a duration", e);
        }
        if (parsed.isNegative()) {
            throw new IllegalArgumentException("'" + text + "' is negative");
        }
        return parsed;
    }

    /// Whether a text begins like a duration of ISO 8601.
    public static boolean isIso(String text) {
        return ISO.matcher(text).lookingAt();
    }

    private static Duration sum(Matcher units) {
        BigDecimal seconds = BigDecimal.ZERO;
        for (int unit = 0; unit < SECONDS_PER_UNIT.size(); unit++) {
            String count = units.group(unit + 1);
            if (count != null) {
                seconds = seconds.add(new BigDecimal(count).multiply(new BigDecimal(SECONDS_PER_UNIT.get(unit))));
            }
        }
        BigDecimal whole = seconds.setScale(0, RoundingMode.DOWN);
        return Duration.ofSeconds(
                whole.longValueExact(),
                seconds.subtract(whole).movePointRight(9).longValue());
    }

    /// Writes a duration, to the millisecond, so that [#parse] can read it.
    public static String text(Duration duration) {
        long millis = duration.toMillis();
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
    }
}
