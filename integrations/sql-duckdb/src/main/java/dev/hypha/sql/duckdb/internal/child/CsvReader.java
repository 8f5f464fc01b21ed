package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.SqlException;
import dev.hypha.text.Separator;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Copies a file with separators to clean rows.
final class CsvReader {
    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9][-+0-9.,:TZeE ]*");

    private static final Pattern TOTALS = Pattern.compile("(?i)((grand )?totals?|sum(me)?|gesamt(summe|ergebnis)?):?");

    private CsvReader() {}

    static List<FileColumn> copy(Path file, TextFormat given, List<String> declared, CleanRows clean)
            throws IOException {
        TextFormat format = withHeader(file, withSeparator(file, given), declared);
        try (TextRows rows = TextRows.open(file, format)) {
            boolean hasRow = rows.next();
            List<String> header = rows.header();
            if (header.stream().anyMatch(name -> name.contains("\uFFFD"))) {
                throw SqlException.Kind.FILE.because("the header of " + file + " is not in UTF-8: " + header
                        + "; set the file's encoding with the option 'encoding', such as windows-1252");
            }
            int width = header.isEmpty() && hasRow ? rows.size() : header.size();
            List<String> names = header.isEmpty() ? declared : header;
            List<CleanRows.Target> columns = unique(names, width).stream()
                    .map(name -> clean.column(file, name))
                    .toList();
            long totalsLine = 0;
            for (; hasRow; hasRow = rows.next()) {
                totalsLine = isOfTotals(rows) ? rows.line() : 0;
                copyRow(rows, columns, filled(header, width), clean);
            }
            List<FileColumn> all = new ArrayList<>();
            for (int each = 0; each < width; each++) {
                CleanRows.Target column = columns.get(each);
                Optional<Character> sign = decimalSign(column.guess(), columns, format, rows.separator());
                long kinds = column.guess().kinds(sign);
                // Spreadsheets write separators for cells that were once used.
                if ((each < names.size() && !names.get(each).isBlank())
                        || (kinds & FileColumn.Kind.NOTHING.bit()) == 0
                        || header.isEmpty()) {
                    all.add(new FileColumn(
                            file.toString(),
                            column.key().getValue(),
                            column.name(),
                            !names.isEmpty(),
                            kinds,
                            sign.equals(Optional.of(',')),
                            column.guess().oddValue(),
                            totalsLine));
                }
            }
            return all;
        }
    }

    private static boolean isOfTotals(TextRows rows) {
        return "TtSsGg".chars().anyMatch(letter -> rows.begins(0, (char) letter))
                && TOTALS.matcher(rows.text(0)).matches();
    }

    /// A CSV file with one column has no separator, and the blanks in it belong to its texts.
    private static TextFormat withSeparator(Path file, TextFormat format) throws IOException {
        if (format.separator().isPresent() || !file.getFileName().toString().matches("(?i).*\\.[ct]sv(\\.\\w{2,3})?")) {
            return format;
        }
        try (TextRows rows = TextRows.open(file, format)) {
            if (!rows.separator().equals(Separator.BLANKS)) {
                return format;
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

    /// `TextRows` knows a header only by the numbers below it. Tables often have none, but nearly all have a header.
    private static TextFormat withHeader(Path file, TextFormat format, List<String> declared) throws IOException {
        if (format.header().isPresent()) {
            return format;
        }
        TextFormat with = format.with("header", "yes");
        try (TextRows rows = TextRows.open(file, with)) {
            List<String> first = rows.header();
            boolean isHeader = first.stream().anyMatch(name -> declared.stream().anyMatch(name::equalsIgnoreCase))
                    || (declared.size() != first.size() && first.stream().noneMatch(NUMBER.asMatchPredicate()));
            return isHeader ? with : format;
        }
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

    /// How many fields a row needs: up to the last name of the header.
    private static int filled(List<String> header, int width) {
        int filled = width;
        while (!header.isEmpty() && filled > 0 && header.get(filled - 1).isBlank()) {
            filled--;
        }
        return filled;
    }

    private static void copyRow(TextRows rows, List<CleanRows.Target> columns, int needed, CleanRows clean)
            throws IOException {
        int size = rows.size();
        while (size > columns.size() && rows.isEmpty(size - 1)) {
            size--;
        }
        if (size < needed || size > columns.size()) {
            throw rows.refuse("it has " + size + (size == 1 ? " field" : " fields") + " between " + rows.separator()
                    + " where the first row has " + needed + ": '" + rows.shown()
                    + "'; put texts with separators in quotes, or set the option 'separator' or 'skip'");
        }
        clean.beginRow(rows.line());
        for (int field = 0; field < size; field++) {
            if (!rows.isEmpty(field) || rows.isQuoted(field)) {
                String value = rows.text(field);
                columns.get(field).guess().addField(value, rows.line());
                clean.write(columns.get(field), value);
            }
        }
        clean.endRow();
    }

    /// The option decides, then the column's own numbers, then those of other columns, and then the separator.
    private static Optional<Character> decimalSign(
            TypeGuess own, List<CleanRows.Target> all, TextFormat format, Separator separator) {
        return format.decimal()
                .or(own::decimalSign)
                .or(() -> all.stream()
                        .map(CleanRows.Target::guess)
                        .filter(TypeGuess::isOfNumbers)
                        .flatMap(guess -> guess.decimalSign().stream())
                        .findFirst())
                .or(() -> Optional.of(',').filter(_ -> own.hasUnclearComma() && separator.equals(Separator.SEMICOLON)));
    }
}
