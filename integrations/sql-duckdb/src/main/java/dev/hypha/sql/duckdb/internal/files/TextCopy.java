package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The rows of some text files in one Parquet file, which stands for them until one of them changes. Its values are the
/// files' texts, because their types also depend on other files and nodes.
///
/// @param columns those of each file
record TextCopy(Path parquet, List<DataFile> files, List<FileColumn> columns) {
    /// No column of a file has a blank in front.
    static final String FILE = "\" file\"";

    static final String LINE = "\" line\"";

    private static final long GROUP_BYTES = 64 << 20;
    private static final int GROUP_FILES = 1_000;
    private static final Duration SETTLED = Duration.ofMinutes(1);

    /// Puts small files together, because each copy costs milliseconds. One that may still grow stays alone.
    static List<List<DataFile>> groups(List<DataFile> files) {
        List<List<DataFile>> groups = new ArrayList<>();
        Instant recent = Instant.now().minus(SETTLED);
        long room = 0;
        for (DataFile each : files) {
            long size = files.size() < 20 && each.changed().toInstant().isAfter(recent) ? GROUP_BYTES : each.size();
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
        List<FileColumn> columns = session.clean(table, paths, clean);
        Map<String, String> names = new LinkedHashMap<>();
        columns.forEach(each -> names.putIfAbsent(each.key(), each.name().toLowerCase(Locale.ROOT)));
        StringBuilder items = new StringBuilder(SqlText.list(paths) + "[f] AS " + FILE + ", l AS " + LINE);
        StringBuilder types = new StringBuilder("f: 'INTEGER', l: 'BIGINT'");
        names.forEach((key, name) -> {
            items.append(", ").append(SqlText.name(key)).append(" AS ").append(SqlText.name(name));
            types.append(", ").append(SqlText.name(key)).append(": 'VARCHAR'");
        });
        session.run("COPY (SELECT " + items + " FROM read_json(" + SqlText.files(List.of(clean))
                + ", format = 'newline_delimited', columns = {"
                + types + "}, hive_partitioning = false, maximum_object_size = "
                + Math.clamp(Files.size(clean), 1 << 20, 32 << 20) + ")) TO " + SqlText.literal(parquet)
                + " (FORMAT parquet, WRITE_BLOOM_FILTER false)");
        Files.delete(clean);
        return new TextCopy(parquet, files, columns);
    }
}
