package dev.hypha.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The layout of a text file, as determined from its first rows.
///
/// @param titles the number of rows above the header
/// @param header the names of columns; empty if there are none
record Layout(int titles, List<String> header) {
    private static final int ROWS_MAX = 100;

    /// Determines the separator of the next rows.
    ///
    /// @return empty if two separators are equally possible
    static Optional<Separator> separator(RowBuffer rows) throws IOException {
        return separator(rows, ROWS_MAX);
    }

    /// The separator that fits the next rows as well as the comma, if [#separator] finds none.
    static Separator rivalOfComma(RowBuffer rows) throws IOException {
        return SeparatorTrial.of(rows, Separator.BAR, ROWS_MAX).divides() ? Separator.BAR : Separator.SEMICOLON;
    }

    /// Determines the separator of the next row alone.
    static Optional<Separator> separatorOfNext(RowBuffer rows) throws IOException {
        return separator(rows, 1);
    }

    private static Optional<Separator> separator(RowBuffer rows, int rowsMax) throws IOException {
        SeparatorTrial tabs = SeparatorTrial.of(rows, Separator.TAB, rowsMax);
        SeparatorTrial commas = SeparatorTrial.of(rows, Separator.COMMA, rowsMax);
        SeparatorTrial blanks = SeparatorTrial.of(rows, Separator.BLANKS, rowsMax);
        if (tabs.divides()) {
            if (commas.fits() && commas.isBesideBlanks() && commas.isOfNumbers()) {
                return Optional.of(Separator.COMMA);
            }
            boolean isAligned = !tabs.fits() || tabs.hasEmptyColumn();
            return Optional.of(isAligned && blanks.fits() ? Separator.BLANKS : Separator.TAB);
        }
        for (Separator each : List.of(Separator.BAR, Separator.SEMICOLON)) {
            SeparatorTrial tally = SeparatorTrial.of(rows, each, rowsMax);
            if (tally.divides()) {
                boolean isClear = !commas.divides() || commas.isBetweenDigits() || tally.fits() != commas.fits();
                return !isClear
                        ? Optional.of(Separator.COMMA)
                                .filter(_ -> commas.fits() && commas.dividesFirstRow() && !tally.dividesFirstRow())
                        : Optional.of(
                                commas.divides() && !commas.isBetweenDigits() && !tally.fits()
                                        ? Separator.COMMA
                                        : each);
            }
        }
        boolean areDecimals = commas.isBetweenDigits() && blanks.fits() && blanks.isOfNumbers();
        return Optional.of(commas.divides() && !areDecimals ? Separator.COMMA : Separator.BLANKS);
    }

    /// Finds the row with the names of columns, and the titles above it.
    ///
    /// A header contains no numbers, but rows below it do. A title is the only field of its row.
    ///
    /// @param chosen whether there is a header, if the user has set it
    static Layout of(RowBuffer rows, Optional<Boolean> chosen) throws IOException {
        List<Row> top = new ArrayList<>();
        rows.lookAhead(ROWS_MAX, () -> top.add(Row.of(rows)));
        int width = top.stream().mapToInt(Row::filled).max().orElse(0);
        int titles = 0;
        while (titles < top.size()
                && width > 1
                && top.get(titles).filled() == 1
                && !top.get(titles).hasNumbers()) {
            titles++;
        }
        boolean hasNumbersBelow = top.stream().skip(titles + 1L).anyMatch(Row::hasNumbers);
        boolean isHeader = titles < top.size()
                && chosen.orElse(hasNumbersBelow && !top.get(titles).hasNumbers());
        return isHeader ? new Layout(titles, top.get(titles).names()) : new Layout(0, List.of());
    }

    private record Row(int filled, boolean hasNumbers, List<String> names) {
        static Row of(RowBuffer row) {
            int filled = 0;
            boolean hasNumbers = false;
            List<String> names = new ArrayList<>();
            for (int field = 0; field < row.size(); field++) {
                filled += row.begin(field) < row.end(field) ? 1 : 0;
                hasNumbers |= Numbers.beginsLikeNumber(row, field);
                names.add(Texts.lenient(row, field));
            }
            return new Row(filled, hasNumbers, names);
        }
    }
}
