package dev.hypha.stream.jdbc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.EventJson;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Assigns fields to columns, and builds the statement that writes them. Its one parameter is a JSON array of rows, so
/// the server converts each value to the type of its column.
final class RowMapping<T> {
    private final Target target;
    private final Table table;
    private final EventJson<T> json;
    private final Map<Table.Column, ResultField> fields = new LinkedHashMap<>();

    RowMapping(Target target, Table table, DataType<T> type) {
        this.target = target;
        this.table = table;
        this.json = new EventJson<>(type);
        if (target.columns().isEmpty()) {
            ResultField.of(type).forEach(this::match);
        } else {
            target.columns().forEach((name, path) -> assign(column(name), ResultField.named(type, path)));
        }
    }

    private void match(ResultField field) {
        String name = field.path().replace('.', '_');
        if (field.parts().isEmpty()
                || Names.find(table.columns(), Table.Column::name, name).isPresent()) {
            assign(column(name), field);
        } else {
            field.parts().forEach(this::match);
        }
    }

    private Table.Column column(String name) {
        return Names.find(table.columns(), Table.Column::name, name)
                .orElseThrow(() -> SqlFailures.fatal(target + " has no column '" + name + "', only "
                        + table.columns().stream().map(Table.Column::name).toList()
                        + "; add it or correct the sink's columns and key"));
    }

    private void assign(Table.Column column, ResultField field) {
        ResultField other = fields.put(column, field);
        if (other != null) {
            throw SqlFailures.fatal("the fields " + other.path() + " and " + field.path() + " both go to the column '"
                    + column.name() + "' of " + target + "; give each its own in the sink's columns");
        }
    }

    String statement() {
        String names = list(fields.keySet(), "%s");
        String insert = "INSERT INTO " + table.schema() + "." + table.name() + " (" + names + ") SELECT ";
        String rows =
                names + " FROM ROWS FROM (json_to_recordset(?::json) AS (" + list(fields.keySet(), "%s %s") + "))";
        if (target.key().isEmpty()) {
            return insert + rows;
        }
        List<Table.Column> key = target.key().stream().map(this::column).toList();
        if (!fields.keySet().containsAll(key)) {
            throw SqlFailures.fatal("the key " + target.key() + " of " + target
                    + " has a column that no field fills; choose among " + names);
        }
        // A statement may change a row only once, so it takes the last result of each key.
        String keys = list(key, "%s");
        List<Table.Column> others =
                fields.keySet().stream().filter(column -> !key.contains(column)).toList();
        return insert + "DISTINCT ON (" + keys + ") " + rows + " WITH ORDINALITY AS results (" + names
                + ", hypha_order)"
                + " ORDER BY " + keys + ", hypha_order DESC ON CONFLICT (" + keys + ") DO "
                + (others.isEmpty() ? "NOTHING" : "UPDATE SET " + list(others, "%1$s = excluded.%1$s"));
    }

    /// Formats the quoted name and the type of each column.
    private static String list(Collection<Table.Column> columns, String format) {
        return columns.stream()
                .map(column -> format.formatted(column.quoted(), column.type()))
                .collect(Collectors.joining(", "));
    }

    /// An element of the statement's parameter.
    String row(T result) {
        ObjectNode row = ResultField.JSON.createObjectNode();
        try {
            JsonNode tree = ResultField.JSON.readTree(json.write(result));
            fields.forEach((column, field) -> row.set(column.name(), field.value(tree, column)));
        } catch (IOException e) {
            throw new IllegalArgumentException("a result cannot be converted to a row", e);
        }
        return withoutNul(row.toString());
    }

    /// PostgreSQL has no NUL in texts, and a refused result would stay in the checkpoint for ever. Escaped
    /// backslashes are written in another way first, so that what follows them is not taken for an escape.
    private static String withoutNul(String json) {
        return json.contains("\\u0000") ? json.replace("\\\\", "\\u005c").replace("\\u0000", "\\ufffd") : json;
    }
}
