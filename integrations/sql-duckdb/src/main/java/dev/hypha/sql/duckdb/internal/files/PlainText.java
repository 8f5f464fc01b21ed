package dev.hypha.sql.duckdb.internal.files;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.text.TextOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
    /// Smaller files are copied together, because each costs a query some milliseconds.
    static final long BYTES_MIN = 1 << 18;

    /// A copy as Parquet costs about as much as so many queries, and makes all later ones quick.
    private static final int READS_BEFORE_COPY = 3;

    private static final int EXTRACTED_MAX = 16;

    /// Returns empty if the file is not plain.
    static Optional<PlainText> of(
            Session session, FileTable table, DataFile file, Optional<Set<String>> used, Supplier<Path> newFile)
            throws IOException, InterruptedException {
        if (file.size() < BYTES_MIN) {
            return Optional.empty();
        }
        Path path = file.mayGrow() ? Files.copy(file.path(), newFile.get()) : file.path();
        Path extract = newFile.get();
        // Parquet needs a column even to count rows.
        List<String> named = used.filter(names -> names.size() <= EXTRACTED_MAX)
                .map(names -> names.isEmpty() ? List.of(LINE) : List.copyOf(names))
                .orElse(List.of());
        return session.scan(table, file.path(), path, extract, named)
                .map(content -> new PlainText(
                        path,
                        file,
                        content,
                        TextOptions.of(table.options()).nulls(),
                        extract,
                        Files.exists(extract) ? named : List.of(),
                        new AtomicInteger()))
                .filter(plain -> plain.columns()
                        .allMatch(each -> plain.takes(
                                each, TextColumn.describe(each, table).type())));
    }

    /// Only a copy knows the line of a value that does not fit, and how a number of JSON was written.
    private boolean takes(FileColumn column, String type) {
        if (type.equals("VARCHAR")) {
            return isCsv() || column.is(Kind.NOTHING) || !column.is(Kind.NUMBER);
        }
        return column.fits(type)
                || (type.equals("TIMESTAMP") && column.is(Kind.TIME))
                || (type.equals("INTEGER") && column.is(Kind.LONG))
                || (isCsv() && type.startsWith("DECIMAL") && column.is(Kind.NUMBER));
    }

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

    boolean isWorthCopying() {
        return reads.get() >= READS_BEFORE_COPY;
    }

    /// Returns itself if a copy would not fit the budget.
    TextSource copied(Session session, Supplier<Path> newFile) throws InterruptedException {
        reads.set(Integer.MIN_VALUE); // a copy that fails is not tried again
        TextCopy copy = new TextCopy(newFile.get(), files(), contents(), Optional.empty());
        if (!copy.fits(session)) {
            return this;
        }
        copy.write(session, rows(Map.of(), _ -> true));
        return copy;
    }

    /// The columns that DuckDB parses to their types at once, with these. It reads the others as texts.
    Map<String, String> parsed(List<Column> wanted) {
        Map<String, TextColumn> own = TextColumn.byName(columns());
        Map<String, String> types = new HashMap<>();
        for (Column each : wanted) {
            String name = each.name().toLowerCase(Locale.ROOT);
            Optional.ofNullable(own.get(name))
                    .map(it -> it.parts().getFirst())
                    .filter(it ->
                            it.isBare() && it.fits(each.type()) && !it.key().startsWith(FileColumn.CONSTANT))
                    .ifPresent(_ -> types.put(name, each.type()));
        }
        return types;
    }

    /// Returns a query with the columns of a [TextCopy].
    ///
    /// @param isUsed the columns that the query may use
    String rows(Map<String, String> parsed, Predicate<String> isUsed) {
        StringBuilder items = new StringBuilder(
                "SELECT " + SqlText.literal(file.path()) + " AS " + FILE + ", NULL::BIGINT AS " + LINE);
        boolean isExtracted = !extracted.isEmpty()
                && columns()
                        .map(FileColumn::name)
                        .filter(isUsed)
                        .allMatch(name -> extracted.contains(name.toLowerCase(Locale.ROOT)));
        Map<String, ObjectNode> groups = new TreeMap<>();
        for (FileColumn each : content.columns()) {
            String name = each.name().toLowerCase(Locale.ROOT);
            if (each.key().startsWith(FileColumn.CONSTANT)) {
                items.append(", nullif(" + SqlText.literal(each.key().substring(1)) + ", '')");
            } else if (isExtracted) {
                // DuckDB drops the columns that the query does not use.
                items.append(", CAST("
                        + (extracted.contains(name)
                                ? "hypha_extract.c" + extracted.indexOf(name)
                                : "error('a column is not extracted')")
                        + " AS " + parsed.getOrDefault(name, "VARCHAR") + ")");
            } else {
                String group = isCsv() || isUsed.test(each.name()) ? "hypha_named" : "hypha_others";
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
