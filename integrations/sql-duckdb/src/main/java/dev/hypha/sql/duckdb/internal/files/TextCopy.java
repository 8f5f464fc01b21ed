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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The rows of some text files in one Parquet file, which stands for them until one of them changes. Its values are the
///

record TextCopy(Path path, List<DataFile> files, List<FileContent> contents) implements TextSource {
    private static final long GROUP_BYTES = 64 << 20;
    private static final int GROUP_FILES = 1_000;

    /// Puts small files together, because each copy costs milliseconds. One that may still grow stays alone.
    static List<List<DataFile>> groups(List<DataFile> files) {
        List<List<DataFile>> groups = new ArrayList<>();

        long room = 0;
        for (DataFile each : files) {
            long size = each.size() >= PlainText.BYTES_MIN || (files.size() < 20 && each.mayGrow())
                    ? GROUP_BYTES
                    : each.size();
            if (size > room || groups.getLast().size() == GROUP_FILES) {
                groups.add(new ArrayList<>());
                room = GROUP_BYTES;
            }
            groups.getLast().add(each);
            room -= size;
        }
        return groups;
    }

    static TextCopy of(Session session, FileTable table, List<DataFile> files, Path parquet)
            throws InterruptedException, IOException {
        Path clean = session.folder().resolve("clean.jsonl");
        List<Path> paths = files.stream().map(DataFile::path).toList();
        TextCopy copy = new TextCopy(parquet, files, session.clean(table, paths, clean));
        StringBuilder items = new StringBuilder(SqlText.list(paths) + "[f] AS " + FILE + ", l AS " + LINE);
        StringBuilder types = new StringBuilder("f: 'INTEGER', l: 'BIGINT'");
        TextColumn.byName(copy.columns()).forEach((name, column) -> {
            Map<String, String> constants = new HashMap<>();
            Set<String> values = new LinkedHashSet<>();
            for (FileColumn each : column.parts()) {
                if (each.key().startsWith(FileColumn.CONSTANT)) {
                    constants.put(each.file(), each.key().substring(1));
                } else if (values.add(SqlText.name(each.key()))) {
                    types.append(", " + SqlText.name(each.key()) + ": 'VARCHAR'");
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
        copy.write(
                session,
                "SELECT " + items + " FROM read_json(" + SqlText.files(List.of(clean))
                        + ", format = 'newline_delimited', columns = {" + types
                        + "}, hive_partitioning = false, maximum_object_size = "
                        + Math.clamp(copy.contents.getLast().rowBytes(), 1 << 20, 32 << 20) + ")");
        Files.delete(clean);
        return copy;
    }

    /// DuckDB keeps a group of rows in memory for each thread, so their size follows the budget.
    void write(Session session, String select) throws InterruptedException {
        long rowBytes = Math.max(
                contents.getLast().rowBytes() / 6,
                16L * TextColumn.byName(columns()).size() + 64);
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
