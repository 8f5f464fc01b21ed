package dev.hypha.graph.internal.edges;

import dev.hypha.text.TextRows;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// The columns of a file that nothing names: the first ones that are not empty. Checks that all rows have the same
/// form if others are left out, because rows of different lengths are lists of neighbours or have lost a cell. For
/// one scan.
final class FirstColumns {
    private final int[] fields;
    private final int end;
    private final String remedy;

    /// The most filled columns of a row so far, and the fewest columns, each with its line.
    private int widest;

    private long widestLine;
    private int narrowest = Integer.MAX_VALUE;
    private long narrowestLine;
    private Optional<String> firstWithMore = Optional.empty();

    /// Finds the columns in the current row.
    ///
    /// Empty columns are passed over only at the start, or if as many stand between all that are needed. In
    /// `1,2,,9` the weight is missing, and the time must not take its place.
    ///
    /// @param count how many are needed
    /// @param remedy how a user names the columns
    FirstColumns(TextRows rows, int count, String remedy) {
        int first = nextFilled(rows, 0);
        int step = nextFilled(rows, first + 1) - first;
        if (first + (count - 1) * step >= rows.size()) {
            step = 1; // the row is too short for such gaps, so the empty cell is its mistake
        }
        this.fields = new int[count];
        for (int i = 0; i < count; i++) {
            fields[i] = first + i * step;
        }
        this.end = fields[count - 1] + 1;
        this.remedy = remedy;
    }

    private static int nextFilled(TextRows rows, int from) {
        for (int field = from; field < rows.size(); field++) {
            if (!rows.isEmpty(field)) {
                return field;
            }
        }
        return from;
    }

    /// The position in a row of one of the needed columns, both from 0.
    int field(int needed) {
        return fields[needed];
    }

    /// Checks that the current row has the form of those before it.
    void check(TextRows rows) {
        if (end > fields.length) {
            checkGaps(rows);
        }
        int size = Math.min(end, rows.size());
        int filled = size;
        while (size < rows.size() && !EdgeReader.isComment(rows, size)) {
            filled = rows.isEmpty(size++) ? filled : size;
        }
        if (filled > widest) {
            widest = filled;
            widestLine = rows.line();
            if (filled > end && firstWithMore.isEmpty()) {
                firstWithMore = Optional.of("line " + rows.line() + " is '" + rows.shown() + "'");
            }
        }
        if (size < narrowest) {
            narrowest = size;
            narrowestLine = rows.line();
        }
        if (widest > end && widest > narrowest) {
            boolean isWider = widestLine == rows.line();
            throw rows.refuse("it has " + (isWider ? widest : narrowest) + " columns: '" + rows.shown() + "', and line "
                    + (isWider ? narrowestLine + " has " + narrowest : widestLine + " has " + widest) + ". " + remedy);
        }
    }

    private void checkGaps(TextRows rows) {
        for (int field = 0, needed = 0; field < end; field++) {
            if (field == fields[needed]) {
                needed++;
            } else if (!rows.isEmpty(field)) {
                throw rows.refuse("column " + (field + 1) + " is filled: '" + rows.shown()
                        + "', and is empty in the rows above; fill it there, or remove those lines");
            }
        }
    }

    /// Says what is left out of the rows that were checked.
    ///
    /// @return the rest of a sentence that begins with the file; empty if nothing is
    Optional<String> leftOut() {
        String used = Arrays.stream(fields)
                .mapToObj(field -> Integer.toString(field + 1))
                .collect(Collectors.joining(","));
        String read = (fields.length == 1 ? "only column " + used + " is" : "only columns " + used + " are") + " read";
        return firstWithMore
                .map(row -> "has " + widest + " columns, and " + read + " (" + row + "). " + remedy)
                .or(() -> Optional.of("has empty columns, and " + read + "; check that no values are missing")
                        .filter(_ -> end > fields.length));
    }
}
