package dev.hypha.text;

import dev.hypha.text.internal.WrittenNumber;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads numbers with decimals after a point or a comma. An option, or the numbers themselves, determine which sign
/// groups thousands and which one starts the decimals. If neither does, the number is refused. Not thread safe.
final class Decimals {
    private static final double[] POWERS = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    /// Matches a decimal comma, which has digits on both sides. Other commas may be separators.
    private static final Pattern WITH_COMMA = Pattern.compile("[+-]?[0-9]+,[0-9]+([eE][+-]?[0-9]+)?");

    private static final long UNKNOWN_LINE = Long.MAX_VALUE;

    private final Optional<Character> chosen;
    private final boolean isCommaLikely;
    private final boolean isPointPlain;
    private long commaLine;
    private long groupLine;

    /// @param chosen the decimal sign, if the user has set it
    /// @param separator the separator of fields; if it is a semicolon, the comma is the decimal sign
    Decimals(Optional<Character> chosen, Separator separator) {
        this.chosen = chosen;
        this.isCommaLikely = separator.equals(Separator.SEMICOLON);
        this.isPointPlain = !chosen.equals(Optional.of(','));
    }

    /// Returns the number in a field, without creating an object.
    ///
    /// @return NaN if the field has anything but digits and a point, or more than 15 of them
    double plain(byte[] bytes, int begin, int end) {
        if (end - begin > POWERS.length || begin == end || !isPointPlain) {
            return Double.NaN;
        }
        long digits = 0;
        int point = end;
        for (int at = begin; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9) {
                digits = digits * 10 + digit;
            } else if (bytes[at] == '.' && point == end) {
                point = at;
            } else {
                return Double.NaN;
            }
        }
        if (point == end) {
            return digits;
        }
        int decimals = end - point - 1;
        if (point == begin || decimals == 0 || !isPointPlain(bytes, begin, point, end)) {
            return Double.NaN;
        }
        return digits / POWERS[decimals]; // both operands are exact, so the result is rounded only once
    }

    /// Whether the point between some digits starts their decimals, and says nothing new about the other numbers.
    boolean isPointPlain(byte[] bytes, int begin, int point, int end) {
        boolean mayBeGroup = end - point - 1 == 3 && point - begin <= 3 && bytes[begin] != '0';
        return isPointPlain && (!mayBeGroup || (groupLine != 0 && commaLine == 0));
    }

    /// Returns a number with a point as its decimal sign, for readers that cannot wait for the rows below. So in a file
    /// with semicolons, a point that may separate thousands is refused.
    String withPoint(String text) {
        String number = Texts.trimmed(text);
        Optional<String> plain = withoutGroups(number, UNKNOWN_LINE);
        if (plain.isPresent()) {
            return plain.get();
        }
        if (chosen.isEmpty() && isCommaLikely && number.contains(".") && Numbers.isGrouped(number)) {
            throw ambiguous(number, "");
        }
        var _ = of(number, UNKNOWN_LINE);
        return number.replace(',', '.');
    }

    /// Refuses a whole number such as `1.000` if it may be a thousand. A program that writes 1 like that gives all
    /// numbers of a column their decimals.
    ///
    /// @param hasPlain whether the column has numbers without decimals
    void checkWhole(String text, boolean hasPlain) {
        if (text.indexOf('.') < 0 || !Numbers.isGrouped(Texts.trimmed(text))) {
            return;
        }
        if (chosen.map(sign -> sign == ',').orElse(hasPlain || commaLine != 0)) {
            throw new NumberFormatException("may have a separator of thousands, was '" + Texts.shown(text) + "'"
                    + Numbers.DIGITS + ", or set the option 'decimal' to point if these are decimals");
        }
    }

    /// Reads a number with separators of thousands, if the option or its own decimals show which these are.
    private Optional<String> withoutGroups(String number, long line) {
        char sign = chosen.orElse(number.lastIndexOf(',') > number.lastIndexOf('.') ? ',' : '.');
        if (number.indexOf(sign == ',' ? '.' : ',') < 0) {
            return Optional.empty();
        }
        Optional<String> plain = WrittenNumber.read(number, sign);
        if (plain.isPresent() && chosen.isEmpty()) {
            if (sign == ',' ? groupLine > 0 : commaLine > 0) {
                throw ambiguous(
                        number, ", and " + name(Math.max(groupLine, commaLine)) + " has the other decimal sign");
            }
            commaLine = sign == ',' && commaLine == 0 ? line : commaLine;
            groupLine = sign == '.' && groupLine == 0 ? line : groupLine;
        }
        return plain;
    }

    /// As [#withPoint], but refuses `1.000` if it may be a thousand.
    String wholeWithPoint(String text, boolean hasPlain) {
        if (chosen.isEmpty()) {
            checkWhole(text, hasPlain);
        }
        return withPoint(text);
    }

    /// Names both readings of `45,000` below whole numbers without decimals.
    Optional<String> doubtOfWhole(String text) {
        String number = Texts.trimmed(text);
        return chosen.isEmpty() && Numbers.isGrouped(number)
                ? Optional.of(
                        "has '" + number + "', whose comma is read as a decimal sign; " + WrittenNumber.choice(number))
                : Optional.empty();
    }

    private static String name(long line) {
        return line == UNKNOWN_LINE ? "a row above" : "line " + line;
    }

    /// Returns the number in a text.
    ///
    /// @throws NumberFormatException with the reason as a text that follows "column 2"
    double of(String text, long line) {
        String number = Texts.trimmed(text);
        Optional<String> plain = withoutGroups(number, line);
        if (plain.isPresent()) {
            return Double.parseDouble(plain.get());
        }
        boolean hasComma = number.indexOf(',') >= 0;
        boolean hasPoint = number.indexOf('.') >= 0;
        boolean isGrouped = Numbers.isGrouped(number);
        if (hasComma && !WITH_COMMA.matcher(number).matches()) {
            throw refusal(text, Numbers.DIGITS);
        }
        if (hasComma) {
            if (chosen.equals(Optional.of('.'))) {
                throw refusal(text, ", and the option 'decimal' is point" + Numbers.DIGITS);
            } else if (chosen.isEmpty() && isGrouped && !isCommaLikely) {
                throw ambiguous(text, "");
            } else if (chosen.isEmpty() && groupLine > 0) {
                throw ambiguous(text, ", and " + name(groupLine) + " has a point in this position");
            }
            commaLine = commaLine == 0 ? line : commaLine;
        } else if (hasPoint) {
            if (chosen.equals(Optional.of(','))) {
                throw refusal(text, ", and the option 'decimal' is comma" + Numbers.DIGITS);
            } else if (chosen.isEmpty() && isGrouped && commaLine > 0) {
                throw ambiguous(text, ", and " + name(commaLine) + " has a decimal comma");
            }
            groupLine = isGrouped && groupLine == 0 ? line : groupLine;
        }
        try {
            return Double.parseDouble(number.replace(',', '.'));
        } catch (NumberFormatException e) {
            throw refusal(text, "");
        }
    }

    private static NumberFormatException refusal(String text, String more) {
        return new NumberFormatException("must be a number, was '" + Texts.shown(text) + "'" + more);
    }

    private static NumberFormatException ambiguous(String text, String why) {
        return new NumberFormatException("may be a fraction or have separators of thousands, was '" + Texts.shown(text)
                + "'" + why + "; " + WrittenNumber.choice(Texts.trimmed(text)));
    }
}
