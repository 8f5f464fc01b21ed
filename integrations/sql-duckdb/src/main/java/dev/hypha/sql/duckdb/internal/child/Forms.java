package dev.hypha.sql.duckdb.internal.child;

import java.time.Month;

/// Sorts the usual values into forms, without creating texts. [TypeGuess] learns the same from all values of one form,
/// so it needs to see only one. A form is a bit; 0 stands for all other values.
final class Forms {
    static final int TRUE = 1;
    static final int NESTED = 1 << 1;
    static final int QUOTED_DIGITS = 1 << 2;
    static final int EMPTY = 1 << 19;
    private static final int CODE = 1 << 3;
    private static final int DATE = 1 << 4;
    private static final int LOCAL_TIME = 1 << 5;
    private static final int ZONED_TIME = 1 << 6;

    // A number with a minus has the next bit.
    private static final int WHOLE = 1 << 7;
    private static final int POINT = 1 << 9;
    private static final int COMMA = 1 << 13;

    private static final int LARGE = 1 << 17;

    /// Shifts the form of a number whose decimals may be a group of thousands.
    private static final int UNCLEAR = 2;

    /// Each value with a form but [#EMPTY] must be [Look#TYPED].
    static final int LENGTH_MAX = Look.BYTES_MAX;

    private static final int DIGITS_MAX = 18;
    private static final int DATE_LENGTH = 10;
    private static final int TIME_LENGTH = 19;

    private Forms() {}

    /// The form of a cell that is not empty, and is followed by a byte that is no digit.
    static int of(byte[] bytes, int from, int to) {
        int minus = bytes[from] == '-' ? 1 : 0;
        int first = from + minus;
        int end = Bytes.digitsEnd(bytes, first);
        if (end == first) {
            return isWord(bytes, from, to, "true") || isWord(bytes, from, to, "false") ? TRUE : 0;
        }
        boolean hasZero = bytes[first] == '0';
        if (hasZero && end > first + 1) {
            return end == to && minus == 0 && to - from <= LENGTH_MAX ? CODE : 0;
        }
        if (end == to) {
            return end - first <= DIGITS_MAX || (end - first == DIGITS_MAX + 1 && bytes[first] < '9')
                    ? (isLarge(end - first, bytes[first]) ? LARGE : WHOLE) << minus
                    : 0;
        }
        if (bytes[end] != '.' && bytes[end] != ',') {
            return ofTime(bytes, from, to);
        }
        if (end + 1 == to
                || isLarge(end - first, bytes[first])
                || to - from > LENGTH_MAX
                || Bytes.digitsEnd(bytes, end + 1) != to) {
            return 0;
        }
        return (bytes[end] == '.' ? POINT : COMMA)
                << (minus + (to - end == 4 && end - first <= 3 && !hasZero ? UNCLEAR : 0));
    }

    /// Whether a whole number is about 2^53 or more, so that a double may round it.
    static boolean isLarge(int digits, int firstDigit) {
        return digits > 16 || (digits == 16 && firstDigit == '9');
    }

    private static boolean isWord(byte[] bytes, int from, int to, String word) {
        int at = 0;
        while (at < word.length() && (bytes[from + at] | ' ') == word.charAt(at)) {
            at++;
        }
        return at == word.length() && from + at == to;
    }

    static int ofTime(byte[] bytes, int from, int to) {
        if (to - from < DATE_LENGTH || !isDate(bytes, from)) {
            return 0;
        }
        if (to - from == DATE_LENGTH) {
            return DATE;
        }
        if (to - from < TIME_LENGTH
                || (bytes[from + 10] != 'T' && bytes[from + 10] != ' ')
                || pair(bytes, from + 11) > 23
                || !isSixtieth(bytes, from + 13)
                || !isSixtieth(bytes, from + 16)) {
            return 0;
        }
        int end = from + TIME_LENGTH;
        if (end < to && bytes[end] == '.') {
            int digits = Bytes.digitsEnd(bytes, end + 1) - end - 1;
            end += digits >= 1 && digits <= 9 ? digits + 1 : 0;
        }
        if (end == to) {
            return LOCAL_TIME;
        }
        boolean isOffset = (bytes[end] == '+' || bytes[end] == '-')
                && pair(bytes, end + 1) < 20
                && (end + 3 == to || (end + 6 == to && isSixtieth(bytes, end + 3)));
        return isOffset || (bytes[end] == 'Z' && end + 1 == to) ? ZONED_TIME : 0;
    }

    /// The 29th of February has no form.
    private static boolean isDate(byte[] bytes, int from) {
        int month = pair(bytes, from + 5);
        int day = pair(bytes, from + 8);
        return Bytes.digitsEnd(bytes, from) == from + 4
                && bytes[from + 4] == '-'
                && bytes[from + 7] == '-'
                && month >= 1
                && month <= 12
                && day >= 1
                && (day <= 28 || day <= Month.of(month).minLength());
    }

    private static boolean isSixtieth(byte[] bytes, int colon) {
        return bytes[colon] == ':' && pair(bytes, colon + 1) < 60;
    }

    /// The value of two digits, or 100.
    private static int pair(byte[] bytes, int at) {
        int tens = bytes[at] - '0';
        int ones = bytes[at + 1] - '0';
        return (tens | ones | (9 - tens) | (9 - ones)) < 0 ? 100 : tens * 10 + ones;
    }
}
