package dev.hypha.text.internal;

import java.util.List;
import java.util.Optional;

/// Finds the decimal sign of a column from its numbers, in whatever order they come. These are the rules of all
/// readers. Not thread safe.
public final class DecimalSign {
    // The first number of each form, or empty.
    private String pointOnly = "";
    private String commaOnly = "";
    private String digitsOnly = "";
    private String ambiguousPoint = "";
    private String ambiguousComma = "";

    /// How a column is read.
    ///
    /// @param sign empty if the column cannot be read without the option
    /// @param doubt what the user must be told; it continues after the name of the column
    public record Reading(Optional<Character> sign, Optional<String> doubt) {}

    /// Takes a number of the column.
    public void add(String number) {
        boolean hasComma = number.indexOf(',') >= 0;
        if (!hasComma && number.indexOf('.') < 0) {
            digitsOnly = first(digitsOnly, number);
            return;
        }
        boolean point = WrittenNumber.fits(number, '.');
        if (point && !hasComma && !pointOnly.isEmpty()) {
            return;
        }
        boolean comma = WrittenNumber.fits(number, ',');
        if (point && comma && hasComma) {
            ambiguousComma = first(ambiguousComma, number);
        } else if (point && comma) {
            ambiguousPoint = first(ambiguousPoint, number);
        } else if (point) {
            pointOnly = first(pointOnly, number);
            ambiguousPoint = "";
        } else if (comma) {
            commaOnly = first(commaOnly, number);
        }
    }

    private static String first(String known, String later) {
        return known.isEmpty() ? later : known;
    }

    /// A few numbers that lead to the same decisions as all so far. Each form has its place, which is empty if no
    /// number had it.
    public List<String> examples() {
        return List.of(pointOnly, commaOnly, digitsOnly, ambiguousPoint, ambiguousComma);
    }

    /// The sign that the column's own numbers prove.
    public Optional<Character> proven() {
        return allows('.') == allows(',') ? Optional.empty() : Optional.of(allows('.') ? '.' : ',');
    }

    /// Whether all numbers can have this sign.
    public boolean allows(char sign) {
        return (sign == ',' ? pointOnly : commaOnly).isEmpty();
    }

    /// Whether a decimal sign makes thousands of a number that could also be a fraction.
    public boolean hasThousandsWith(char sign) {
        return !(sign == ',' ? ambiguousPoint : ambiguousComma).isEmpty();
    }

    /// The option decides, then the column's own numbers, then its type, then other columns, and then the
    /// separator.
    ///
    /// @param isWhole whether the column is declared to have whole numbers
    /// @param ofOthers the sign that another column proves
    public Reading decide(Optional<Character> chosen, boolean isWhole, Optional<Character> ofOthers, char separator) {
        String ambiguous = first(ambiguousComma, ambiguousPoint);
        if (chosen.isPresent() || ambiguous.isEmpty() || (!allows('.') && !allows(','))) {
            return sure(chosen.or(this::proven).orElse('.'));
        }
        if (proven().isPresent()) {
            return unlessOverruling(proven().orElseThrow(), separator);
        }
        char written = ambiguousComma.isEmpty() ? '.' : ',';
        if (isWhole && !digitsOnly.isEmpty()) {
            return doubting(ambiguous, written == ',' ? '.' : ',');
        }
        if (ofOthers.isPresent() && ofOthers.get() != written) {
            return doubting(ambiguous, ofOthers.get());
        }
        if (ofOthers.isEmpty() && !isDecimalAlone(written, separator)) {
            return new Reading(
                    Optional.empty(),
                    Optional.of("has '" + ambiguous + "', which may be a fraction or have a separator of thousands; "
                            + WrittenNumber.choice(ambiguous)));
        }
        // Another column removes no doubt: its 10.2026 may be a month.
        boolean isDoubtful = (written == '.' && separator == ';')
                || (!digitsOnly.isEmpty() && (written == ',' || (separator != ',' && separator != ' ')));
        return isDoubtful ? doubting(ambiguous, written) : unlessOverruling(written, separator);
    }

    /// Whether the sign in `1.200` or `1,200` begins decimals if nothing else is known. Spreadsheets write semicolons
    /// where the comma is the decimal sign.
    public static boolean isDecimalAlone(char written, char separator) {
        return written == '.' || separator == ';';
    }

    /// Names a number that would have another value without the others. These may come from another writer.
    private Reading unlessOverruling(char sign, char separator) {
        String grouped = sign == ',' ? ambiguousPoint : ambiguousComma;
        return !grouped.isEmpty() && isDecimalAlone(sign == ',' ? '.' : ',', separator)
                ? doubting(grouped, sign)
                : sure(sign);
    }

    private static Reading sure(char sign) {
        return new Reading(Optional.of(sign), Optional.empty());
    }

    /// Reads an ambiguous number with a sign, and says so.
    public static Reading doubting(String number, char sign) {
        return new Reading(
                Optional.of(sign),
                Optional.of("has '" + number + "', which is read as "
                        + WrittenNumber.shortest(
                                WrittenNumber.read(number, sign).orElseThrow()) + "; "
                        + WrittenNumber.choice(number)));
    }
}
