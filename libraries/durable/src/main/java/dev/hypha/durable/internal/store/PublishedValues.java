package dev.hypha.durable.internal.store;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The values that workflows show to others, as JSON.
public final class PublishedValues {
    private final Database database;

    PublishedValues(Database database) {
        this.database = database;
    }

    /// Returns false if this is not the current run.
    public boolean put(RunId run, String name, String json) {
        return database.run(
                        Database.Mode.BRIEF_SINGLE,
                        true,
                        sql -> sql.update("""
                INSERT INTO $waits (seq, kind, name, value) SELECT seq, ?, ?, ? FROM $queue WHERE {run} {share}
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                """, RowKind.PUBLISHED, name, json, run.seq(), run.token()))
                > 0;
    }

    /// The values of a workflow by their names, in order.
    ///
    /// @param name empty for all
    public Map<String, String> of(long seq, Optional<String> name) {
        Map<String, String> values = new TreeMap<>();
        database.read(sql -> sql.query(
                        "SELECT name, value FROM $waits WHERE seq = ? AND kind = 'published' AND name = COALESCE(?, name)",
                        row -> Map.entry(row.getString(1), Sql.text(row, "value")),
                        seq,
                        name))
                .forEach(each -> values.put(each.getKey(), each.getValue()));
        return values;
    }
}
