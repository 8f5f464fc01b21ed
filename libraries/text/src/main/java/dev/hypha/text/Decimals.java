package dev.hypha.text;

import dev.hypha.text.internal.DecimalSign;
import dev.hypha.text.internal.WrittenNumber;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads numbers one by one, for readers that cannot wait for the rows below: [DecimalSign] judges each by those
/// above it. A number is refused if they leave it open, or if it shows that one of them was misread. Not thread safe.
final class Decimals {
    private static final double[] POWERS = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    /// Matches a decimal comma, which has digits on both sides. Other commas may be separators.
    private static final Pattern WITH_COMMA = Pattern.compile("[+-]?[0-9]+,[0-9]+([eE][+-]?[0-9]+)?");

    private static final char OPEN = 0;

    private final Optional<Character> chosen;
    private final char separator;
    private final DecimalSign above = new DecimalSign();
    private boolean hasDigitsOnly;

    /// Whether a further number such as `0.5` teaches nothing.
    private boolean knowsPoint;

    /// The sign with which groups of three digits are read. It never changes once it is set.
    private char settled = OPEN;

    /// The number that has set it.
    private String settledBy = "";

    /// @param chosen the decimal sign, if the user has set it
    Decimals(Optional<Character> chosen, Separator separator) {
        this.chosen = chosen;
        this.separator = separator.sign();
        this.settled = chosen.orElse(OPEN);
        this.knowsPoint = settled == '.';
    }

