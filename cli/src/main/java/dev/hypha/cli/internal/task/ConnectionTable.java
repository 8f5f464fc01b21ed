package dev.hypha.cli.internal.task;

import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ConnectionSample.ConnectionRow;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// What `top` shows of connections.
record ConnectionTable(List<ConnectionRow> rows) {
    private static final int TROUBLED_SHOWN = 10;

    /// @param all false for only the first of those that have had a break; ten workers have 180 rows in all
    void print(PrintWriter out, boolean all) {
        List<ConnectionRow> shown = all
                ? rows
                : rows.stream()
                        .filter(each -> each.interrupted() || each.resumptions() > 0)
                        .limit(TROUBLED_SHOWN)
                        .toList();
        if (shown.isEmpty()) {
            if (all) {
                out.println("no node reports its connections; those of older releases cannot");
            }
            return;
        }
        Table table = new Table("NODE", "PEER", "OPENED", "STATE", "ROUND-TRIP", "SENT", "RECEIVED", "RESUMPTIONS");
        for (ConnectionRow each : shown) {
            table.add(
                    each.node().name(),
                    each.peer().name(),
                    each.dialled() ? "dialled" : "accepted",
                    each.interrupted() ? "interrupted" : "connected",
                    each.roundTripSeconds()
                            .map(time -> String.format(Locale.ROOT, "%.1fms", time * 1e3))
                            .orElse("-"),
                    rate(each.bytesSentPerSecond()),
                    rate(each.bytesReceivedPerSecond()),
                    "" + each.resumptions());
        }
        out.println();
        table.print(out);
        if (shown.size() < rows.size()) {
            out.println("and " + (rows.size() - shown.size()) + " more; --connections shows all");
        }
    }

    private static String rate(double bytes) {
        return bytes < (1 << 20)
                ? String.format(Locale.ROOT, "%.1f KiB/s", bytes / (1 << 10))
                : String.format(Locale.ROOT, "%.1f MiB/s", bytes / (1 << 20));
    }

    List<Map<String, Object>> json() {
        return rows.stream().map(ConnectionTable::json).toList();
    }

    private static Map<String, Object> json(ConnectionRow row) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("node", row.node().name());
        json.put("peer", row.peer().name());
        json.put("dialled", row.dialled());
        json.put("interrupted", row.interrupted());
        row.roundTripSeconds().ifPresent(time -> json.put("roundTripSeconds", time));
        json.put("bytesSentPerSecond", row.bytesSentPerSecond());
        json.put("bytesReceivedPerSecond", row.bytesReceivedPerSecond());
        json.put("bytesSent", row.bytesSent());
        json.put("bytesReceived", row.bytesReceived());
        json.put("resumptions", row.resumptions());
        return json;
    }
}
