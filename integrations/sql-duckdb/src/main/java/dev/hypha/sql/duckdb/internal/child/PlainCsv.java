package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.text.TextException;
import dev.hypha.text.TextRows;
import dev.hypha.text.internal.JoinedRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// CSV is plain if its rows have one width and one line end, and no blanks around their cells.
final class PlainCsv extends PlainScan {
    private final char separator;

    private final byte[] lastName;
    private final byte[][] nulls;
    private final TypeGuess[] guesses;

    /// How many fields of the row the guesses have seen. A row that a buffer cuts off is read twice, and must count
    /// once.
    private int addedFields;

    private final boolean notesJoinedRows;
    private final @Nullable ExtractColumn[] columns;
    private int linesWithin;

    /// Threads of DuckDB may then take a part of a text for a row.
    private boolean hasLinesWithin;

    private int lastRow = -1;
    private long lastLine;
    private String lastFirstCell = "";

    private PlainCsv(TextFile file, TextRows rows, boolean hasReturns, Extract extract) {
        super(hasReturns, extract);
        columns = new @Nullable ExtractColumn[file.fields.size()];
        for (int each = 0; each < columns.length; each++) {
            columns[each] = extracted.column(file.fields.get(each).name());
        }
        this.separator = rows.separator().sign();

        lastName = (rows.header().isEmpty() || file.ambiguities.keepsRepeatedHeaders()
                        ? ""
                        : rows.header().getLast())
                .getBytes(UTF_8);
        nulls = file.options.nulls().stream().map(each -> each.getBytes(UTF_8)).toArray(byte[][]::new);
        guesses = file.fields.stream().map(each -> new TypeGuess(each.type())).toArray(TypeGuess[]::new);
        notesJoinedRows = !file.hasOption("quotes");
    }

    /// @param content the file, or a copy of it
    /// @param firstLine with its line end
    static Optional<FileContent> scan(TextFile file, Path content, String firstLine, Extract extract)
            throws IOException {
        try (TextRows rows = CsvLayout.open(file)) {
            boolean hasHeader = !rows.header().isEmpty();
            if (!rows.next()
                    || rows.line() != (hasHeader ? 2 : 1)
                    || rows.size() < 2
                    || rows.size() > TextFile.COLUMNS_MAX
                    || ",;|\t".indexOf(rows.separator().sign()) < 0
                    || (hasHeader
                            ? rows.header().stream().skip(1).anyMatch(String::isBlank)
                            : firstLine.startsWith("\uFEFF"))
                    || firstLine.strip().contains("\r")
                    || firstLine.contains("\" ")
                    || firstLine.contains(" \"")) {
                return Optional.empty();
            }
            CsvLayout.names(file, rows).forEach(name -> file.add("c" + file.fields.size(), name));
            boolean hasReturns = firstLine.endsWith("\r\n");
            List<PlainCsv> ranges =
                    of(content, hasHeader, extract, () -> new PlainCsv(file, rows, hasReturns, extract));
            merge(ranges, file, hasHeader ? 1 : 0);
            if (ranges.isEmpty()
                    || (hasHeader
                            && rows.header().getFirst().isBlank()
                            && file.fields.getFirst().guess().isEmpty())) {
                return Optional.empty();
            }
            return Optional.of(file.content(
                    rows.separator().sign(),
                    file.options.format().decimal(),
                    rowBytes(
                            content,
                            ranges.stream().mapToLong(each -> each.lines).sum()),
                    0,
                    "parallel = " + ranges.stream().noneMatch(each -> each.hasLinesWithin) + ", header = " + hasHeader
                            + ", delim = '" + rows.separator().sign() + "', new_line = '"
                            + (hasReturns ? "\\r\\n" : "\\n") + "'"));
        } catch (TextException e) {
            return Optional.empty(); // the other reader names the line, or skips it
        }
    }

