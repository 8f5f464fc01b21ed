package dev.hypha.sql.duckdb.internal.files;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A text file that DuckDB reads itself, with the types that Hypha's rules have chosen.
///
/// @param path the file, or a copy if it may still grow
/// @param extract has the texts of the extracted columns, unless there are none
/// @param reads how many queries have read it
record PlainText(
        Path path,
        DataFile file,
        FileContent content,
        List<String> nulls,
        Path extract,
        List<String> extracted,
        AtomicInteger reads)
        implements TextSource {
    private boolean isCsv() {
        return !content.csvOptions().isEmpty();
    }

    @Override
    public List<DataFile> files() {
        return List.of(file);
    }

    @Override
    public List<FileContent> contents() {
        return List.of(content);
    }

    @Override
    public Stream<Path> paths() {
        return extracted.isEmpty() ? Stream.of(path) : Stream.of(path, extract);
    }

    @Override
    public boolean hasLines() {
        return false;
    }

    @Override
    public boolean serves(ColumnUse use, ReadPath chosen) {
        return namesBadLines(use) && !isWorthCopying(chosen) && !needsExtract(use, chosen);
    }

    boolean isWorthCopying(ReadPath chosen) {
        return reads.get() >= chosen.readsBeforeCopy();
    }

    /// Whether the query must not read the text, because DuckDB would change how a value of JSON is written.
    boolean needsExtract(ColumnUse use, ReadPath chosen) {
        Map<String, String> types = use.types();
        return !hasExtractFor(use)
                && columns()
                        .filter(each -> types.containsKey(each.lowerName()))
                        .anyMatch(each -> chosen == ReadPath.EXTRACT
                                || (each.isRewritten() && !"DOUBLE".equals(types.get(each.lowerName()))));
    }

    boolean hasExtractFor(ColumnUse use) {
        return !extracted.isEmpty() && extracted.containsAll(usedNames(use));
    }

    List<String> usedNames(ColumnUse use) {
        return columns().map(FileColumn::lowerName).filter(use::includes).toList();
    }

    /// The columns that DuckDB parses to their types at once, with these. It reads the others as texts.
    Map<String, String> parsed(ColumnUse use) {
        Map<String, TextColumn> own = TextColumn.byName(columns().map(use::signed));
        Map<String, String> types = new HashMap<>();
        for (Column each : use.columns()) {
            String name = each.name().toLowerCase(Locale.ROOT);
            Optional.ofNullable(own.get(name))
                    .map(it -> it.parts().getFirst())
                    .filter(it ->
                            it.isBare() && it.fits(each.type()) && !it.key().startsWith(FileColumn.CONSTANT))
                    .ifPresent(_ -> types.put(name, each.type()));
        }
        return types;
    }

    /// Returns a query with the columns of a [TextCopy]. Those that are not used may be NULL.
    String rows(Map<String, String> parsed, ColumnUse use) {
        StringBuilder items = new StringBuilder(
                "SELECT " + SqlText.literal(file.path()) + " AS " + FILE + ", NULL::BIGINT AS " + LINE);
        boolean isExtracted = hasExtractFor(use);
        Map<String, ObjectNode> groups = new TreeMap<>();
        for (FileColumn each : content.columns()) {
            String name = each.lowerName();
            if (each.key().startsWith(FileColumn.CONSTANT)) {
                items.append(", nullif(" + SqlText.literal(each.key().substring(1)) + ", '')");
            } else if (isExtracted) {
                // DuckDB may compute a column that the query does not use, as below a correlated subquery.
                items.append(", CAST("
                        + (extracted.contains(name) ? "hypha_extract.c" + extracted.indexOf(name) : "NULL")
                        + " AS " + parsed.getOrDefault(name, "VARCHAR") + ")");
            } else {
                String group = isCsv() || use.includes(each.name()) ? "hypha_named" : "hypha_others";
                groups.computeIfAbsent(group, _ -> JsonNodeFactory.instance.objectNode())
                        .put(each.key(), parsed.getOrDefault(name, "VARCHAR"));
                items.append(", " + group + "." + SqlText.name(each.key()));
            }
            items.append(" AS " + SqlText.name(name));
        }
        if (isExtracted) {
            return items + " FROM read_parquet(" + SqlText.files(List.of(extract))
                    + ", hive_partitioning = false) hypha_extract";
        }
        String reading = "read_csv(" + SqlText.files(List.of(path))
                + ", auto_detect = false, hive_partitioning = false, compression = 'none', max_line_size = 300000, buffer_size = 4000000, ";
        if (isCsv()) {
            return items + " FROM " + reading + content.csvOptions() + ", columns = "
                    + groups.values().iterator().next().toString().replace('"', '\'')
                    + ", quote = '\"', escape = '\"', allow_quoted_nulls = false, nullstr = "
                    + SqlText.list(Stream.concat(Stream.of(""), nulls.stream())
                            .distinct()
                            .toList()) + ") hypha_named";
        }
        // read_json takes 48 MiB for each thread, which the smallest budget lacks. A plain line has no tab.
        return items
                + groups.entrySet().stream()
                        .map(each -> "from_json(line, " + SqlText.literal(each.getValue()) + ") AS " + each.getKey())
                        .collect(Collectors.joining(", ", " FROM (SELECT ", " FROM "))
                + reading
                + "columns = {line: 'VARCHAR'}, header = false, delim = '\\t', quote = '', escape = '') WHERE contains(line, '{'))";
    }
}
