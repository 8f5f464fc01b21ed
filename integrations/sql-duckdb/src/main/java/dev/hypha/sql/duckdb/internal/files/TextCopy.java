package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The rows of some text files in one Parquet file, which stands for them until one of them changes. Its values are the
/// files' texts, because their types also depend on other files and nodes.
///
/// @param query reads the clean rows, which stand for the Parquet file if that is too wide to be written
record TextCopy(Path path, List<DataFile> files, List<FileContent> contents, Optional<String> query, boolean hasLines)
        implements TextSource {
    private static final long GROUP_BYTES = 64 << 20;
    private static final long FIRST_PACED_BYTES = 128 << 10;
    private static final int GROUP_FILES = 1_000;

    /// DuckDB's writer needs about so much of the budget for each column.
    private static final long COLUMN_BYTES = 3_000_000;

    /// Puts small files together, because each copy costs milliseconds. One that may still grow stays alone.
    ///
    /// @param isPaced whether the groups begin small and double, so that a [Pace] learns the speed early
    static List<List<DataFile>> groups(List<DataFile> files, ReadPath chosen, boolean isPaced) {
        List<List<DataFile>> groups = new ArrayList<>();
        long nextRoom = isPaced ? FIRST_PACED_BYTES : GROUP_BYTES;
        long room = 0;
        for (DataFile each : files) {
            long size =
                    chosen.scans(each) || (files.size() < 20 && chosen.expectsGrowth(each)) ? GROUP_BYTES : each.size();
            if (size > room || groups.getLast().size() == GROUP_FILES) {
                groups.add(new ArrayList<>());
                room = nextRoom;
                nextRoom = Math.min(2 * nextRoom, GROUP_BYTES);
            }
            groups.getLast().add(each);
            room -= size;
        }
        return groups;
    }

    static TextCopy of(Session session, FileTable table, List<DataFile> files, Path parquet, ReadPath chosen)
            throws InterruptedException, IOException {
        Path clean = session.folder().resolve("clean.csv");
        List<Path> paths = files.stream().map(DataFile::path).toList();
        TextCopy copy = new TextCopy(parquet, files, session.clean(table, paths, clean), Optional.empty(), true);
        StringBuilder items = new StringBuilder(SqlText.list(paths) + "[f] AS " + FILE + ", l AS " + LINE);
        FileContent last = copy.contents.getLast();
        String types = IntStream.range(0, last.width())
                .mapToObj(each -> ", '" + each + "': 'VARCHAR'")
                .collect(Collectors.joining());
        long rowBytes = Math.max(last.rowBytes(), 1 << 20);
        TextColumn.byName(copy.columns()).forEach((name, column) -> {
            Map<String, String> constants = new HashMap<>();
            Set<String> values = new LinkedHashSet<>();
            for (FileColumn each : column.parts()) {
                if (each.key().startsWith(FileColumn.CONSTANT)) {
                    constants.put(each.file(), each.key().substring(1));
                } else {
                    values.add(SqlText.name(each.key()));
                }
            }
            if (!constants.isEmpty()) {
                values.add("nullif("
                        + SqlText.list(paths.stream()
                                .map(each -> constants.getOrDefault(each.toString(), ""))
                                .toList()) + "[f], '')");
            }
            items.append(", coalesce(" + String.join(", ", values) + ") AS " + SqlText.name(name));
        });
        boolean fits = chosen != ReadPath.WIDE_COPY && copy.fits(session);
        String query = "SELECT " + items + " FROM read_csv(" + SqlText.files(List.of(fits ? clean : parquet))
                + ", columns = {f: 'INTEGER', l: 'BIGINT'" + types
                + "}, auto_detect = false, header = false, quote = '\"', escape = '\"', new_line = '\\n', null_padding = true, allow_quoted_nulls = false, parallel = false, hive_partitioning = false, max_line_size = "
                + rowBytes + ", buffer_size = " + rowBytes + ")";
        if (!fits) {
            return new TextCopy(Files.move(clean, parquet), files, copy.contents, Optional.of(query), true);
        }
        copy.write(session, query);
        Files.delete(clean);
        return copy;
    }

    /// Lets DuckDB check once the declared types that Hypha's readers cannot judge, such as `UUID`, so that queries
    /// need no check of their own; see [TextColumn#as].
    TextCopy withProvenTypes(Session session) throws InterruptedException {
        Map<String, String> types = new LinkedHashMap<>();
        List<String> checks = new ArrayList<>();
        TextColumn.byName(columns()).forEach((name, column) -> {
            String declared = column.parts().getFirst().facts().declared();
            if (!declared.isEmpty() && !column.converts(declared)) {
                types.put(name, declared);
                checks.add("bool_and(" + column.fits(declared) + ")");
            }
        });
        if (checks.isEmpty()) {
            return this;
        }
        String from = query.map(rows -> "FROM (" + rows + ")")
                .orElse(ParquetFiles.from(List.of(path), ", hive_partitioning = false"));
        Iterator<?> passed = session.run("SELECT " + String.join(", ", checks) + " " + from)
                .getFirst()
                .iterator();
        types.keySet().removeIf(_ -> Objects.equals(passed.next(), false));
        return new TextCopy(
                path,
                files,
                contents.stream().map(each -> each.withProvenTypes(types)).toList(),
                query,
                hasLines);
    }

    boolean fits(Session session) {
        return TextColumn.byName(columns()).size() * COLUMN_BYTES <= session.memoryBytes();
    }

    /// DuckDB keeps a group of rows in memory for each thread, so their size follows the budget.
    void write(Session session, String select) throws InterruptedException {
        int columns = TextColumn.byName(columns()).size();
        long rowBytes = Math.max(contents.getLast().rowBytes() / 3, 16L * columns + 64);
        long rows = Math.clamp(session.memoryBytes() / 100 / rowBytes, 2_048, 122_880);
        session.run("SET threads = "
                + Math.clamp(
                        session.memoryBytes() / 500_000_000,
                        1,
                        Runtime.getRuntime().availableProcessors()) + "; COPY (" + select + ") TO "
                + SqlText.literal(path) + " (FORMAT parquet, WRITE_BLOOM_FILTER false, ROW_GROUP_SIZE " + rows
                + "); RESET threads");
    }
}
