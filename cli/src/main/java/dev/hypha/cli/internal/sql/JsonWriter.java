package dev.hypha.cli.internal.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.sql.Column;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlValues;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Prints a result as one JSON object, with a line for each row.
final class JsonWriter implements ResultWriter {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build();

    private final PrintWriter out;
    private final List<Column> columns = new ArrayList<>();
    private long rows;

    private record StepJson(String node, String work, long rows, long bytes, double seconds) {}

    JsonWriter(PrintWriter out) {
        this.out = out;
    }

    /// An object cannot have a name twice, so a second `id` becomes `id_2`.
    @Override
    public void begin(List<Column> given) {
        Set<String> taken = given.stream().map(Column::name).collect(Collectors.toCollection(HashSet::new));
        Set<String> seen = new HashSet<>();
        for (Column each : given) {
            String name = each.name();
            if (!seen.add(name)) {
                for (int copy = 2; !taken.add(name); copy++) {
                    name = each.name() + "_" + copy;
                }
            }
            columns.add(new Column(name, each.type()));
        }
        out.print("{\n  \"columns\": " + json(columns) + ",\n  \"rows\": [");
    }

    @Override
    public void accept(List<@Nullable Object> values) {
        ObjectNode row = JSON.createObjectNode();
        for (int each = 0; each < columns.size(); each++) {
            row.set(columns.get(each).name(), SqlValues.json(values.get(each)));
        }
        out.print((rows++ == 0 ? "\n    " : ",\n    ") + json(row));
        Unread.check(out, rows);
    }

    @Override
    public void end(SqlReport report, boolean explained) {
        out.print("\n  ],\n  \"complete\": " + report.isComplete() + ",\n  \"missing\": " + json(report.missing())
                + ",\n  \"notes\": " + json(report.notes()));
        if (explained) {
            out.print(",\n  \"bytesMoved\": " + report.bytesMoved() + ",\n  \"steps\": "
                    + json(report.steps().stream()
                            .map(it -> new StepJson(
                                    it.node(),
                                    it.work(),
                                    it.rows(),
                                    it.bytes(),
                                    it.time().toMillis() / 1e3))
                            .toList()));
        }
        out.print("\n}\n");
    }

    private static String json(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
