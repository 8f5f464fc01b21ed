package dev.hypha.sql.duckdb.internal.child;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks that all numbers of a column fit a type. It does so for both decimal signs, because the column's sign is
/// known only after its last row. Not thread safe.
final class NumberRange {
    private static final Pattern DECIMAL = Pattern.compile("DECIMAL\\((\\d{1,2}),(\\d{1,2})\\)");

    /// Numbers with more decimals are left to DuckDB.
    private static final int SCALE_MAX = 38;

    /// With the scale of the type.
    private final BigDecimal largest;

    private final int wholeDigits;

    /// A whole part below it fits, however the decimals and the double itself are rounded.
    private final double safe;

    private boolean fitsWithPoint = true;
    private boolean fitsWithComma = true;

    private NumberRange(BigDecimal largest) {
        this.largest = largest;
        wholeDigits = largest.precision() - largest.scale();
        safe = largest.toBigInteger().doubleValue() * (1 - 1e-12);
    }

    /// Returns empty unless the type is `INTEGER` or a `DECIMAL`. The kinds of a column tell the others.
    static Optional<NumberRange> of(String type) {
        return type.equals("BIGINT") ? Optional.empty() : largestOf(type).map(NumberRange::new);
    }

    /// Whether the outer type has room for all numbers of the inner one, however they are rounded.
    static boolean contains(String outer, String inner) {
        return largestOf(inner)
                .flatMap(own -> largestOf(outer).filter(other -> other.compareTo(own.add(BigDecimal.ONE)) >= 0))
                .isPresent();
    }

    private static Optional<BigDecimal> largestOf(String type) {
        Matcher decimal = DECIMAL.matcher(type);
        if (decimal.matches()) {
            return Optional.of(BigDecimal.TEN
                    .pow(Integer.parseInt(decimal.group(1)))
                    .subtract(BigDecimal.ONE)
                    .movePointLeft(Integer.parseInt(decimal.group(2))));
        }
        return switch (type) {
            case "INTEGER" -> Optional.of(BigDecimal.valueOf(Integer.MAX_VALUE));
            case "BIGINT" -> Optional.of(BigDecimal.valueOf(Long.MAX_VALUE));
            default -> Optional.empty();
        };
    }

    /// Whether each number of so many characters fits, if it has no exponent.
    boolean hasRoomFor(int length) {
        return length < wholeDigits;
    }

    void add(String number) {
        fitsWithPoint = fitsWithPoint && fits(number, '.');
        fitsWithComma = fitsWithComma && fits(number, ',');
    }

    void addAll(NumberRange later) {
        fitsWithPoint &= later.fitsWithPoint;
        fitsWithComma &= later.fitsWithComma;
    }

    boolean allFit(boolean hasDecimalComma) {
        return hasDecimalComma ? fitsWithComma : fitsWithPoint;
    }

    private boolean fits(String number, char sign) {
        double whole = 0;
        boolean isFraction = false;
        for (int at = 0; at < number.length(); at++) {
            char each = number.charAt(at);
            if (each > '9') { // DuckDB refuses some exponents that fit, as in 0.001e5, so it must judge them itself
                return false;
            }
            isFraction |= each == sign;
            whole = isFraction || each < '0' ? whole : 10 * whole + (each - '0');
        }
        return whole < safe || fitsExactly(number, sign);
    }

    private boolean fitsExactly(String number, char sign) {
        try {
            BigDecimal value =
                    new BigDecimal(number.replace(sign == '.' ? "," : ".", "").replace(',', '.'));
            return Math.abs(value.scale()) <= SCALE_MAX
                    && value.abs()
                                    .setScale(largest.scale(), RoundingMode.HALF_UP)
                                    .compareTo(largest)
                            <= 0;
        } catch (NumberFormatException e) { // a number with the other sign
            return false;
        }
    }
}