    private static void merge(List<PlainCsv> ranges, TextFile file, long headerLines) throws IOException {
        long lines = headerLines;
        List<PlainCsv> filled =
                ranges.stream().filter(each -> each.lastLine > 0).toList();
        for (PlainCsv range : filled) {
            for (int each = 0; each < range.guesses.length; each++) {
                file.fields.get(each).guess().addAll(range.guesses[each], lines);
            }
            if (range.equals(filled.getLast())) {
                CsvLayout.noteLastRow(
                        file,
                        lines + range.lastLine,
                        range.lastFirstCell,
                        range.lacksLineEnd && range.linesWithin == 0);
            }
            lines += range.lines;
        }
    }

    @Override
    int row(int from) {
        if (bytes[from] == '\n' || bytes[from] == '\r') {
            return emptyLine(from);
        }
        linesWithin = 0;
        int at = from - 1;
        int begin = from;
        for (int field = 0; field < guesses.length; field++) {
            if (field > 0 && bytes[at] != separator) {
                return NOT_PLAIN;
            }
            begin = at + 1;
            at = bytes[begin] == '"' ? quoted(field, begin + 1) : bare(field, begin);
            if (at < 0) {
                addedFields = field;
                return at;
            }
        }
        int quote = bytes[begin] == '"' ? 1 : 0;
        boolean mayRepeatHeader =
                at - begin - 2 * quote == lastName.length && lastName.length > 0 && has(begin + quote, lastName);
        if (mayRepeatHeader
                || at - from < guesses.length
                || (linesWithin > 0
                        && notesJoinedRows
                        && JoinedRows.areIn(bytes, from, at, separator, guesses.length))) {
            return NOT_PLAIN;
        }
        addedFields = 0;
        lastRow = from;
        extracted.row++;
        lastLine = lines + 1;
        lines += linesWithin;
        hasLinesWithin |= linesWithin > 0;
        return afterLineEnd(at);
    }

    private int bare(int field, int from) {
        int end = Bytes.find(bytes, from, separator);
        if (end == from) {
            return end;
        }
        if (bytes[from] == ' ' || bytes[end - 1] == ' ') {
            return NOT_PLAIN;
        }
        if (!isNull(from, end)) {
            add(field, from, end, false);
        }
        return end;
    }

    private boolean isNull(int from, int to) {
        for (byte[] word : nulls) {
            if (word.length == to - from && has(from, word)) {
                return true;
            }
        }
        return from == to;
    }

    private int quoted(int field, int from) {
        boolean hasQuotes = false;
        for (int at = from; at < limit; at++) {
            at = Bytes.find(bytes, at, '"');
            if (bytes[at] != '"') {
                linesWithin += bytes[at] == '\n' || (bytes[at] == '\r' && bytes[at + 1] != '\n') ? 1 : 0;
            } else if (bytes[++at] != '"') {
                add(field, from, at - 1, hasQuotes);
                return at;
            } else {
                hasQuotes = true;
            }
        }
        return MORE;
    }

    private void add(int field, int from, int to, boolean hasQuotes) {
        TypeGuess guess = guesses[field];
        if (field >= addedFields) {
            if (from < to && guess.isSettled()) {
                guess.count(Look.of(bytes, from, to));
            } else if (from == to || !guess.addIfKnown(bytes, from, to)) {
                guess.addField(cell(from, to), lines + 1);
            }
        }
        ExtractColumn column = columns[field];
        if (column != null && hasQuotes) {
            column.set(extracted.row, cell(from, to));
        } else if (column != null) {
            column.set(extracted.row, bytes, from, to);
        }
    }

    private String cell(int from, int to) {
        return text(from, to).replace("\"\"", "\"");
    }

    /// The first cell of a plain row that is not NULL, or empty.
    private String firstValue(int row) {
        int from = row;
        while (bytes[from] != '"') {
            int end = Bytes.find(bytes, from, separator);
            if (!isNull(from, end)) {
                return text(from, end);
            } else if (bytes[end] != separator) {
                return "";
            }
            from = end + 1;
        }
        int end = from + 1;
        while (bytes[end] != '"' || bytes[end + 1] == '"') {
            end += bytes[end] == '"' ? 2 : 1;
        }
        return cell(from + 1, end);
    }

    @Override
    void endBuffer() {
        if (lastRow >= 0) {
            lastFirstCell = firstValue(lastRow);
        }
        lastRow = -1;
    }
}
