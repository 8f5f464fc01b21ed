package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.spi.internal.Iterables;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds out whether a query sorts a column as it is, compares it by size, or takes its extremes. It serves a note, so
/// it goes by names alone.
final class OrderedColumns {
    private static final Pattern BY_SIZE = Pattern.compile("COMPARE_(LESS|GREATER)THAN\\w*|COMPARE_(NOT_)?BETWEEN");
    private static final Pattern OF_ALL_ARGUMENTS = Pattern.compile("min|max|least|greatest|median|quantile(_disc)?");
    private static final Pattern OF_SECOND_ARGUMENT = Pattern.compile("arg_?(min|max)(_null)?|(min|max)_by");

    /// They return one of their arguments.
    private static final Pattern CHOOSING = Pattern.compile("nullif|ifnull|any_value|first|last|trim");

    private final Set<String> names = new HashSet<>();

    private OrderedColumns() {}

    static boolean include(JsonNode tree, String column) {
        OrderedColumns found = new OrderedColumns();
        found.names.add(column);
        List<JsonNode> innermostFirst = Trees.all(tree).toList().reversed();
        for (JsonNode node : innermostFirst) {
            if (Trees.has(node, "alias") && found.isColumn(node)) {
                found.names.add(Trees.key(node.path("alias")));
            }
        }
        return innermostFirst.stream().flatMap(OrderedColumns::orderedBy).anyMatch(found::isColumn);
    }

    /// The expressions whose order matters to a node.
    private static Stream<JsonNode> orderedBy(JsonNode node) {
        String function = Trees.key(node.path("function_name"));
        if (BY_SIZE.matcher(node.path("type").asText()).matches()) {
            return Iterables.stream(node);
        } else if (OF_ALL_ARGUMENTS.matcher(function).matches()) {
            return arguments(node);
        } else if (OF_SECOND_ARGUMENT.matcher(function).matches()) {
            return arguments(node).skip(1);
        }
        JsonNode items = node.path("select_list");
        return Stream.concat(Stream.of(node), Iterables.stream(node.path("modifiers")))
                .flatMap(each -> Iterables.stream(each.path("orders")))
                .map(order -> order.path("expression"))
                .flatMap(each -> Trees.isOfClass(each, "STAR")
                        ? Iterables.stream(items)
                        : Trees.isOfClass(each, "CONSTANT")
                                ? Stream.of(items.path(each.at("/literal/text").asInt() - 1))
                                : Stream.of(each));
    }

    private static Stream<JsonNode> arguments(JsonNode call) {
        return Iterables.stream(call.path("arguments")).map(each -> each.path("expression"));
    }

    private boolean isColumn(JsonNode expression) {
        JsonNode parts = expression.path("column_names");
        if (Trees.is(expression, "OPERATOR_COALESCE")) {
            return Iterables.stream(expression.path("children")).anyMatch(this::isColumn);
        } else if (CHOOSING.matcher(Trees.key(expression.path("function_name"))).matches()) {
            return arguments(expression).anyMatch(this::isColumn);
        }
        return Trees.isOfClass(expression, "STAR")
                || (!parts.isEmpty() && names.contains(Trees.key(parts.get(parts.size() - 1))));
    }
}
