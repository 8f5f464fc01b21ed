package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.SqlException;
import dev.hypha.text.Quotes;
import dev.hypha.text.RowFields;
import dev.hypha.text.Separator;
import dev.hypha.text.TextException;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextRows;
import dev.hypha.text.internal.Totals;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the separator and the names of a table, whose cells may all be texts.
final class CsvLayout {
    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9][-+0-9.,:TZeE ]*");

    private static final Pattern SPACE_IN_TEXT = Pattern.compile("\\S \\S");
    private static final Pattern UUID_OR_JSON = Pattern.compile("(?s)[-\\p{XDigit}]{36}|\\{.*}");
    private static final int FIRST_ROWS = 100;
    private static final Duration RECENT = Duration.ofMinutes(1);

    private CsvLayout() {}

    static TextRows open(TextFile file) throws IOException {
        Quotes quotes = file.options.quotes();
        TextRows rows = TextRows.open(file.path, withHeader(file, withSeparator(file)), quotes);
        rows.skipRepeatedHeadersIf(file::skipsRepeatedHeader);
        return rows;
    }

    /// @param rows at their first row, if there is one
    static List<String> names(TextFile file, TextRows rows) {
        List<String> header = rows.header();
        if (header.stream().anyMatch(name -> name.contains("\uFFFD"))) {
            throw SqlException.Kind.FILE.because("the header of " + file.path + " is not in UTF-8: " + header
                    + "; set the file's encoding with the option 'encoding', such as windows-1252");
        }
        if (rows.titles() > 0) {
            file.notes.add("above the header of " + file.path
                    + (rows.titles() == 1 ? ", the first row is" : ", the first " + rows.titles() + " rows are")
                    + " left out as a title; the option 'skip' says so without this note");
        }
        if (header.isEmpty() && file.declared.isEmpty() && rows.line() > 0) {
            file.notes.add(
                    file.path
                            + " seems to have no header, so its columns are column1, column2 and so on; declare them, or set the option header=yes");
        }
        if (header.size() == file.declared.size()
                && !header.isEmpty()
                && !file.hasOption("header")
                && !namesDeclared(file, header)) {
            file.notes.add("the first row of " + file.path + " is taken for a header, though it has no declared name: "
                    + RowFields.shown(header.toString()) + "; the option header=no reads it as a row");
        }
        if (rows.separator().equals(Separator.BLANKS)
                && !file.hasOption("separator")
                && rows.opening().contains("\t\t")
                && SPACE_IN_TEXT.matcher(rows.opening()).find()) {
            file.notes.add("both tabs and spaces divide the columns of " + file.path
                    + "; if only tabs do, set the option separator=tab");
        }
        return header.isEmpty()
                ? unique(List.copyOf(file.declared.keySet()), rows.line() > 0 ? rows.size() : 0)
                : unique(header.stream().map(file::nameOf).toList(), header.size());
    }

    static void noteLastRow(TextFile file, long line, String firstCell, boolean lacksLineEnd) throws IOException {
        if (Totals.isLabel(firstCell)) {
            file.notes.add("line " + line + " of " + file.path
                    + " looks like a row of totals, and counts like any other; leave it out by a condition");
        }
        if (lacksLineEnd
                && Files.getLastModifiedTime(file.path)
                        .toInstant()
                        .isAfter(Instant.now().minus(RECENT))) {
            file.notes.add(
                    "line " + line + " of " + file.path
                            + " has no line end, and counts; if the file is still being written, set the option unfinished=skip");
        }
    }

    /// A CSV file with one column has no separator, and the blanks in it belong to its texts.
    private static TextFormat withSeparator(TextFile file) throws IOException {
        TextFormat format = file.options.format();
        boolean isNamedCsv = file.path.getFileName().toString().matches("(?i).*\\.[ct]sv(\\.\\w{2,3})?");
        if (format.separator().isPresent() || (!isNamedCsv && file.declared.size() < 2)) {
            return format;
        }
        try (TextRows rows = TextRows.open(file.path, format, file.options.quotes())) {
            if (!rows.separator().equals(Separator.BLANKS)) {
                return format;
            } else if (!isNamedCsv) {
                TextFormat tabs = format.with("separator", "tab");
                return hasDeclaredWidth(file, tabs) ? tabs : format;
            }
            // Few or ragged rows show no separator either; the first line may, and the ragged one is then named.
            return format.with(
                    "separator",
                    Stream.of("\t", ";", "|")
                            .filter(rows.opening()::contains)
                            .findFirst()
                            .orElse(","));
        }
    }

    /// Whether the first rows have one cell for each declared column.
    private static boolean hasDeclaredWidth(TextFile file, TextFormat format) throws IOException {
        try (TextRows rows = TextRows.open(file.path, format.with("header", "no"), file.options.quotes())) {
            for (int row = 0; row < FIRST_ROWS && rows.next(); row++) {
                if (rows.size() != file.declared.size()) {
                    return false;
                }
            }
            return true;
        } catch (TextException e) {
            return false; // the quotes do not fit this separator
        }
    }

    /// `TextRows` knows a header only by the numbers below it. Tables often have none, but nearly all have a
    /// header.
    private static TextFormat withHeader(TextFile file, TextFormat format) throws IOException {
        if (format.header().isPresent()) {
            return format;
        }
        TextFormat with = format.with("header", "yes");
        try (TextRows rows = TextRows.open(file.path, with, file.options.quotes())) {
            List<String> first = rows.header();
            boolean hasDeclaredWidth = file.declared.size() == first.size();
            if (hasDeclaredWidth && isRowOfDeclaredTypes(file, first)) {
                return format.with("header", "no");
            }
            return namesDeclared(file, first)
                            || (!hasDeclaredWidth && first.stream().noneMatch(NUMBER.asMatchPredicate()))
                    ? with
                    : format;
        }
    }

    private static boolean namesDeclared(TextFile file, List<String> row) {
        return row.stream().anyMatch(name -> isDeclared(file, name));
    }

    private static boolean isDeclared(TextFile file, String name) {
        return !file.typeOf(name).isEmpty() || !file.typeOf(file.nameOf(name)).isEmpty();
    }

    /// Whether a row has values in the columns that are declared as no texts, and names at most half of the others.
    private static boolean isRowOfDeclaredTypes(TextFile file, List<String> row) {
        List<String> types = List.copyOf(file.declared.values());
        int texts = 0;
        int named = 0;
        for (int at = 0; at < row.size(); at++) {
            String cell = row.get(at);
            boolean isName = isDeclared(file, at == 0 && cell.isEmpty() ? "column1" : cell); // the index of pandas
            if (types.get(at).equals("VARCHAR")) {
                texts++;
                named += isName ? 1 : 0;
            } else if (isName || !mayBeOfType(file, cell, types.get(at))) {
                return false;
            }
        }
        // An empty first cell beside a declared name is that index too.
        return texts < row.size()
                && 2 * named <= texts
                && (named == 0 || !row.getFirst().isEmpty());
    }

    private static boolean mayBeOfType(TextFile file, String cell, String type) {
        return Look.of(cell) != Look.WORD
                || file.options.nulls().contains(cell)
                || UUID_OR_JSON.matcher(cell).matches()
                || (type.equals("BOOLEAN") && cell.matches("(?i)[tfyn]|yes|no"));
    }

    private static List<String> unique(List<String> names, int width) {
        List<String> unique = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (int each = 0; each < width; each++) {
            String wanted = each < names.size() && !names.get(each).isBlank()
                    ? names.get(each).strip()
                    : "column" + (each + 1);
            String name = wanted;
            for (int copy = 2; !taken.add(name.toLowerCase(Locale.ROOT)); copy++) {
                name = wanted + "_" + copy;
            }
            unique.add(name);
        }
        return unique;
    }
}
