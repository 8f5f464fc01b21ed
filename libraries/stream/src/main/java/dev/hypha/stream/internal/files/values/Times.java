package dev.hypha.stream.internal.files.values;

import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.data.UnitlessTimes;
import dev.hypha.text.internal.TimePattern;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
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
import org.jspecify.annotations.Nullable;

/// Reads dates and times by an [EventFormat]. Thread safe.
final class Times {
    /// Some million years, within which each `Instant` has a date.
    private static final long USUAL_SECONDS_MAX = 100_000_000_000_000L;

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,19}");
    private static final Pattern WITH_DECIMALS = Pattern.compile("-?[0-9]{1,12}\\.[0-9]{1,20}");
    /// The year 2001 in microseconds. No milliseconds ever are so many.
    private static final long MICROS_FROM = 1_000_000_000_000_000L;
    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[ ]['UTC'][XXXXX][X]['['VV']']")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private final TimeUnit unit;
    private final boolean hasUnit;
    private final Optional<DateTimeFormatter> pattern;
    private final Optional<ZoneId> zone;

    Times(EventFormat format) {
        unit = format.timeUnit();
        hasUnit = format.hasTimeUnit();
        pattern = format.timePattern().map(TimePattern::of);
        zone = format.timeZone();
    }

    /// Reads a number since 1970.
    Instant sinceEpoch(long number) {
        if (unit != TimeUnit.MILLISECONDS) {
            return Instant.EPOCH.plus(number, unit.toChronoUnit());
        } else if (number >= MICROS_FROM
                && (UnitlessTimes.isPresent(number / 1_000_000) || UnitlessTimes.isPresent(number / 1_000_000_000))) {
            throw new DateTimeException("it has another unit");
        }
        UnitlessTimes.read(number, hasUnit);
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
        if (zone.isPresent()
                && parsed.query(TemporalQueries.localTime()) == null
                && !parsed.isSupported(ChronoField.HOUR_OF_AMPM)
                && !parsed.isSupported(ChronoField.MINUTE_OF_HOUR)
                && parsed.query(TemporalQueries.zone()) == null) {
            return LocalDate.from(parsed).atStartOfDay(zone.get());
        }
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

    /// Reads the usual forms of [#zoned] without a formatter, which would cost more than the rest of their line.
    @Nullable
    Instant usual(byte[] bytes, int from, int to) {
        if (pattern.isPresent()) {
            return null;
        }
        @Nullable Instant written = Shortcuts.readInstant(bytes, from, to);
        @Nullable Long number = written == null ? Shortcuts.readLong(bytes, from, to) : null;
        return number != null && unit.toSeconds(Math.abs(number)) < USUAL_SECONDS_MAX ? sinceEpoch(number) : written;
    }
}
