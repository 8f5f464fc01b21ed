package dev.hypha.alerts.replay;

import java.nio.file.Path;
import java.util.List;

/// The cells of one column of a file, for the rows that have data.
///
/// @param number from 1
/// @param name empty if the file has no header
/// @param lines the line of each cell
record Column(Path file, char separator, int number, String name, List<String> cells, List<Long> lines) {
    private static final int SHOWN_MAX = 60;

    /// Its name, or its number if it has none.
    String label() {
        return name.isEmpty() ? "column " + number : name;
    }

    boolean isCalled(String typed) {
        return name.equalsIgnoreCase(typed.strip()) || Integer.toString(number).equals(typed.strip());
    }

    /// The first cell that is not empty.
    String example() {
        return cells.stream().filter(it -> !it.isEmpty()).findFirst().orElse("");
    }

    /// @param problem continues the sentence after the cell's text
    ReplayException refuse(int row, String problem) {
        String cell = cells.get(row).replaceAll("\\p{Cntrl}", " ");
        return new ReplayException("line " + lines.get(row) + " of " + file + " cannot be read: '"
                + (cell.length() > SHOWN_MAX ? cell.substring(0, SHOWN_MAX) + "..." : cell) + "' in column " + number
                + " " + problem);
    }

    /// This column with the cells of another behind its own, such as dates with their times of day.
    Column joinedWith(Column other) {
        return new Column(
                file,
                separator,
                number,
                name,
                Cells.computed(cells.size(), i -> (cells.get(i) + " " + other.cells.get(i)).strip()),
                lines);
    }
}
