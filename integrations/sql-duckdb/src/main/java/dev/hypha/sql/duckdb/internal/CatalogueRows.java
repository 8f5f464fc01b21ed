package dev.hypha.sql.duckdb.internal;

import dev.hypha.sql.Column;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.files.TableColumn;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.sql.internal.ScanRequest;
import dev.hypha.sql.internal.Values;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The rows of `tables` and `columns`.
final class CatalogueRows {
    static final Map<String, String> DESCRIPTIONS = Map.of(
            "tables", "The tables that you can query.",
            "columns", "The columns of all tables, and whether their types are guessed.");

    private static final String TEXT = "VARCHAR";

    private final QueryTables tables;
    private final ScanRequest request;
    private final ByteArrayOutputStream rows = new ByteArrayOutputStream();

    private CatalogueRows(QueryTables tables, ScanRequest request) {
        this.tables = tables;
        this.request = request;
    }

    static List<Column> columnsOf(String table) {
        return table.equals("tables")
                ? List.of(new Column("name", TEXT), new Column("kind", TEXT), new Column("description", TEXT))
                : List.of(
                        new Column("table_name", TEXT),
                        new Column("kind", TEXT),
                        new Column("position", "BIGINT"),
                        new Column("name", TEXT),
                        new Column("type", TEXT),
                        new Column("guessed", "BOOLEAN"));
    }

    /// Returns all columns of the rows, in the form of `Session.append`. It opens only the files of tables that the
    /// query asks about, and needs a session that is not restricted yet.
    static byte[] of(QueryTables tables, ScanRequest request) throws InterruptedException {
        return new CatalogueRows(tables, request).read();
    }

    private byte[] read() throws InterruptedException {
        Map<String, String> states = tables.statesAndCatalogue();
        for (Map.Entry<String, String> each : (wants("kind", "files") ? tables.names() : states).entrySet()) {
            String kind = states.containsKey(each.getKey()) ? "state" : "files";
            if (request.table().equals("tables")) {
                add(List.of(each.getKey(), kind, each.getValue()));
            } else if (wants("table_name", each.getKey()) && wants("kind", kind)) {
                addColumns(each.getKey(), kind);
            }
        }
        tables.reportSilent(request.table());
        return rows.toByteArray();
    }

    private boolean wants(String column, String value) {
        return request.comparisons().stream().noneMatch(each -> each.column().equals(column) && !each.accepts(value));
    }

    private void addColumns(String table, String kind) throws InterruptedException {
        List<TableColumn> columns;
        try {
            columns = switch (tables.find(
                            table,
                            List.of(),
                            Optional.of(Set.of()),
                            Session.Statement.of("DESCRIBE FROM " + SqlText.name(table), List.of()),
                            _ -> false)
                    .orElseThrow()) {
                case Source.Local local -> local.common();
                case Source.Remote remote -> remote.table().columns();
                case Source other ->
                    other.columns().stream()
                            .map(each -> new TableColumn(each.name(), each.type(), false))
                            .toList();
            };
        } catch (SqlException e) {
            if (e.kind() != SqlException.Kind.FILE) {
                throw e;
            }
            tables.report().missing(request.table(), "the table " + table, e.reason());
            return;
        }
        for (int each = 0; each < columns.size(); each++) {
            TableColumn column = columns.get(each);
            add(List.of(table, kind, each + 1L, column.name(), column.column().type(), column.guessed()));
        }
    }

    private void add(List<Object> row) {
        rows.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(1).array());
        rows.writeBytes(Values.bytesOf(row));
    }
}
