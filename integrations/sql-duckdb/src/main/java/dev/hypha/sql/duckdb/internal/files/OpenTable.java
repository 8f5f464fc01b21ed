package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.Progress;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of a table on this machine, as they were when it was opened. Immutable.
public final class OpenTable {
    /// A type that another node names becomes a part of a statement, so only these are accepted.
    private static final Pattern PLAIN_TYPE =
            Pattern.compile("([A-Z_]+|TIME(STAMP)? WITH TIME ZONE|DECIMAL\\(\\d+,\\d+\\))(\\[])*");

    private static final int ODD_COLUMNS_MAX = 5;

    private final FileTable table;
    private final List<DataFile> files;
    private final List<Path> parquet;
    private final List<TableColumn> parquetColumns;
    private final List<TextCopy> copies;
    private final Map<String, TextColumn> textColumns = new LinkedHashMap<>();

    private OpenTable(
            FileTable table,
            List<DataFile> files,
            List<Path> parquet,
            List<TableColumn> parquetColumns,
            List<TextCopy> copies) {
        this.table = table;
        this.files = files;
        this.parquet = parquet;
        this.parquetColumns = parquetColumns;
        this.copies = copies;
        copies.stream()
                .flatMap(copy -> copy.columns().stream())
                .forEach(each -> textColumns
                        .computeIfAbsent(each.name().toLowerCase(Locale.ROOT), _ -> new TextColumn(new ArrayList<>()))
                        .parts()
                        .add(each));
    }

    /// @param earlier copies that may still stand for some of the files
    /// @param newFile names a file for each further copy
    static OpenTable of(
            Session session, FileTable table, List<DataFile> files, List<TextCopy> earlier, Supplier<Path> newFile)
            throws IOException, InterruptedException {
        Set<DataFile> rest = new LinkedHashSet<>(files);
        List<TextCopy> copies = new ArrayList<>(
                earlier.stream().filter(copy -> rest.containsAll(copy.files())).toList());
        copies.forEach(copy -> copy.files().forEach(rest::remove));
        List<Path> parquet = new ArrayList<>();
        List<DataFile> texts = new ArrayList<>();
        for (DataFile each : rest) {
            if (each.isParquet()) {
                parquet.add(each.path());
            } else {
                texts.add(each);
            }
        }
        long done = 0;
        long total = texts.stream().mapToLong(DataFile::size).sum();
        for (List<DataFile> group : TextCopy.groups(texts)) {
            session.report(
                    new Progress(done, total, "reading " + group.getFirst().path()));
            copies.add(TextCopy.of(session, table, group, newFile.get()));
            done += group.stream().mapToLong(DataFile::size).sum();
        }
        copies.sort(Comparator.comparing(copy -> copy.files().getFirst().path()));
        return new OpenTable(table, files, parquet, describe(session, parquet), copies);
    }

    private static List<TableColumn> describe(Session session, List<Path> parquet) throws InterruptedException {
        try {
            return parquet.isEmpty()
                    ? List.of()
                    : session.describe(Statement.of("SELECT * " + from(parquet, ""), List.of())).stream()
                            .map(each -> new TableColumn(each.name(), each.type(), false))
                            .toList();
        } catch (SqlException e) {
            throw e.kind() == SqlException.Kind.WRONG
                    ? SqlException.Kind.FILE.because("a Parquet file is damaged or incomplete: " + e.reason())
                    : e;
        }
    }

    private static String from(List<Path> files, String options) {
        return "FROM read_parquet(" + SqlText.files(files) + ", union_by_name = true" + options + ")";
    }

    List<DataFile> files() {
        return files;
    }

    List<TextCopy> copies() {
        return copies;
    }

    private List<Path> copied() {
        return copies.stream().map(TextCopy::parquet).toList();
    }

    /// The files that a query of it reads.
    public List<Path> paths() {
        return Stream.concat(parquet.stream(), copied().stream()).toList();
    }

