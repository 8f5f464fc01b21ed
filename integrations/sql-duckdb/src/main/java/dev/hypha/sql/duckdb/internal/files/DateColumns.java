package dev.hypha.sql.duckdb.internal.files;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The columns of one table that may hold dates such as `14.03.2026`, during the attempts of one query. Not thread
/// safe.
public final class DateColumns {
    private final Map<String, TableColumn> possible = new LinkedHashMap<>();
    private final Map<String, Reading> readings = new LinkedHashMap<>();

    /// How a column is read in place of the usual way.
    record Reading(TableColumn column, Optional<String> note) {}

    /// Those that an attempt has found, and that are still read in the usual way.
    public List<TableColumn> possible() {
        List<TableColumn> rest = new ArrayList<>(possible.values());
        rest.removeIf(each -> readings.containsKey(each.key()));
        return rest;
    }

    /// Gives a column another type in later attempts.
    public void readAs(TableColumn column, Optional<String> note) {
        readings.put(column.key(), new Reading(column, note));
    }

    /// Whether some column has another type than the files alone would give it.
    public boolean changesTypes() {
        return !readings.isEmpty();
    }

    /// Takes a column that may hold such dates, and returns how it is read.
    Reading readingOf(TableColumn column) {
        possible.put(column.key(), column);
        return readings.getOrDefault(column.key(), new Reading(column, Optional.empty()));
    }
}
