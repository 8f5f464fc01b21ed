package dev.hypha.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
        SeparatorTrial semicolons = SeparatorTrial.of(rows, Separator.SEMICOLON, rowsMax);
        SeparatorTrial bars = SeparatorTrial.of(rows, Separator.BAR, rowsMax);
        boolean areTabsText = !tabs.dividesFirstRow()
                && (!tabs.fits() || tabs.dividesOneRow())
                && Stream.of(commas, semicolons, bars).anyMatch(each -> each.fits() && each.dividesFirstRow());
        if (tabs.divides() && !areTabsText) {
            if (commas.fits() && commas.isBesideBlanks() && commas.isOfNumbers()) {
                return Optional.of(Separator.COMMA);
            }
            boolean isAligned = !tabs.fits() || tabs.hasEmptyColumn();
            return Optional.of(isAligned && blanks.fits() ? Separator.BLANKS : Separator.TAB);
        }
        // Names seldom contain a separator, whatever the cells below them do.
        if (semicolons.beginsAbove(commas) && semicolons.beginsAbove(bars)) {
            return Optional.of(Separator.SEMICOLON);
        } else if (bars.beginsAbove(commas) && bars.beginsAbove(semicolons)) {
            return Optional.of(Separator.BAR);
        } else if (commas.beginsAbove(semicolons) && commas.beginsAbove(bars) && !commas.isBetweenDigits()) {
            return Optional.of(Separator.COMMA);
        }
        for (Separator each : List.of(Separator.BAR, Separator.SEMICOLON)) {
            SeparatorTrial tally = each.equals(Separator.BAR) ? bars : semicolons;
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
        while (titles < top.size() && width > 1 && isTitle(top.subList(titles, top.size()))) {
            titles++;
        }
        boolean hasNumbersBelow = top.stream().skip(titles + 1L).anyMatch(Row::hasNumbers);
        boolean isHeader = titles < top.size()
                && chosen.orElse(hasNumbersBelow && !top.get(titles).hasNumbers());
        return isHeader ? new Layout(titles, top.get(titles).names()) : new Layout(0, List.of());
    }

    /// @param rows a row, and those below it
    private static boolean isTitle(List<Row> rows) {
        Row row = rows.getFirst();
        String first = row.names().getFirst();
        Optional<Row> next = rows.stream()
                .skip(1)
                .filter(each -> !each.names().getFirst().startsWith("#"))
                .findFirst();
        boolean isAboveHeader = next.filter(each -> !each.hasNumbers()).isPresent()
                && rows.getLast().hasNumbers()
                && rows.stream()
                                .skip(1)
                                .filter(each -> !each.hasNumbers()
                                        && each.filled() > 1
                                        && !each.names().getFirst().startsWith("#"))
                                .distinct()
                                .count()
                        == 1;
        if (first.startsWith("#")
                && next.filter(each -> !each.hasNumbers()
                                && ((isAboveHeader
                                                && first.startsWith("# ")
                                                && each.filled() == each.names().size())
                                        || each.filled() > row.names().size()))
                        .isPresent()) {
            return true;
        }
        // pandas leaves the name of its index empty.
        boolean namesOneColumn = first.isEmpty()
                && row.names().size() == 2
                && rows.getLast().names().size() == 2
                && !isAboveHeader;
        return row.filled() == 1 && !row.hasNumbers() && !namesOneColumn;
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
