package dev.hypha.bench.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// The tables and the queries of TPC-H, from Trino's generator.
final class Tpch {
    static final int QUERIES = 22;
    static final List<String> TABLES =
            TpchTable.getTables().stream().map(TpchTable::getTableName).toList();

    private Tpch() {}

    /// Writes `TABLE/PART.parquet` for the parts from 1 to `parts`.
    static void write(Path folder, double scale, int parts) throws IOException, SQLException {
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            for (TpchTable<?> table : TpchTable.getTables()) {
                Path own = Files.createDirectories(folder.resolve(table.getTableName()));
                String columns = table.getColumns().stream()
                        .map(each -> each.getColumnName() + ": '" + typeOf(each) + "', ")
                        .collect(Collectors.joining());
                Path text = folder.resolve("rows.tbl");
                for (int part = 1; part <= parts; part++) {
                    boolean isSmall = table.getTableName().matches("nation|region"); // their generators ignore parts
                    try (Writer out = Files.newBufferedWriter(text)) {
                        for (TpchEntity row : isSmall && part > 1
                                ? List.<TpchEntity>of()
                                : table.createGenerator(scale, part, parts)) {
                            out.append(row.toLine()).append('\n');
                        }
                    }
                    statement.execute("COPY (SELECT * EXCLUDE (rest) FROM read_csv('" + text
                            + "', auto_detect = false, header = false, delim = '|', columns = {" + columns
                            + "rest: 'VARCHAR'})) TO '" + own.resolve(part + ".parquet") + "'");
                }
                Files.delete(text);
            }
        }
    }

    static String typeOf(TpchColumn<?> column) {
        return switch (column.getType().getBase()) {
            case IDENTIFIER -> "BIGINT";
            case DOUBLE -> "DECIMAL(15,2)";
            case INTEGER, DATE, VARCHAR -> column.getType().getBase().name();
        };
    }

    /// @param number from 1
    static String query(int number) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(TpchTable.class.getResourceAsStream("queries/q" + number + ".sql"))) {
            // Q15 creates a view, and a query of Hypha is one SELECT.
            return new String(in.readAllBytes(), UTF_8)
                    .replaceFirst("(?s)CREATE OR REPLACE VIEW (\\w+) AS(.*?);", "WITH $1 AS ($2)");
        }
    }
}
