package dev.hypha.bench.sql;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The queries of TPC-H over local CSV files give the rows of bare DuckDB over Parquet, within small budgets.
@Tag("process")
class TpchTextTest {
    private static final List<List<List<Object>>> EXPECTED = new ArrayList<>();

    @TempDir
    static Path folder;

    private static Sql.Engine engine;

    @BeforeAll
    static void writeTables() throws IOException, SQLException {
        engine = Sql.startEngine(OptionalLong.of(500_000_000), OptionalLong.of(100_000_000));
        Tpch.write(folder, 0.01, 1);
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement bare = duck.createStatement()) {
            for (String table : Tpch.TABLES) {
                Path own = folder.resolve(table);
                bare.execute("CREATE TABLE " + table + " AS FROM '" + own.resolve("1.parquet") + "'");
                bare.execute("COPY " + table + " TO '" + own.resolve("quoted.csv") + "' (FORCE_QUOTE *)");
                bare.execute("COPY (SELECT trim(COLUMNS(*)::VARCHAR) FROM " + table + ") TO '"
                        + own.resolve("trimmed.csv") + "' (DELIMITER '|', QUOTE '')");
                bare.execute("COPY " + table + " TO '" + own.resolve("padded.csv") + "' (DELIMITER '|', QUOTE '')");
            }
            for (int query = 1; query <= Tpch.QUERIES; query++) {
                try (ResultSet result = bare.executeQuery(Tpch.query(query))) {
                    EXPECTED.add(rowsOf(result));
                }
            }
        }
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    /// @param isFirst whether each query is the first over its files, as with `hypha sql --file`
    @ParameterizedTest
    @CsvSource({
        "quoted.csv, false, true",
        "trimmed.csv, true, true",
        "quoted.csv, true, false",
        "padded.csv, false, false"
    })
    void allQueriesAreRight(String file, boolean isDeclared, boolean isFirst) {
        assertAll(IntStream.rangeClosed(1, Tpch.QUERIES).mapToObj(query -> () -> {
            Sql sql = engine.local();
            for (TpchTable<?> table : TpchTable.getTables()) {
                Path path = folder.resolve(table.getTableName()).resolve(file);
                if (isFirst) {
                    Files.setLastModifiedTime(path, FileTime.fromMillis(query * 60_000L));
                }
                sql = sql.with(
                        FileTable.of(table.getTableName(), path).withColumns(isDeclared ? columnsOf(table) : ""));
            }
            assertRows(EXPECTED.get(query - 1), sql.query(Tpch.query(query)).rows(), "query " + query);
        }));
    }

    private static String columnsOf(TpchTable<?> table) {
        return table.getColumns().stream()
                .map(each -> each.getColumnName() + " " + Tpch.typeOf(each))
                .collect(Collectors.joining(", "));
    }

    private static List<List<Object>> rowsOf(ResultSet result) throws SQLException {
        List<List<Object>> rows = new ArrayList<>();
        while (result.next()) {
            rows.add(new ArrayList<>());
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                rows.getLast().add(result.getObject(column));
            }
        }
        return rows;
    }

    /// Guessed prices are doubles, and a cell without quotes loses the whitespace around it.
    private static void assertRows(List<List<Object>> expected, List<? extends List<?>> actual, String query) {
        assertFalse(expected.isEmpty(), query);
        assertEquals(expected.size(), actual.size(), query);
        for (int row = 0; row < expected.size(); row++) {
            for (int column = 0; column < expected.get(row).size(); column++) {
                Object wanted = expected.get(row).get(column);
                Object value = actual.get(row).get(column);
                if (wanted instanceof Number exact && value instanceof Number number) {
                    assertEquals(
                            exact.doubleValue(), number.doubleValue(), Math.abs(exact.doubleValue()) * 1e-11, query);
                } else {
                    assertEquals(
                            String.valueOf(wanted).strip(),
                            String.valueOf(value).strip(),
                            query);
                }
            }
        }
    }
}
