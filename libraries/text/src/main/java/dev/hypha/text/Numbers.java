package dev.hypha.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/// Reads numbers that consist of more than digits, in the forms that people and programs write. The messages of
/// errors are texts that follow "column 2".
final class Numbers {
    /// The largest number up to which a `double` represents each whole number exactly. The same is true for
    /// programs that write whole numbers with a point.
    private static final BigInteger EXACT_MAX = BigInteger.TWO.pow(53);

    /// The largest whole number that spreadsheets show with all digits. Of larger ones they show only the first
    /// digits.
    private static final BigInteger SHOWN_WHOLE_MAX = BigInteger.TEN.pow(11);

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,400}(\\.[0-9]{0,400})?([eE][+-]?[0-9]{1,3})?");
    private static final Pattern GROUPED = Pattern.compile("[+-]?[1-9][0-9]{0,2}([.,'][0-9]{3})+");

    /// The remedy for missing or grouped digits.
    static final String DIGITS = "; write the file with all digits and without separators of thousands";

    private Numbers() {}

    /// Whether a field begins like a number, which names do not.
    static boolean beginsLikeNumber(RowBuffer row, int field) {
        int at = row.begin(field);
        int end = row.end(field);
        byte[] bytes = row.bytes();
        while (at < end && (bytes[at] == ' ' || "+-.,".indexOf(bytes[at]) >= 0)) {
            at++;
        }
        return at < end && bytes[at] >= '0' && bytes[at] <= '9';
    }

    /// Whether a field has only characters that occur in numbers.
    static boolean hasOnlyNumberCharacters(RowBuffer row, int field) {
        for (int at = row.begin(field); at < row.end(field); at++) {
            byte each = row.bytes()[at];
            boolean isSign = each == '-' || each == '+';
            boolean mayHaveSign = at == row.begin(field) || (row.bytes()[at - 1] | 0x20) == 'e';
            if (isSign ? !mayHaveSign : "0123456789.,eE".indexOf(each) < 0) {
                return false;
            }
        }
        return beginsLikeNumber(row, field);
    }

    /// Returns a whole number of 64 bits.
    ///
    /// @throws NumberFormatException with the reason as a text
    static long whole(String text) {
        String number = Texts.trimmed(text);
        if (!NUMBER.matcher(number).matches()) {
            boolean isGrouped = isGrouped(number);
            throw new NumberFormatException(
                    "must be a whole number, was '" + Texts.shown(text) + "'" + (isGrouped ? DIGITS : ""));
        }
        boolean hasExponent = number.indexOf('e') >= 0 || number.indexOf('E') >= 0;
        boolean hasPoint = number.indexOf('.') >= 0;
        BigInteger whole;
        try {
            whole = new BigDecimal(number).toBigIntegerExact();
        } catch (ArithmeticException e) {
            throw new NumberFormatException("must be a whole number, was " + number);
        }
        if (whole.bitLength() >= Long.SIZE) {
            throw new NumberFormatException("must be from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE + ", was "
                    + Texts.shown(number) + "; use smaller numbers");
        }
        BigInteger max = hasExponent ? SHOWN_WHOLE_MAX : EXACT_MAX;
        if ((hasExponent || hasPoint) && whole.abs().compareTo(max) > 0) {
            throw new NumberFormatException(
                    "must have all its digits, and those of " + number + " may be rounded" + DIGITS);
        }
        return whole.longValue();
    }

    /// Whether a number may have separators of thousands, as `1,234` and `1.234`.
    static boolean isGrouped(String number) {
        return GROUPED.matcher(number).matches();
    }
}
