package dev.hypha.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a vertex that has several parts. Files have a column for each.
///
/// @param names the names of the columns, the same for all vertices
/// @param values a value for each name; null if there is none
public record ResultRow(List<String> names, List<@Nullable Object> values) {
    /// Copies the lists, and checks that they are equally long.
    public ResultRow {
        if (names.size() != values.size()) {
            throw new IllegalArgumentException("the columns " + names + " need a value each, were " + values);
        }
        names = List.copyOf(names);
        values = Collections.<@Nullable Object>unmodifiableList(new ArrayList<>(values));
    }
}
