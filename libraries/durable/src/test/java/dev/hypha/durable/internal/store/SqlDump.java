package dev.hypha.durable.internal.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a store as a script that creates it again, whatever later code makes of its tables.
public final class SqlDump {
    private static final Pattern TABLE = Pattern.compile("CREATE TABLE (\\w+) \\(");

    private SqlDump() {}

    /// One statement for each line.
    public static List<String> of(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        boolean postgres = dialect instanceof PostgresDialect;
        String schema = dialect.expand(String.join(";", Schema.SCRIPTS)).replaceAll("\\s+", " ");
        List<String> lines =
                Stream.of(schema.split(";", -1)).map(String::strip).collect(Collectors.toCollection(ArrayList::new));
        lines.addAll(indexesOfWaits(connection));
        for (String table :
                TABLE.matcher(schema).results().map(it -> it.group(1)).toList()) {
            lines.addAll(new Sql(connection, dialect)
                    .query(
                            "SELECT * FROM " + table,
                            row -> "INSERT INTO " + table + (postgres ? " OVERRIDING SYSTEM VALUE" : "") + " VALUES ("
                                    + values(row, postgres) + ")"));
        }
        lines.add(
                postgres
                        ? "SELECT setval('hypha_durable_tokens', 1000), setval('hypha_durable_calls_seq_seq', 1000)"
                        : "UPDATE hypha_durable_tokens SET last = 1000");
        return lines;
    }

    /// The indexes that are no part of the schema's scripts, as the database has them.
    public static List<String> indexesOfWaits(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        String definitions = dialect instanceof PostgresDialect
                ? "SELECT replace(indexdef, schemaname || '.', '') FROM pg_indexes WHERE schemaname = current_schema()"
                        + " AND tablename = '$waits' AND indexname <> '$waits_pkey' ORDER BY indexname"
                : "SELECT sql FROM sqlite_master WHERE type = 'index' AND tbl_name = '$waits' AND sql IS NOT NULL"
                        + " ORDER BY name";
        return new Sql(connection, dialect)
                .query(definitions, row -> row.getString(1).replaceAll("\\s+", " "));
    }

    private static String values(ResultSet row, boolean postgres) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            values.add(
                    switch (row.getObject(column)) {
                        case null -> "NULL";
                        case String text ->
                            "'"
                                    + text.replace("'", "''")
                                            .replace("\n", postgres ? "' || chr(10) || '" : "' || char(10) || '")
                                    + "'";
                        case byte[] bytes ->
                            (postgres ? "'\\x" : "x'") + HexFormat.of().formatHex(bytes) + "'";
                        case Object number -> number.toString();
                    });
        }
        return String.join(", ", values);
    }
}
