package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Reads and builds the JSON trees in which DuckDB describes queries.
final class Trees {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> WITHOUT_MEANING = List.of("alias", "query_location", "query_location_length");

    private Trees() {}

    static boolean is(JsonNode node, String type) {
        return node.path("type").asText().equals(type);
    }

    static boolean isOfClass(JsonNode expression, String name) {
        return expression.path("class").asText().equals(name);
    }

    /// Whether an optional part is there, and not empty.
    static boolean has(JsonNode node, String field) {
        JsonNode part = node.path(field);
        return part.isTextual() ? !part.asText().isEmpty() : !part.isEmpty();
    }

    /// A name as DuckDB compares it: only the letters of ASCII have no case.
    static String key(String name) {
        char[] letters = name.toCharArray();
        for (int at = 0; at < letters.length; at++) {
            letters[at] = letters[at] < 0x80 ? Character.toLowerCase(letters[at]) : letters[at];
        }
        return new String(letters);
    }

    static String key(JsonNode name) {
        return key(name.asText());
    }

    /// The name of a function, or an empty text if a schema or a value stands before it.
    static String function(JsonNode call) {
        JsonNode path = call.path("qualified_name").path("path");
        return path.size() == 1 ? key(path.get(0)) : "";
    }

    /// The name in a reference such as `x`; empty for `t.x` and for other expressions.
    static Optional<String> bareName(JsonNode expression) {
        JsonNode names = expression.path("column_names");
        return names.size() == 1 ? Optional.of(key(names.get(0))) : Optional.empty();
    }

    /// A node and all objects within it.
    static Stream<JsonNode> all(JsonNode top) {
        return within(top, _ -> true);
    }

    /// The same without those of nested queries.
    static Stream<JsonNode> own(JsonNode top) {
        return within(top, node -> !node.has("cte_map"));
    }

    private static Stream<JsonNode> within(JsonNode top, Predicate<JsonNode> isEntered) {
        List<JsonNode> found = new ArrayList<>(List.of(top));
        for (int at = 0; at < found.size(); at++) {
            Iterables.stream(found.get(at))
                    .filter(JsonNode::isContainerNode)
                    .filter(isEntered)
                    .forEach(found::add);
        }
        return found.stream().filter(JsonNode::isObject);
    }

    /// The expression without its names and places, for comparisons.
    static JsonNode meaning(JsonNode expression) {
        JsonNode copy = expression.deepCopy();
        all(copy).toList().forEach(each -> ((ObjectNode) each).remove(WITHOUT_MEANING));
        return copy;
    }

    /// The conditions that must all hold; none for a missing condition.
    static List<JsonNode> conjuncts(JsonNode condition) {
        if (is(condition, "CONJUNCTION_AND")) {
            return Iterables.stream(condition.path("children"))
                    .flatMap(each -> conjuncts(each).stream())
                    .toList();
        }
        return condition.isObject() ? List.of(condition) : List.of();
    }

    /// Joins conditions.
    ///
    /// @param word `AND` or `OR`
    /// @return empty if there are no conditions
    static Optional<JsonNode> joined(String word, List<JsonNode> conditions) {
        if (conditions.size() <= 1) {
            return conditions.stream().findAny();
        }
        ObjectNode joined = NODES.objectNode().put("class", "CONJUNCTION").put("type", "CONJUNCTION_" + word);
        joined.putArray("children").addAll(conditions);
        return Optional.of(joined);
    }

    static ObjectNode column(String name) {
        ObjectNode column = NODES.objectNode().put("class", "COLUMN_REF").put("type", "COLUMN_REF");
        column.putArray("column_names").add(name);
        return column;
    }

    static ObjectNode integer(long value) {
        ObjectNode constant = NODES.objectNode().put("class", "CONSTANT").put("type", "VALUE_CONSTANT");
        constant.putObject("literal").put("kind", "INTEGER").put("text", Long.toString(value));
        return constant;
    }

    static ObjectNode named(JsonNode expression, String alias) {
        return expression.<ObjectNode>deepCopy().put("alias", alias);
    }

    static ObjectNode table(String name, String alias) {
        ObjectNode table =
                NODES.objectNode().put("type", "BASE_TABLE").put("alias", alias).put("table_name", name);
        table.putObject("qualified_name").putArray("path").add(name);
        return table;
    }

    static ObjectNode select(List<? extends JsonNode> items, String table, Optional<JsonNode> where) {
        ObjectNode select =
                NODES.objectNode().put("type", "SELECT_NODE").put("aggregate_handling", "STANDARD_HANDLING");
        select.putObject("cte_map");
        select.putArray("select_list").addAll(items);
        select.set("from_table", table(table, ""));
        select.set("where_clause", where.orElse(null));
        return select;
    }
}
