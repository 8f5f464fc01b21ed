package dev.hypha.cli.internal.sql;

import dev.hypha.sql.RowReceiver;
import dev.hypha.sql.SqlReport;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Supplier;

/// Prints one result while its rows arrive.
interface ResultWriter extends RowReceiver {
    /// Prints what follows the last row.
    ///
    /// @param explained whether the user wants the steps
    void end(SqlReport report, boolean explained);

    /// Returns what creates a writer for each result.
    static Supplier<ResultWriter> format(String name, PrintWriter out) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "table" -> () -> new TableWriter(out);
            case "json" -> () -> new JsonWriter(out);
            case "csv" -> () -> new CsvWriter(out, true);
            case "raw-csv" -> () -> new CsvWriter(out, false);
            default ->
                throw new IllegalArgumentException("--output is table, json, csv or raw-csv, was '" + name + "'");
        };
    }

    /// Ends a query whose output nobody reads any more, as after `| head`.
    final class Unread extends RuntimeException {
        private static final long serialVersionUID = 1;

        /// Flushes after each thousand rows.
        static void check(PrintWriter out, long rows) {
            if (rows % 1_000 == 0 && out.checkError()) {
                throw new Unread();
            }
        }
    }
}
