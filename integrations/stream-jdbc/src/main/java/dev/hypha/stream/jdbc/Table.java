package dev.hypha.stream.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// A table as the catalog describes it. Statements contain only names that the server has quoted, never a user's text.
///
/// @param schema quoted
/// @param name quoted
record Table(String schema, String name, List<Table.Column> columns) {
    private static final String DESCRIBE = """
            SELECT c.relnamespace::regnamespace::text, quote_ident(c.relname),
                   a.attname, quote_ident(a.attname), format_type(a.atttypid, a.atttypmod)
            FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
            WHERE c.oid = coalesce(to_regclass(quote_ident(?)), to_regclass(?)) AND a.attnum > 0 AND NOT a.attisdropped
            ORDER BY a.attnum
            """;

    /// @param family the first word of its type, such as `timestamp` for `timestamp(3) with time zone[]`
    record Column(String name, String quoted, String type, String family) {
        Column(String name, String quoted, String type) {
            this(name, quoted, type, type.replaceFirst("[ (\\[].*", ""));
        }
    }

    static Table describe(Connection connection, Target target) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(DESCRIBE)) {
            query.setString(1, target.table());
            query.setString(2, target.table());
            try (ResultSet rows = query.executeQuery()) {
                if (!rows.next()) {
                    throw SqlFailures.fatal(target + " does not exist; create it or correct its name");
                }
                Table table = new Table(rows.getString(1), rows.getString(2), new ArrayList<>());
                do {
                    table.columns.add(new Column(rows.getString(3), rows.getString(4), rows.getString(5)));
                } while (rows.next());
                return table;
            }
        }
    }
}
