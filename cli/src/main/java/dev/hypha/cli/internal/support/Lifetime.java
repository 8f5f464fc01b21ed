package dev.hypha.cli.internal.support;

import dev.hypha.security.internal.Spans;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads and writes lifetimes such as `30d`, `12h`, `90m`, `45s`, and writes times in UTC.
public final class Lifetime implements ITypeConverter<Duration> {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,6})([dhms])");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);

    @Override
    public Duration convert(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a lifetime; write one such as 30d, 12h," + " 90m or 45s");
        }
        long count = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "d" -> Duration.ofDays(count);
            case "h" -> Duration.ofHours(count);
            case "m" -> Duration.ofMinutes(count);
            default -> Duration.ofSeconds(count);
        };
    }

    /// Writes a time, to the minute.
    public static String text(Instant time) {
        return TIME.format(time) + " UTC";
    }

    /// Writes a duration in the largest unit of which there are at least two.
    public static String text(Duration duration) {
        return Spans.text(duration);
    }
}
