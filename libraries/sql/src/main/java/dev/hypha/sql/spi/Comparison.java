package dev.hypha.sql.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A condition on a column of texts or whole numbers. NULL never meets it.
///
/// @param column the column's name
/// @param relation how its value relates to `values`
/// @param values texts, or whole numbers in digits
public record Comparison(String column, Relation relation, List<String> values) {
    /// How a column's value relates to those of a comparison.
    public enum Relation {
        /// It equals one of them.
        ONE_OF,
        /// It is a number, and at least the only one of them.
        AT_LEAST,
        /// It is a number, and at most the only one of them.
        AT_MOST
    }

    /// Copies the list.
    public Comparison {
        values = List.copyOf(values);
    }

    /// Whether a value meets the condition.
    ///
    /// @param value a `String`, a `Long` or null
    public boolean accepts(@Nullable Object value) {
        return value != null
                && switch (relation) {
                    case ONE_OF -> values.contains(value.toString());
                    case AT_LEAST -> (Long) value >= Long.parseLong(values.getFirst());
                    case AT_MOST -> (Long) value <= Long.parseLong(values.getFirst());
                };
    }
}
