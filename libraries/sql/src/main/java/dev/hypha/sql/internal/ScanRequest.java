package dev.hypha.sql.internal;

import dev.hypha.sql.spi.Comparison;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// What a query needs of a table of state.
public record ScanRequest(String table, List<String> columns, List<Comparison> comparisons) {
    /// The request for people.
    String text() {
        return "read " + table + " (" + String.join(", ", columns) + ")"
                + comparisons.stream()
                        .map(each -> " where " + each.column() + " "
                                + each.relation()
                                        .name()
                                        .toLowerCase(Locale.ROOT)
                                        .replace('_', ' ') + " " + each.values())
                        .collect(Collectors.joining(","));
    }
}
