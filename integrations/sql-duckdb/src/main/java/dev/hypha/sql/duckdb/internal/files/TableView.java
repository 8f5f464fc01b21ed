package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the query that gives the files of one node the columns of the whole table. Those that they lack are NULL.
///
/// @param node its name, if the table has the columns of a row's origin
record TableView(FileTable table, ColumnUse use, Optional<String> node) {
    static final List<TableColumn> ORIGIN =
            List.of(new TableColumn("_node", "VARCHAR", false), new TableColumn("_file", "VARCHAR", false));

    String of(List<ParquetFiles> parquet, List<TextSource> texts) {
        List<String> parts =
                new ArrayList<>(parquet.stream().map(this::ofParquet).toList());
        List<TextSource> copies = new ArrayList<>();
        for (TextSource each : texts) {
            if (each instanceof PlainText plain) {
                addCopies(copies, parts);
                Map<String, String> parsed = plain.parsed(use);
                parts.add(ofTexts(plain.columns(), parsed.keySet()) + "FROM (" + plain.rows(parsed, use) + ")");
            } else if (each instanceof TextCopy wide && wide.query().isPresent()) {
                addCopies(copies, parts);
                parts.add(ofTexts(wide.columns(), Set.of()) + "FROM ("
                        + wide.query().get() + ")");
            } else {
                copies.add(each);
            }
        }
        addCopies(copies, parts);
        return parts.isEmpty()
                ? select((_, _) -> Optional.empty()) + "FROM (SELECT '' AS " + TextSource.FILE + ") WHERE false"
                : String.join(" UNION ALL ", parts);
    }

    private void addCopies(List<TextSource> copies, List<String> parts) {
        if (!copies.isEmpty()) {
            parts.add(ofTexts(copies.stream().flatMap(TextSource::columns), Set.of())
                    + ParquetFiles.from(copies.stream().map(TextSource::path).toList(), ", hive_partitioning = false"));
        }
        copies.clear();
    }

    private String ofParquet(ParquetFiles files) {
        Map<String, TableColumn> own =
                files.columns().stream().collect(Collectors.toMap(TableColumn::key, each -> each, (first, _) -> first));
        return select((key, column) -> Optional.ofNullable(own.get(key))
                        .map(it -> it.type().equals(column.type())
                                ? SqlText.name(it.name())
                                : "CAST(" + SqlText.name(it.name()) + " AS " + checked(column) + ")"))
                + ParquetFiles.from(files.paths(), node.isPresent() ? ", filename = ' file'" : "");
    }

    private String ofTexts(Stream<FileColumn> columns, Set<String> parsed) {
        Map<String, TextColumn> own = TextColumn.byName(columns.map(use::signed));
        return select((key, column) -> Optional.ofNullable(own.get(key))
                // DuckDB may compute an unused column, whose bad values must not end the query.
                .filter(it -> use.includes(key) || it.converts(column.type()))
                .map(it -> parsed.contains(key) ? SqlText.name(key) : it.as(checked(column), dateFormats(key))));
    }

    /// The option `time-pattern` alone decides on a declared column, and no other is read against its order.
    private List<String> dateFormats(String key) {
        List<String> formats = use.dateFormats().getOrDefault(key, List.of());
        String pattern = table.options().getOrDefault("time-pattern", "");
        return !pattern.isEmpty()
                        && table.columns().stream().anyMatch(each -> each.name().equalsIgnoreCase(key))
                ? List.of()
                : formats.stream()
                        .filter(each -> !DateForm.contradicts(each, pattern))
                        .toList();
    }

    private String select(BiFunction<String, Column, Optional<String>> value) {
        return use.columns().stream()
                .map(each -> value.apply(each.name().toLowerCase(Locale.ROOT), each)
                                .orElseGet(() -> absent(each)) + " AS " + SqlText.name(each.name()))
                .collect(Collectors.joining(", ", "SELECT ", " "));
    }

    private String absent(Column column) {
        if (node.isPresent() && column.name().matches("_node|_file")) {
            return column.name().equals("_node")
                    ? SqlText.literal(node.get())
                    : ObjectPath.is(table.path())
                            ? "regexp_replace(" + TextSource.FILE + ", "
                                    + SqlText.literal("^.*" + ObjectCopies.LOCAL_PART) + ", 's3://')"
                            : TextSource.FILE;
        }
        return CommonTypes.isSafe(column.type()) ? "CAST(NULL AS " + column.type() + ")" : "NULL";
    }

    private String checked(Column column) {
        if (!CommonTypes.isSafe(column.type())) {
            throw SqlException.Kind.FILE.because("the column " + column.name() + " of " + table.name()
                    + " has the type " + column.type() + " in some files only; write all with the same types");
        }
        return column.type();
    }
}
