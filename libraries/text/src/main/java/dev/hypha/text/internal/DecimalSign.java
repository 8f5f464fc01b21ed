package dev.hypha.text.internal;

import java.util.Optional;

/// Finds the decimal sign of a column from all its numbers. Not thread safe.
public final class DecimalSign {
    private boolean hasPointOnly;
    private boolean hasCommaOnly;
    private boolean hasDigitsOnly;

    /// A number that both signs allow; one with a comma, if there is any.
    private String unclear = "";

    /// How a column is read.
    ///
    /// @param sign empty if the column cannot be read without the option
    /// @param doubt what the user must be told; it continues after the name of the column
    public record Reading(Optional<Character> sign, Optional<String> doubt) {}

    /// Takes a number of the column.
    public void add(String number) {
        if (number.indexOf('.') < 0 && number.indexOf(',') < 0) {
            hasDigitsOnly = true;
            return;
        }
        boolean point = WrittenNumber.fits(number, '.');
        boolean comma = (!point || !hasPointOnly) && WrittenNumber.fits(number, ',');
        hasPointOnly |= point && !comma;
        hasCommaOnly |= comma && !point;
        if (point && comma) {
            addUnclear(number);
        }
    }

    /// Takes the numbers of later rows.
    public void addAll(DecimalSign later) {
        if (!hasPointOnly) { // as in add
            addUnclear(later.unclear);
        }
        hasPointOnly |= later.hasPointOnly;
        hasCommaOnly |= later.hasCommaOnly;
        hasDigitsOnly |= later.hasDigitsOnly;
    }

    private void addUnclear(String number) {
        if (unclear.isEmpty() || (number.contains(",") && !unclear.contains(","))) {
            unclear = number;
        }
    }

    /// The sign that the column's own numbers prove.
    public Optional<Character> proven() {
        return hasPointOnly == hasCommaOnly ? Optional.empty() : Optional.of(hasPointOnly ? '.' : ',');
    }

    /// Whether all numbers can have this sign.
    public boolean allows(char sign) {
        return !(sign == ',' ? hasPointOnly : hasCommaOnly);
    }

    /// The option decides, then the column's own numbers, then its type, then other columns, and then the
    /// separator.
    ///
    /// @param isWhole whether the column is declared to have whole numbers
    /// @param ofOthers the sign that another column of the file proves
    public Reading decide(Optional<Character> chosen, boolean isWhole, Optional<Character> ofOthers, char separator) {
        Optional<Character> sure = chosen.or(this::proven);
        if (sure.isPresent() || unclear.isEmpty()) {
            return new Reading(Optional.of(sure.orElse('.')), Optional.empty());
        }
        char written = unclear.contains(",") ? ',' : '.';
        if (isWhole && hasDigitsOnly) {
            return doubting(written == ',' ? '.' : ',');
        }
        if (ofOthers.isPresent()) {
            return ofOthers.get() == written ? new Reading(ofOthers, Optional.empty()) : doubting(ofOthers.get());
        }
        if (written == ',' && separator != ';') {
            return new Reading(
                    Optional.empty(),
                    Optional.of("has '" + unclear + "', which may be a fraction or have a separator of thousands; "
                            + WrittenNumber.choice(unclear)));
        }
        // Spreadsheets write semicolons where the comma is the decimal sign.
        boolean isDoubtful =
                (written == '.' && separator == ';') || (hasDigitsOnly && separator != ',' && separator != ' ');
        return isDoubtful ? doubting(written) : new Reading(Optional.of(written), Optional.empty());
    }

    private Reading doubting(char sign) {
        return new Reading(
                Optional.of(sign),
                Optional.of("has '" + unclear + "', which is read as "
                        + WrittenNumber.shortest(
                                WrittenNumber.read(unclear, sign).orElseThrow()) + "; "
                        + WrittenNumber.choice(unclear)));
    }
}
