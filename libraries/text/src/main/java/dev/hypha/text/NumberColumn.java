package dev.hypha.text;

import java.util.Optional;

/// The numbers of one column, from [RowFields#numberColumn]. Those above a number can show that its point separates
/// thousands, as for [TextRows]. Not thread safe.
///
/// Methods throw [NumberFormatException] for a text that is no number or is ambiguous; the message continues after a
/// field's name.
public final class NumberColumn {
    private final Decimals decimals;
    private boolean hasDoubted;

    NumberColumn(Decimals decimals) {
        this.decimals = decimals;
    }

    /// Returns a number with a point as its decimal sign. A text without a point or a comma is not checked.
    public String withPoint(String field) {
        String number = withHyphen(field);
        if (number.indexOf('.') < 0 && number.indexOf(',') < 0) {
            if (!number.isEmpty() && Character.isDigit(number.charAt(number.length() - 1))) {
                decimals.addDigitsOnly();
            }
            return number;
        }
        return decimals.withPoint(number);
    }

    /// As [#withPoint], for a column of whole numbers.
    public String wholeWithPoint(String field) {
        return field.indexOf('.') < 0 && field.indexOf(',') < 0
                ? withPoint(field)
                : decimals.wholeWithPoint(withHyphen(field));
    }

    /// How else a field that [#wholeWithPoint] has accepted could be read; it continues after the name of its line.
    public Optional<String> doubtOfWhole(String field) {
        return takesDigits() && field.endsWith(",000") ? decimals.doubtOfWhole(withHyphen(field)) : Optional.empty();
    }

    /// How else the numbers so far could be read; it continues after the name of the column. Only the first doubt is
    /// returned, and only once.
    public Optional<String> takeDoubt() {
        Optional<String> doubt = hasDoubted ? Optional.empty() : decimals.doubt();
        hasDoubted |= doubt.isPresent();
        return doubt;
    }

    /// Whether a field such as `1.200` has two meanings, and the numbers so far do not choose one.
    public boolean leavesOpen(String field) {
        return decimals.leavesOpen(withHyphen(field));
    }

    /// Whether a field is a number that [#withPoint] and [#wholeWithPoint] return as it is, without learning from it.
    /// Any thread may ask: what is true once stays so.
    ///
    /// @param mayHaveDecimals false for a column of whole numbers
    public boolean isPlain(byte[] bytes, int from, int to, boolean mayHaveDecimals) {
        int first = from < to && bytes[from] == '-' ? from + 1 : from;
        int point = digitsEnd(bytes, first, to);
        if (point == to || point == first) {
            return point > first && takesDigits();
        }
        return mayHaveDecimals
                && bytes[point] == '.'
                && point + 1 < to
                && digitsEnd(bytes, point + 1, to) == to
                && decimals.isPointPlain(bytes, first, point, to);
    }

    /// Whether [#isPlain] is true for all numbers without decimals.
    public boolean takesDigits() {
        return decimals.hasDigitsOnly();
    }

    private static int digitsEnd(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at;
    }

    /// Programs write a real minus sign in Swedish, Norwegian and Finnish.
    private static String withHyphen(String field) {
        return field.startsWith("−") ? "-" + field.substring(1) : field;
    }
}