    /// Its columns. Without text files, the declared ones stand for theirs.
    public List<TableColumn> columns() {
        List<TableColumn> texts = textColumns.isEmpty() && parquet.isEmpty()
                ? table.columns().stream()
                        .map(each -> new TableColumn(each.name(), each.type(), false))
                        .toList()
                : textColumns.values().stream()
                        .map(each -> each.describe(table))
                        .toList();
        return TableColumn.union(Stream.of(parquetColumns, texts));
    }

    /// What a reader of results should know about its files.
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        textColumns.values().stream()
                .flatMap(each -> each.parts().stream())
                .filter(each -> !each.named())
                .findFirst()
                .ifPresent(
                        column -> notes.add(
                                column.file()
                                        + " seems to have no header, so its columns are column1, column2 and so on; declare them, or set the option header=yes"));
        textColumns.values().stream()
                .limit(1)
                .flatMap(each -> each.parts().stream())
                .filter(each -> each.totalsLine() > 0)
                .findFirst()
                .ifPresent(column -> notes.add("line " + column.totalsLine() + " of " + column.file()
                        + " looks like a row of totals, and counts like any other; leave it out by a condition"));
        textColumns.values().stream()
                .flatMap(each -> each.whyText(table).stream())
                .limit(ODD_COLUMNS_MAX)
                .forEach(notes::add);
        Set<String> present = columns().stream().map(TableColumn::key).collect(Collectors.toSet());
        table.columns().stream()
                .filter(each -> !present.contains(each.name().toLowerCase(Locale.ROOT)))
                .forEach(each -> notes.add(
                        "the column " + each.name() + " of " + table.name() + " is declared, but no file has it"));
        if (textColumns.values().stream()
                .anyMatch(each -> each.parts().size()
                        < copies.stream().mapToInt(copy -> copy.files().size()).sum())) {
            notes.add("the files of " + table.name() + " have different columns; where a file lacks one, it is NULL");
        }
        return notes;
    }

    /// Returns a query of its rows, with the columns of the whole table. Those that these files lack are NULL.
    public String select(List<Column> wanted) {
        List<String> parts = new ArrayList<>();
        if (!parquet.isEmpty()) {
            Map<String, TableColumn> own = parquetColumns.stream()
                    .collect(Collectors.toMap(TableColumn::key, each -> each, (first, _) -> first));
            parts.add(select(
                            wanted,
                            column -> Optional.ofNullable(own.get(column.name().toLowerCase(Locale.ROOT)))
                                    .map(it -> it.type().equals(column.type())
                                            ? SqlText.name(it.name())
                                            : "CAST(" + SqlText.name(it.name()) + " AS " + checked(column) + ")"))
                    + from(parquet, ""));
        }
        if (!copies.isEmpty()) {
            parts.add(select(
                            wanted,
                            column -> Optional.ofNullable(
                                            textColumns.get(column.name().toLowerCase(Locale.ROOT)))
                                    .map(it -> it.as(checked(column))))
                    + from(copied(), ", hive_partitioning = false"));
        }
        return parts.isEmpty()
                ? select(wanted, _ -> Optional.empty()) + "WHERE false"
                : String.join(" UNION ALL ", parts);
    }

    private static String select(List<Column> wanted, Function<Column, Optional<String>> value) {
        return wanted.stream()
                .map(each -> value.apply(each)
                                .orElse(
                                        PLAIN_TYPE.matcher(each.type()).matches()
                                                ? "CAST(NULL AS " + each.type() + ")"
                                                : "NULL")
                        + " AS " + SqlText.name(each.name()))
                .collect(Collectors.joining(", ", "SELECT ", " "));
    }

    private String checked(Column column) {
        if (!PLAIN_TYPE.matcher(column.type()).matches()) {
            throw SqlException.Kind.FILE.because("the column " + column.name() + " of " + table.name()
                    + " has the type " + column.type() + " in some files only; write all with the same types");
        }
        return column.type();
    }
}
