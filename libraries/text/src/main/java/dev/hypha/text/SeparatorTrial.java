package dev.hypha.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Tries one separator on some rows, and records the properties of the resulting fields.
final class SeparatorTrial {
    private final List<Boolean> used = new ArrayList<>();
    private int rows;
    private int width;
    private int divided;
    private int rowsAbove;
    private int firstWidth;
    private int likeFirst;
    private boolean isRegular = true;
    private boolean isBetweenDigits = true;
    private boolean isBesideBlanks = true;
    private boolean isFirstOfNumbers;
    private boolean dividesFirstRow;
    private boolean isRestOfNumbers = true;

    private SeparatorTrial() {}

    /// Tries a separator on the next rows.
    static SeparatorTrial of(RowBuffer rows, Separator separator, int rowsMax) throws IOException {
        SeparatorTrial tally = new SeparatorTrial();
        rows.use(separator);
        rows.lookAhead(rowsMax, () -> tally.add(rows));
        return tally;
    }

    private void add(RowBuffer row) {

        isRegular &= !row.hasStrayQuote()
                && (width <= 1 || row.size() == width); // rows above may be titles, which have one field
        width = Math.max(width, row.size());
        divided += row.size() > 1 ? 1 : 0;
        rowsAbove += divided == 0 ? 1 : 0;
        firstWidth = firstWidth > 1 ? firstWidth : row.size();
        likeFirst += row.size() > 1 && row.size() == firstWidth ? 1 : 0;
        boolean ofNumbers = true;
        for (int field = 0; field < row.size(); field++) {
            boolean isEmpty = row.begin(field) == row.end(field);
            ofNumbers &= isEmpty || Numbers.hasOnlyNumberCharacters(row, field);
            if (field == used.size()) {
                used.add(false);
            }
            used.set(field, used.get(field) || !isEmpty);
            if (field > 0) {
                boolean isTight = row.end(field - 1) + 1 == row.begin(field);
                isBesideBlanks &= !isTight && !row.isQuoted(field) && !row.isQuoted(field - 1);
                isBetweenDigits &= isTight && isDigit(row, row.end(field - 1) - 1) && isDigit(row, row.begin(field));
            }
        }
        if (rows++ == 0) {
            isFirstOfNumbers = ofNumbers;
            dividesFirstRow = row.size() > 1;
        } else {
            isRestOfNumbers &= ofNumbers;
        }
    }

    private static boolean isDigit(RowBuffer row, int at) {
        return at >= 0 && row.bytes()[at] >= '0' && row.bytes()[at] <= '9';
    }

    /// Whether the separator occurs at all.
    boolean divides() {
        return width > 1;
    }

    /// Whether it occurs in the first row, which may be the header.
    boolean dividesFirstRow() {
        return dividesFirstRow;
    }

    /// Whether it divides a row above the first with another separator, as a header, and most rows below alike.
    boolean beginsAbove(SeparatorTrial other) {
        // A title may have a comma too, but the header below it then has none.
        return rowsAbove < other.rowsAbove
                && dividesMostAlike()
                && (divided == rows - rowsAbove || !(other.fits() || other.dividesMostAlike()));
    }

    private boolean dividesMostAlike() {
        return likeFirst > 1 && 2 * likeFirst > rows - rowsAbove;
    }

    /// Whether it divides all rows into the same number of fields.
    boolean fits() {
        return divides() && isRegular;
    }

    /// Whether it is always directly between two digits, like a decimal comma.
    boolean isBetweenDigits() {
        return isBetweenDigits;
    }

    /// Whether it always has blanks beside it.
    boolean isBesideBlanks() {
        return isBesideBlanks;
    }

    /// Whether the fields are numbers, except those of the first row, which may be names.
    boolean isOfNumbers() {
        return rows == 1 ? isFirstOfNumbers : isRestOfNumbers;
    }

    /// Whether a column before the last one is empty in each row. This happens if two adjacent separators mean the
    /// same as one.
    boolean hasEmptyColumn() {
        return used.subList(0, Math.max(used.size() - 1, 0)).contains(false);
    }

    /// Whether it occurs in only one row.
    boolean dividesOneRow() {
        return divided == 1;
    }
}
