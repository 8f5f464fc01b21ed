package dev.hypha.bench.peers;

import dev.hypha.bench.files.FileEngine;
import dev.hypha.bench.files.Query;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/// DuckDB with two threads. It reads finished files as a batch, so it is the limit and not a peer.
public final class DuckDbEngine implements FileEngine {
    private static final String COLUMNS = "page: 'VARCHAR', \"user\": 'BIGINT', \"at\": 'TIMESTAMP', millis: 'INTEGER'";

    /// Starts nothing yet.
    public DuckDbEngine() {}

    @Override
    public String name() {
        return "DuckDB";
    }

    @Override
    public void run(Query query, Path input, Path output) throws SQLException {
        String views = query == Query.COUNT_CSV
                ? "read_csv('" + input + "/*', header = true, columns = {" + COLUMNS + ", agent: 'VARCHAR'})"
                : "read_json('" + input + "/*', format = 'newline_delimited', columns = {" + COLUMNS + "})";
        String select = switch (query) {
            case FILTER -> "SELECT * FROM " + views + " WHERE millis >= " + Query.SLOW_MILLIS;
            case COUNT_JSON, COUNT_CSV, COUNT_ONE_FILE ->
                "SELECT page, date_trunc('minute', \"at\") AS minute, count(*) FROM " + views + " GROUP BY ALL";
            case SESSIONS -> """
                    SELECT "user", min("at"), max("at"), count(*) FROM (
                        SELECT *, sum(begins) OVER (PARTITION BY "user" ORDER BY "at") AS session FROM (
                            SELECT "user", "at", coalesce(
                                epoch_ms("at") - epoch_ms(lag("at") OVER (PARTITION BY "user" ORDER BY "at")) > %d,
                                true)::int AS begins
                            FROM %s))
                    GROUP BY "user", session
                    """.formatted(Query.GAP_MILLIS, views);
        };
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = connection.createStatement()) {
            sql.execute(
                    "SET autoinstall_known_extensions = false; SET threads = 2; SET preserve_insertion_order = false");
            sql.execute("COPY (" + select + ") TO '" + output.resolve("out.jsonl") + "' (FORMAT json)");
        }
    }
}