    /// Returns the number in a field, without creating an object.
    ///
    /// @return NaN if the field has anything but digits and a point, or more than 15 of them
    double plain(byte[] bytes, int begin, int end) {
        if (end - begin > POWERS.length || begin == end) {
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
            hasDigitsOnly = true;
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
        return mayBeGroup ? settled == '.' : knowsPoint;
    }

    /// Says that the column has a number without a point or a comma.
    void addDigitsOnly() {
        hasDigitsOnly = true;
    }

    boolean hasDigitsOnly() {
        return hasDigitsOnly;
    }

    /// Whether a number has two meanings, and those so far do not choose one.
    boolean leavesOpen(String number) {
        return settled == OPEN && above.proven().isEmpty() && Numbers.isGrouped(number);
    }

    /// Returns a number with a point as its decimal sign. Between semicolons, a point that may separate thousands is
    /// refused.
    String withPoint(String text) {
        String number = Texts.trimmed(text);
        if (separator == ';' && leavesOpen(number) && isAmbiguous(number) && number.contains(".")) {
            throw ambiguous(number, "");
        }
        String plain = read(number);
        var _ = parse(plain, text);
        return plain;
    }

    /// Returns the number in a text. Its callers may never ask for a doubt, so `0,5` alone makes no thousand of
    /// `1.125`.
    ///
    /// @throws NumberFormatException with the reason as a text that follows "column 2"
    double of(String text) {
        String number = Texts.trimmed(text);
        if (settled == OPEN && !above.allows('.') && number.contains(".") && isAmbiguous(number)) {
            throw ambiguous(number, ", and a number above it has a decimal comma");
        }
        return parse(read(number), text);
    }

    private String read(String number) {
        if (number.indexOf('.') < 0 && number.indexOf(',') < 0) {
            hasDigitsOnly = true;
            return number;
        }
        boolean isAmbiguous = isAmbiguous(number);
        char sign = chosen.orElseGet(() -> isAmbiguous ? signOfAmbiguous(number) : signOfClear(number));
        boolean hasGroups = number.indexOf(sign == ',' ? '.' : ',') >= 0;
        Optional<String> plain = hasGroups
                ? WrittenNumber.read(number, sign)
                : Optional.of(number.replace(',', '.'))
                        .filter(_ -> sign == '.' || WITH_COMMA.matcher(number).matches());
        if (plain.isEmpty()) {
            String option = ", and the option 'decimal' is " + (sign == ',' ? "comma" : "point");
            throw refusal(number, (chosen.isPresent() ? option : "") + Numbers.DIGITS);
        }
        if (chosen.isEmpty()) {
            if (hasGroups && !above.allows(sign)) {
                throw ambiguous(number, ", and a number above it has the other decimal sign");
            }
            learn(number, sign, isAmbiguous || hasGroups);
        }
        return plain.get();
    }

    private static boolean isAmbiguous(String number) {
        return Numbers.isGrouped(number) && WrittenNumber.fits(number, '.') && WrittenNumber.fits(number, ',');
    }

    private static char signOfClear(String number) {
        boolean isCommaLast = number.lastIndexOf(',') > number.lastIndexOf('.');
        char last = isCommaLast ? ',' : '.';
        boolean isRepeated = number.indexOf(last) != number.lastIndexOf(last);
        return isCommaLast != isRepeated ? ',' : '.';
    }

    private char signOfAmbiguous(String number) {
        char written = number.contains(",") ? ',' : '.';
        // People type 0.5 into sheets with decimal commas, so it makes no thousand of 1,125 between semicolons.
        if (written == ',' && separator == ';' && settled != '.') {
            return written;
        }
        return above.proven()
                .or(() -> Optional.of(written)
                        .filter(it -> above.allows(it) && DecimalSign.isDecimalAlone(it, separator)))
                .orElseThrow(() -> ambiguous(number, ""));
    }

    private void learn(String number, char sign, boolean settles) {
        if (settled != OPEN && sign != settled && (settles || sign == ',')) {
            throw ambiguous(number, ", and '" + Texts.shown(settledBy) + "' above it has the other decimal sign");
        }
        // A number with only the sign that is proven already would change nothing, and most numbers are such.
        if (settles || above.allows(sign == ',' ? '.' : ',')) {
            above.add(number);
        }
        knowsPoint = !above.allows(',');
        if (settles && settled == OPEN) {
            settled = sign;
            settledBy = number;
        }
    }

    /// How else the numbers so far could be read; it continues after the name of their column.
    Optional<String> doubt() {
        if (settledBy.isEmpty()) {
            return Optional.empty();
        }
        if (hasDigitsOnly) {
            above.add("0");
        }
        return (!above.allows(settled) && isAmbiguous(settledBy)
                        ? DecimalSign.doubting(settledBy, settled)
                        : above.decide(chosen, false, Optional.empty(), separator))
                .doubt();
    }

    /// Refuses a whole number such as `1.000` if it may be a thousand. A program that writes 1 like that gives all
    /// numbers of a column their decimals.
    ///
    /// @param hasPlain whether the column has numbers without decimals
    void checkWhole(String text, boolean hasPlain) {
        if (text.indexOf('.') < 0 || !Numbers.isGrouped(Texts.trimmed(text))) {
            return;
        }
        if (settled == ',' || (chosen.isEmpty() && (hasPlain || !above.allows('.')))) {
            throw new NumberFormatException("may have a separator of thousands, was '" + Texts.shown(text) + "'"
                    + Numbers.DIGITS + ", or set the option 'decimal' to point if these are decimals");
        }
    }

    /// As [#withPoint], but refuses `1.000` if it may be a thousand.
    String wholeWithPoint(String text) {
        if (chosen.isEmpty() && above.allows('.') && isAmbiguous(Texts.trimmed(text))) {
            checkWhole(text, hasDigitsOnly);
        }
        return withPoint(text);
    }

    /// Names both readings of `45,000` below whole numbers without decimals.
    Optional<String> doubtOfWhole(String text) {
        String number = Texts.trimmed(text);
        return chosen.isEmpty() && settled != '.' && Numbers.isGrouped(number)
                ? Optional.of(
                        "has '" + number + "', whose comma is read as a decimal sign; " + WrittenNumber.choice(number))
                : Optional.empty();
    }

    private static double parse(String plain, String text) {
        try {
            return Double.parseDouble(plain);
        } catch (NumberFormatException e) {
            throw refusal(text, "");
        }
    }

    private static NumberFormatException refusal(String text, String more) {
        return new NumberFormatException("must be a number, was '" + Texts.shown(text) + "'" + more);
    }

    private static NumberFormatException ambiguous(String number, String why) {
        return new NumberFormatException("may be a fraction or have separators of thousands, was '"
                + Texts.shown(number) + "'" + why + "; " + WrittenNumber.choice(number));
    }
}
