package dev.hypha.stream.internal.files.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.LocalDate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the usual forms of numbers and times straight from bytes. Each method returns null for any other form.
public final class Shortcuts {
    private static final int LONG_DIGITS = 19;

    /// Up to so many digits, a number is exact as a double.
    private static final int DOUBLE_DIGITS = 15;

    private static final double[] POWERS = DoubleStream.iterate(1, power -> 10 * power)
            .limit(DOUBLE_DIGITS + 1)
            .toArray();
    private static final int[] NANOS_OF_DIGIT = {
        0, 100_000_000, 10_000_000, 1_000_000, 100_000, 10_000, 1000, 100, 10, 1
    };
    private static final int SECONDS_END = "2026-03-01T12:00:00".length();
    private static final int OFFSET_LENGTH = "+01:00".length();

    private static final long DATE = Words.at("0000-00-".getBytes(UTF_8), 0);
    private static final long DATE_LIMITS = Words.limitsOf(DATE);
    private static final long TIME = Words.at("00:00:00".getBytes(UTF_8), 0);
    private static final long TIME_LIMITS = Words.limitsOf(TIME);
    private static final int FIRST_YEAR = 1970;
    private static final int YEARS = 130;

    /// The first day of each month, since 1970.
    private static final int[] FIRST_DAYS = IntStream.rangeClosed(0, 12 * YEARS)
            .map(month -> (int)
                    LocalDate.of(FIRST_YEAR + month / 12, 1 + month % 12, 1).toEpochDay())
            .toArray();

    private Shortcuts() {}

    /// Returns a negative number unless all bytes are digits, and they fit a `long`.
    private static long digits(byte[] bytes, int from, int to) {
        int count = to - from;
        if (count > 0 && count <= 2 * Long.BYTES && from + Long.BYTES <= bytes.length) {
            if (count <= Long.BYTES) {
                return Words.number(Words.at(bytes, from), count);
            }
            long high = Words.number(Words.at(bytes, from), count - Long.BYTES);
            long low = Words.number(Words.at(bytes, to - Long.BYTES), Long.BYTES);
            return (high | low) < 0 ? -1 : 100_000_000 * high + low;
        }
        return eachDigit(bytes, from, to);
    }

    private static long eachDigit(byte[] bytes, int from, int to) {
        long number = 0;
        int faults = from == to || to - from > LONG_DIGITS ? -1 : 0;
        for (int at = from; at < to; at++) {
            int digit = bytes[at] - '0';
            faults |= digit | (9 - digit);
            number = 10 * number + digit;
        }
        return faults < 0 ? -1 : number;
    }

    private static int signLength(byte[] bytes, int from, int to) {
        return from < to && bytes[from] == '-' ? 1 : 0;
    }

    public static @Nullable Long readLong(byte[] bytes, int from, int to) {
        int sign = signLength(bytes, from, to);
        long number = digits(bytes, from + sign, to);
        return number < 0 ? null : Long.valueOf(sign == 0 ? number : -number);
    }

    public static @Nullable Integer readInt(byte[] bytes, int from, int to) {
        int sign = signLength(bytes, from, to);
        long number = digits(bytes, from + sign, to);
        return number < 0 || number > Integer.MAX_VALUE ? null : Integer.valueOf((int) (sign == 0 ? number : -number));
    }

    static @Nullable Double readDouble(byte[] bytes, int from, int to) {
        int first = from + signLength(bytes, from, to);
        int point = first;
        while (point < to && bytes[point] != '.') {
            point++;
        }
        int decimals = Math.max(0, to - point - 1);
        long whole = digits(bytes, first, point);
        long fraction = point == to ? 0 : digits(bytes, point + 1, to);
        if (whole < 0 || fraction < 0 || point - first + decimals > DOUBLE_DIGITS) {
            return null;
        }
        // All operands are exact, so only the division rounds.
        double number = ((double) whole * POWERS[decimals] + (double) fraction) / POWERS[decimals];
        return first == from ? number : -number;
    }

    /// Reads a time with seconds and an offset, such as `2026-03-01T12:00:00.5Z` or `2026-03-01 13:00:00+01:00`.
    static @Nullable Instant readInstant(byte[] bytes, int from, int to) {
        if (to - from <= SECONDS_END || (bytes[from + 10] != 'T' && bytes[from + 10] != ' ')) {
            return null;
        }
        int end = bytes[to - 1] == 'Z' ? to - 1 : to - OFFSET_LENGTH;
        int offset = end == to - 1 ? 0 : offsetSeconds(bytes, end);
        long nanos = nanos(bytes, from + SECONDS_END, end);
        long date = Words.digitsIn(Words.at(bytes, from), DATE, DATE_LIMITS);
        long time = Words.digitsIn(Words.at(bytes, from + 11), TIME, TIME_LIMITS);
        int year = 100 * pair(date, 0) + pair(date, 2) - FIRST_YEAR;
        int month = pair(date, 5) - 1;
        int day = pair(bytes, from + 8, 31) - 1;
        int hour = pair(time, 0);
        int minute = pair(time, 3);
        int second = pair(time, 6);
        int faults =
                year | (YEARS - 1 - year) | month | (11 - month) | day | (23 - hour) | (59 - minute) | (59 - second);
        if ((date | time | nanos | faults) < 0 || offset == Integer.MIN_VALUE) {
            return null;
        }
        long days = (long) FIRST_DAYS[12 * year + month] + day;
        return days < FIRST_DAYS[12 * year + month + 1]
                ? Instant.ofEpochSecond(((24 * days + hour) * 60 + minute) * 60 + second - offset, nanos)
                : null;
    }

    /// Two of the digits that [Words#digitsIn] has found.
    private static int pair(long digits, int at) {
        return (int) ((10 * digits + (digits >>> Byte.SIZE)) >>> (Byte.SIZE * at)) & 0xFF;
    }

    /// Reads two digits; the result is negative if they are none, or too large.
    private static int pair(byte[] bytes, int at, int most) {
        int tens = bytes[at] - '0';
        int ones = bytes[at + 1] - '0';
        int number = 10 * tens + ones;
        return (tens | ones | (9 - ones) | (most - number)) < 0 ? -1 : number;
    }

    /// Reads a point with decimals, or nothing; the result is negative for anything else.
    private static long nanos(byte[] bytes, int from, int to) {
        int decimals = to - from - 1;
        if (from == to) {
            return 0;
        }
        return decimals < 1 || decimals >= NANOS_OF_DIGIT.length || bytes[from] != '.'
                ? -1
                : digits(bytes, from + 1, to) * NANOS_OF_DIGIT[decimals];
    }

    /// Returns [Integer#MIN_VALUE] for another form.
    private static int offsetSeconds(byte[] bytes, int at) {
        int sign = bytes[at] == '+' ? 1 : bytes[at] == '-' ? -1 : 0;
        int hours = pair(bytes, at + 1, 17);
        int minutes = pair(bytes, at + 4, 59);
        return sign == 0 || bytes[at + 3] != ':' || (hours | minutes) < 0
                ? Integer.MIN_VALUE
                : sign * 60 * (60 * hours + minutes);
    }
}
