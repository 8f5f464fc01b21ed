package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.SqlValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;

/// What the tests of queries share.
final class Queries {
    private Queries() {}

    /// Returns a result as one text, such as `a 1; b NULL`.
    static String rows(Sql sql, String query, Object... parameters) throws InterruptedException {
        return rows(sql.query(query, parameters));
    }

    static String rows(SqlResult result) {
        return result.rows().stream()
                .map(row -> row.stream().map(SqlValues::text).collect(Collectors.joining(" ")))
                .collect(Collectors.joining("; "));
    }

    static void assertFails(Kind kind, Sql sql, String query, String... parts) {
        SqlException failure = assertThrows(SqlException.class, () -> sql.query(query), query);
        assertEquals(kind, failure.kind(), failure::getMessage);
        assertHas(failure.getMessage(), parts);
    }

    /// Writes the result of a query with a DuckDB of the test's own.
    static Path parquet(Path file, String select) throws IOException, SQLException {
        Files.createDirectories(file.getParent());
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("COPY (" + select + ") TO '" + file + "' (FORMAT parquet)");
        }
        return file;
    }

    /// The child processes of queries below a process.
    static List<ProcessHandle> engines(ProcessHandle parent) {
        return parent.children()
                .filter(each -> each.info().commandLine().orElse("").contains("hypha-sql-"))
                .toList();
    }
}
