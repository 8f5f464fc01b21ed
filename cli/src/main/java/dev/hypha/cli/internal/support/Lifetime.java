package dev.hypha.cli.internal.support;

import dev.hypha.security.internal.Spans;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads and writes lifetimes such as `30d`, `12h`, `90m`, `45s`, and writes times in UTC.
public final class Lifetime implements ITypeConverter<Duration> {
    private static final Duration LONGEST = Duration.ofDays(999_999);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);

    @Override
    public Duration convert(String text) {
        Duration lifetime;
        try {
            lifetime = Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw refusal(text);
        }
        // Certificates count in seconds, and whoever gives one "6M" hardly means minutes.
        if (lifetime.toNanosPart() != 0 || lifetime.compareTo(LONGEST) > 0 || text.matches("[\\d.]+\\s*M\\s*")) {
            throw refusal(text);
        }
        return lifetime;
    }

    private static TypeConversionException refusal(String text) {
        return new TypeConversionException("'" + text + "' is not a lifetime; write one such as 30d, 12h, 90m or 45s");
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
