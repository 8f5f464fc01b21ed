package dev.hypha.alerts.replay;

import dev.hypha.text.TextFormat;
import dev.hypha.text.TextInput;
import dev.hypha.text.TextRows;
import dev.hypha.text.internal.JoinedRows;
import dev.hypha.text.internal.WrittenTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Reads the rows of a file that have data, by column.
final class Columns {
    private Columns() {}

    /// Rows of words above the data are headers, of which the last one counts: CloudWatch writes five.
    static List<Column> read(Path file, TextFormat format, Consumer<String> notes) throws IOException {
        if (TextInput.isJson(file, format)) {
            return JsonColumns.read(file, format);
        }
        List<List<String>> columns = new ArrayList<>();
        LongStream.Builder numbers = LongStream.builder();
        int count = 0;
        long joined = 0;
        List<String> header;
        char separator;
        try (TextRows rows = TextRows.open(file, format)) {
            header = rows.header();
            separator = rows.separator().sign();
            while (rows.next()) {
                List<String> cells = new ArrayList<>(rows.size());
                for (int i = 0; i < rows.size(); i++) {
                    cells.add(rows.text(i).strip());
                }
                if (cells.equals(header)
                        || (rows.begins(0, '#') && !cells.getFirst().startsWith("##"))) {
                    continue; // files that were joined repeat their header
                }
                if (count == 0 && isHeader(cells)) {
                    header = cells;
                    continue;
                }
                int width = Math.max(header.size(), columns.size());
                if (width > 1
                        && cells.size() > width
                        && cells.stream().skip(width).anyMatch(it -> !it.isEmpty())
                        && (!header.isEmpty() || count > 0)) {
                    throw new ReplayException("line " + rows.line() + " of " + file + " cannot be read: '"
                            + rows.shown() + "' has more than " + width
                            + " columns; put cells that contain the separator in quotes");
                }
                while (columns.size() < cells.size()) {
                    columns.add(new Cells().filledTo(count));
                }
                for (int i = 0; i < columns.size(); i++) {
                    columns.get(i).add(i < cells.size() ? cells.get(i) : "");
                }
                numbers.add(rows.line());
                count++;
                joined = joined == 0 && rows.joinsRows() ? rows.line() : joined;
            }
        }
        if (joined > 0) {
            notes.accept("line " + joined + " " + JoinedRows.PROBLEM + "; if they are rows, remove the quotes");
        }
        long[] all = numbers.build().toArray();
        List<Long> lines = Cells.computed(count, row -> all[row]);
        List<String> names = header;
        return IntStream.range(0, columns.size())
                .mapToObj(i -> new Column(
                        file, separator, i + 1, i < names.size() ? names.get(i).strip() : "", columns.get(i), lines))
                .toList();
    }

    private static boolean isHeader(List<String> cells) {
        String first = cells.stream().filter(it -> !it.isEmpty()).findFirst().orElse("a");
        return !Character.isDigit(first.charAt(0))
                && cells.stream()
                        .noneMatch(it ->
                                WrittenTime.parse(it).isPresent() || (TimeColumn.isNumber(it) && it.length() >= 10));
    }
}
