package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.spi.internal.Iterables;
import java.util.List;
import java.util.Optional;

/// The list after `SELECT`, to which `GROUP BY` and `ORDER BY` refer by positions and by aliases.
record SelectItems(JsonNode items) {
    Optional<JsonNode> byPosition(JsonNode expression) {
        JsonNode literal = expression.path("literal");
        return literal.path("kind").asText().equals("INTEGER")
                ? Optional.ofNullable(items.get(literal.path("text").asInt() - 1))
                : Optional.empty();
    }

    /// The items whose alias an expression is.
    List<JsonNode> byAlias(JsonNode expression) {
        Optional<String> name = Trees.bareName(expression);
        return Iterables.stream(items)
                .filter(item -> name.equals(Optional.of(Trees.key(item.path("alias")))))
                .toList();
    }

    /// Whether a name within an expression could mean an item instead of a column.
    boolean mayBeMeantIn(JsonNode expression) {
        return Trees.all(expression).anyMatch(node -> !byAlias(node).isEmpty());
    }
}
