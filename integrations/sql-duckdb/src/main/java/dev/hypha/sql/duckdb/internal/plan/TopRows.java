package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.duckdb.internal.plan.Dialect.FunctionKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Lets each node send only its first rows, if a query sorts and limits the rows of one table, or drops equal ones.
final class TopRows {
    private TopRows() {}

    /// Returns the `DISTINCT`, or the `ORDER BY` and `LIMIT`, for the nodes; none unless the query has exactly this
    /// shape.
    static List<JsonNode> modifiers(ParsedQuery query, RowExpressions rows) {
        JsonNode select = rows.reference().select();
        if (rows.wholeCondition().isEmpty() || !hasOneResultForEachRow(select, rows)) {
            return List.of();
        }
        JsonNode first = select.path("modifiers").path(0);
        if (Trees.is(first, "DISTINCT_MODIFIER")) {
            SelectItems items = new SelectItems(select.path("select_list"));
            List<JsonNode> selected =
                    Iterables.stream(items.items()).map(Trees::meaning).toList();
            // An order by other columns decides which row of a value counts.
            boolean isOrderedByItems = Iterables.stream(
                            select.path("modifiers").path(1).path("orders"))
                    .allMatch(each -> meant(each.path("expression"), items)
                            .map(Trees::meaning)
                            .filter(selected::contains)
                            .isPresent());
            return distinct(first, items.items(), rows).filter(_ -> isOrderedByItems).stream()
                    .toList();
        }
        List<JsonNode> modifiers = new ArrayList<>();
        for (JsonNode each : select.path("modifiers")) {
            Optional<JsonNode> own = Trees.is(each, "ORDER_MODIFIER")
                    ? order(each, new SelectItems(select.path("select_list")), rows)
                    : limit(each, query);
            if (own.isEmpty()) {
                return List.of();
            }
            modifiers.add(own.get());
        }
        return !modifiers.isEmpty() && Trees.is(modifiers.getLast(), "LIMIT_MODIFIER") ? modifiers : List.of();
    }

    /// One row for each value is enough, and it has the columns that the query's own condition needs.
    private static Optional<JsonNode> distinct(JsonNode modifier, JsonNode items, RowExpressions rows) {
        List<JsonNode> keys = Iterables.stream(items)
                .flatMap(each -> rows.forNode(each).stream())
                .filter(it -> Trees.all(it).anyMatch(node -> node.has("column_names")))
                .toList();
        ObjectNode copy = modifier.deepCopy();
        copy.putArray("distinct_on_targets").addAll(keys);
        return keys.size() < items.size() || Trees.has(modifier, "distinct_on_targets")
                ? Optional.empty()
                : Optional.of(copy);
    }

    static boolean hasOneResultForEachRow(JsonNode select, RowExpressions rows) {
        return Stream.of("group_expressions", "group_sets", "having", "qualify")
                        .noneMatch(field -> Trees.has(select, field))
                && select.path("aggregate_handling").asText().equals("STANDARD_HANDLING")
                && Trees.all(select.path("select_list"))
                        .noneMatch(node -> Trees.isOfClass(node, "WINDOW")
                                || Trees.isOfClass(node, "SUBQUERY")
                                || (Trees.isOfClass(node, "FUNCTION")
                                        && Set.of(FunctionKind.AGGREGATE, FunctionKind.UNKNOWN)
                                                .contains(rows.kindOf(node))));
    }

    private static Optional<JsonNode> order(JsonNode modifier, SelectItems items, RowExpressions rows) {
        JsonNode copy = modifier.deepCopy();
        for (JsonNode each : copy.path("orders")) {
            Optional<JsonNode> key = meant(each.path("expression"), items)
                    .flatMap(rows::forNode)
                    .filter(it ->
                            Trees.all(it).anyMatch(node -> node.has("column_names"))); // a number would be a position
            if (key.isEmpty()) {
                return Optional.empty();
            }
            ((ObjectNode) each).set("expression", key.get());
        }
        return Optional.of(copy);
    }

    private static Optional<JsonNode> meant(JsonNode key, SelectItems items) {
        List<JsonNode> aliased = items.byAlias(key);
        // A star has an unknown number of positions, and may replace or rename a column.
        List<JsonNode> stars = Trees.all(items.items())
                .filter(node -> Trees.isOfClass(node, "STAR"))
                .toList();
        if (stars.stream()
                .anyMatch(star -> Stream.of("replace_list", "rename_list", "alias", "expr")
                        .anyMatch(field -> Trees.has(star, field)))) {
            return Optional.empty();
        } else if (Trees.isOfClass(key, "CONSTANT")) {
            return items.byPosition(key).filter(_ -> stars.isEmpty());
        } else if (aliased.size() == 1 && stars.isEmpty()) {
            return Optional.of(aliased.getFirst());
        }
        return Optional.of(key).filter(_ -> !items.mayBeMeantIn(key));
    }

    private static Optional<JsonNode> limit(JsonNode modifier, ParsedQuery query) {
        Optional<Long> rows = count(modifier.path("limit"), query);
        Optional<Long> skipped =
                Trees.has(modifier, "offset") ? count(modifier.path("offset"), query) : Optional.of(0L);
        if (!modifier.path("limit_type").asText().equals("ROW_COUNT") || rows.isEmpty() || skipped.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode copy = modifier.<ObjectNode>deepCopy().putNull("offset");
        return Optional.of(copy.set("limit", Trees.integer(rows.get() + skipped.get())));
    }

    private static Optional<Long> count(JsonNode expression, ParsedQuery query) {
        return query.constant(expression)
                .filter(value -> value instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE)
                .map(Long.class::cast);
    }
}
