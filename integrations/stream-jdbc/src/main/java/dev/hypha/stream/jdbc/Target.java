package dev.hypha.stream.jdbc;

import java.util.List;
import java.util.Map;

/// Where a sink writes, with all names as the user gave them.
///
/// @param columns the path of a field for each column; empty to match all fields by name
/// @param key the columns that identify a row; empty to insert only
record Target(PostgresDatabase database, String table, Map<String, String> columns, List<String> key) {
    Target {
        if (table.isBlank()) {
            throw new IllegalArgumentException("the table needs a name");
        }
    }

    @Override
    public String toString() {
        return "the table '" + table + "' of " + database;
    }
}
