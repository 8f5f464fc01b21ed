package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Parquet files with the same columns. Each such group is converted to the table's types in one step.
record ParquetFiles(List<Path> paths, List<TableColumn> columns) {
    private static final int GROUPS_MAX = 100;

    static List<ParquetFiles> of(Session session, List<Path> files) throws InterruptedException {
        try {
            List<ParquetFiles> all = new ArrayList<>();
            for (List<Path> group : groups(session, files)) {
                all.add(new ParquetFiles(
                        group,
                        session.describe(Session.Statement.of("SELECT * " + from(group, ""), List.of())).stream()
                                .map(each -> new TableColumn(each.name(), each.type(), false))
                                .toList()));
            }
            return all;
        } catch (SqlException e) {
            throw e.kind() == SqlException.Kind.WRONG
                    ? SqlException.Kind.FILE.because("a Parquet file is damaged or incomplete: " + e.reason())
                    : e;
        }
    }

    private static List<List<Path>> groups(Session session, List<Path> files) throws InterruptedException {
        if (files.size() <= 1) {
            return files.stream().map(List::of).toList();
        }
        Map<Path, String> schemas = new HashMap<>();
        session.run(
                        "SELECT file_name, sum(hash(name, type, converted_type, logical_type, scale, precision)) FROM parquet_schema("
                                + SqlText.files(files) + ") GROUP BY 1")
                .forEach(row -> schemas.put(Path.of(String.valueOf(row.get(0))), String.valueOf(row.get(1))));
        Map<String, List<Path>> groups = files.stream()
                .collect(Collectors.groupingBy(
                        each -> schemas.getOrDefault(each, ""), LinkedHashMap::new, Collectors.toList()));
        return groups.size() > GROUPS_MAX ? List.of(files) : List.copyOf(groups.values());
    }

    static String from(List<Path> files, String options) {
        return "FROM read_parquet(" + SqlText.files(files) + ", union_by_name = true" + options + ")";
    }
}
