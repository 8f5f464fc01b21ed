package dev.hypha.stream.internal.files.values;

import dev.hypha.stream.EventFormat;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.time.temporal.TemporalQuery;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Reads dates and times by an [EventFormat]. Thread safe.
final class Times {
    private static final String COMMON = "0000-00-00T00:00:00.000000000";
    private static final int SECONDS_END = 19;
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,19}");
    private static final Pattern WITH_DECIMALS = Pattern.compile("-?[0-9]{1,12}\\.[0-9]{1,20}");
    /// The years 2001 to 2100 in seconds. In micro- or nanoseconds, they are numbers that no milliseconds ever are.
    private static final long PRESENT_FROM = 1_000_000_000;

    private static final long PRESENT_TO = 4_102_444_800L;
    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[ ]['UTC'][XXXXX][X]['['VV']']")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private final TimeUnit unit;
    private final Optional<DateTimeFormatter> pattern;
    private final Optional<ZoneId> zone;

    Times(EventFormat format) {
        unit = format.timeUnit();
        pattern = format.timePattern().map(Times::formatter);
        zone = format.timeZone();
    }

    /// A formatter that refuses the 30th of February, and needs no era for `yyyy`.
    private static DateTimeFormatter formatter(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .parseDefaulting(ChronoField.ERA, 1)
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    /// Whether a number of seconds since 1970 is a time of this century.
    private static boolean isPresent(long seconds) {
        return seconds >= PRESENT_FROM && seconds < PRESENT_TO;
    }

    /// Reads a number since 1970.
    Instant sinceEpoch(long number) {
        if (unit != TimeUnit.MILLISECONDS) {
            return Instant.EPOCH.plus(number, unit.toChronoUnit());
        } else if (number >= PRESENT_FROM * 1_000_000
                && (isPresent(number / 1_000_000) || isPresent(number / 1_000_000_000))) {
            throw new DateTimeException("it has another unit");
        }
        return Instant.ofEpochMilli(number);
    }

    /// Whether [#sinceEpoch] reads every whole number. A pattern may consist of digits too.
    boolean takesNumbers() {
        return pattern.isEmpty();
    }

    /// Reads a moment.
    ZonedDateTime zoned(String text) {
        return byPattern(text, this::inZone).orElseGet(() -> {
            if (WHOLE.matcher(text).matches()) {
                return sinceEpoch(Long.parseLong(text)).atZone(ZoneOffset.UTC);
            } else if (unit == TimeUnit.SECONDS && WITH_DECIMALS.matcher(text).matches()) {
                BigDecimal seconds = new BigDecimal(text);
                return Instant.ofEpochSecond(
                                seconds.longValue(),
                                seconds.remainder(BigDecimal.ONE)
                                        .movePointRight(9)
                                        .longValue())
                        .atZone(ZoneOffset.UTC);
            }
            return inZone(ISO.parse(withT(text.endsWith("UTC") ? text + "Z" : text)));
        });
    }

    private ZonedDateTime inZone(TemporalAccessor parsed) {
        return zone.isEmpty() || parsed.query(TemporalQueries.zone()) != null
                ? ZonedDateTime.from(parsed)
                : LocalDateTime.from(parsed).atZone(zone.get());
    }

    /// Reads a value by the pattern, if one is set and the text matches it.
    <V> Optional<V> byPattern(String text, TemporalQuery<V> query) {
        try {
            return pattern.map(formatter -> formatter.parse(text, query));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /// Replaces the blank that databases write after the date.
    static String withT(String text) {
        return text.indexOf(' ') == 10 ? text.substring(0, 10) + 'T' + text.substring(11) : text;
    }

    /// As [#zoned]. The most common form is read without a formatter, which would cost more than the rest of its
    /// line.
    Instant instant(String text) {
        int end = text.length() - 1;
        if (pattern.isPresent() || !isCommon(text, end)) {
            return zoned(text).toInstant();
        }
        int nanos = 0;
        for (int at = SECONDS_END + 1; at < COMMON.length(); at++) {
            nanos = 10 * nanos + (at < end ? text.charAt(at) - '0' : 0);
        }
        long day = LocalDate.of(100 * pair(text, 0) + pair(text, 2), pair(text, 5), pair(text, 8))
                .toEpochDay();
        int second =
                LocalTime.of(pair(text, 11), pair(text, 14), pair(text, 17)).toSecondOfDay();
        return Instant.ofEpochSecond(TimeUnit.DAYS.toSeconds(day) + second, nanos);
    }

    private static boolean isCommon(String text, int end) {
        boolean fits = end >= SECONDS_END && end <= COMMON.length() && text.charAt(end) == 'Z';
        for (int at = 0; fits && at < end; at++) {
            char sign = text.charAt(at);
            fits = COMMON.charAt(at) == (sign >= '0' && sign <= '9' ? '0' : sign);
        }
        return fits;
    }

    private static int pair(String text, int at) {
        return 10 * (text.charAt(at) - '0') + text.charAt(at + 1) - '0';
    }
}
