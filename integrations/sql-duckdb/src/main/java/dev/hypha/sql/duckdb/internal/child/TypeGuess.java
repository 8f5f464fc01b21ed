package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import java.math.BigInteger;
import java.time.YearMonth;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds out what all values of a column could be. It sees each of them, so no later line can contradict it.
final class TypeGuess {
    private static final Pattern POINT = Pattern.compile(FileColumn.WITH_POINT);
    private static final Pattern COMMA = Pattern.compile(FileColumn.WITH_COMMA);
    private static final Pattern TIME = Pattern.compile("([0-9]{4})-(0[1-9]|1[0-2])-([0-9]{2})"
            + "([T ]([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\\.[0-9]{1,9})?(Z|[-+][01][0-9](:?[0-5][0-9])?)?)?)?");
    private static final int LONG_DIGITS = 19;
    private static final int HUGE_DIGITS = 38;

    /// Numbers and dates as spreadsheets show them, such as `(3.25)`, `$5`, `31.01.2026` or `31 Jan 2026`.
    private static final Pattern ALIKE = Pattern.compile(
            "[-\u2212(]?\\p{Sc}? ?\\p{Nd}[\\p{Nd}.,/'\uFF0E\\h]*[-)%\\p{Sc}]?|[0-9]{1,2}[- ]\\p{L}{3,9}[- ][0-9]{2,4}");

    /// Digits that are rightly a text.
    private static final Pattern CODE = Pattern.compile("\\+?[0-9]*");

    private static final int SAMPLE = 100;

    private long kinds = -1;
    private int sampled;
    private int alike;
    private String oddValue = "";
    private boolean hasPointOnly;
    private boolean hasCommaOnly;

    /// Whether there is a number such as `1,234`, which both ways of writing allow.
    private boolean hasUnclearComma;

    /// A field of a row, which may be anything.
    void addField(String value, long line) {
        if (value.isEmpty()) {
            return;
        }
        long found = ofWhole(value);
        if (found == 0) {
            found = ofFraction(value) | ofTime(value) | ofBoolean(value);
        }
        noteIfOdd(value, found, line);
        add(found);
    }

    /// A text of JSON, which is never a number.
    void addText(String value, long line) {
        long found = ofTime(value);
        noteIfOdd(value, found, line);
        add(found);
    }

    /// Looks at the first values, and at the first one that has no type.
    private void noteIfOdd(String value, long found, long line) {
        if (sampled < SAMPLE) {
            sampled++;
            alike += found != 0 || ALIKE.matcher(value).matches() ? 1 : 0;
        }
        if (found == 0 && oddValue.isEmpty() && !CODE.matcher(value).matches()) {
            oddValue = "line " + line + " has '" + value.substring(0, Math.min(value.length(), 40)) + "'";
        }
    }

    /// See [FileColumn#oddValue].
    String oddValue() {
        return alike * 2 >= sampled ? oddValue : "";
    }

    /// A number of JSON.
    void addNumber(String value) {
        long whole = ofWhole(value);
        add(whole == 0 ? Kind.NUMBER.bit() : whole);
    }

    void add(Kind kind) {
        add(kind.bit());
    }

    private void add(long found) {
        kinds &= found | Kind.TEXT.bit();
    }

    private static long ofWhole(String value) {
        int first = value.charAt(0) == '-' ? 1 : 0;
        int digits = value.length() - first;
        if (digits == 0 || (digits > 1 && value.charAt(first) == '0')) {
            return 0;
        }
        for (int at = first; at < value.length(); at++) {
            if (value.charAt(at) < '0' || value.charAt(at) > '9') {
                return 0;
            }
        }
        if (digits > HUGE_DIGITS) {
            return Kind.TEXT.bit();
        }
        boolean isLong = digits < LONG_DIGITS || new BigInteger(value).bitLength() < Long.SIZE;
        return (isLong ? Kind.LONG.bit() : 0) | Kind.HUGE.bit() | Kind.NUMBER.bit();
    }

    /// Also looks at a column that has other values, because its type may be declared.
    private long ofFraction(String value) {
        if ("0123456789-.IN".indexOf(value.charAt(0)) < 0) {
            return 0;
        }
        boolean point = POINT.matcher(value).matches();
        boolean comma = (!point || !hasPointOnly) && COMMA.matcher(value).matches();
        hasPointOnly |= point && !comma;
        hasCommaOnly |= comma && !point;
        hasUnclearComma |= point && comma && value.contains(",");
        return point || comma ? Kind.NUMBER.bit() : 0;
    }

    private long ofTime(String value) {
        if ((kinds & Kind.TIME.bit()) == 0) {
            return 0;
        }
        Matcher time = TIME.matcher(value);
        if (!time.matches()
                || !YearMonth.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2)))
                        .isValidDay(Integer.parseInt(time.group(3)))) {
            return 0;
        }
        return Kind.TIME.bit() | (time.group(4) == null ? Kind.DATE.bit() : 0);
    }

    private static long ofBoolean(String value) {
        return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false") ? Kind.BOOLEAN.bit() : 0;
    }

    /// The decimal sign that the column's own values prove.
    Optional<Character> decimalSign() {
        return hasPointOnly == hasCommaOnly ? Optional.empty() : Optional.of(hasPointOnly ? '.' : ',');
    }

    boolean hasUnclearComma() {
        return hasUnclearComma;
    }

    boolean isOfNumbers() {
        return (kinds & Kind.NUMBER.bit()) != 0;
    }

    /// @param sign the decimal sign, if anything shows it
    long kinds(Optional<Character> sign) {
        boolean contradicts =
                sign.map(each -> each == ',' ? hasPointOnly : hasCommaOnly).orElse(hasUnclearComma || hasCommaOnly);
        return contradicts ? kinds & ~Kind.NUMBER.bit() : kinds;
    }
}
