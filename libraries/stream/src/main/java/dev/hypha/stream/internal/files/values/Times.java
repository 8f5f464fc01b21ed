package dev.hypha.stream.internal.files.values;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.regex.Pattern;

/// Reads a moment from ISO 8601 text or from milliseconds since 1970.
final class Times {
    private static final String COMMON = "0000-00-00T00:00:00.000000000";
    private static final int SECONDS_END = 19;
    private static final Pattern MILLIS = Pattern.compile("-?[0-9]{1,18}");
    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[ ]['UTC'][XXXXX][X]['['VV']']")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private Times() {}

    /// Reads a time that names its offset.
    static ZonedDateTime zoned(String text) {
        return MILLIS.matcher(text).matches()
                ? Instant.ofEpochMilli(Long.parseLong(text)).atZone(ZoneOffset.UTC)
                : ZonedDateTime.parse(withT(text.endsWith("UTC") ? text + "Z" : text), ISO);
    }

    /// Replaces the blank that databases write after the date.
    static String withT(String text) {
        return text.indexOf(' ') == 10 ? text.substring(0, 10) + 'T' + text.substring(11) : text;
    }

    /// As [#zoned]. The most common form is read without a formatter, which would cost more than the rest of its
    /// line.
    static Instant instant(String text) {
        int end = text.length() - 1;
        if (!isCommon(text, end)) {
            return zoned(text).toInstant();
        }
        int nanos = 0;
        for (int at = SECONDS_END + 1; at < COMMON.length(); at++) {
            nanos = 10 * nanos + (at < end ? text.charAt(at) - '0' : 0);
        }
        return LocalDate.of(100 * pair(text, 0) + pair(text, 2), pair(text, 5), pair(text, 8))
                .atTime(pair(text, 11), pair(text, 14), pair(text, 17), nanos)
                .toInstant(ZoneOffset.UTC);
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
