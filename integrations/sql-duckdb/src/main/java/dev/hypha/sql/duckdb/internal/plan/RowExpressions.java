package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.plan.Dialect.FunctionKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the expressions that depend only on one row of one table, so that the node with the row can compute them.
final class RowExpressions {
    private static final Set<String> PLAIN =
            Set.of("CONSTANT", "PARAMETER", "COMPARISON", "CONJUNCTION", "OPERATOR", "BETWEEN", "CASE", "CAST", "TYPE");

    private final ParsedQuery.Reference reference;
    private final Map<String, Column> columns = new HashMap<>();
    private final Function<String, FunctionKind> functions;

    /// A join by `USING` gives a bare name to the values of two tables.
    private final Set<String> joinedNames;

    private final boolean hasNaturalJoin;

    RowExpressions(ParsedQuery.Reference reference, List<Column> columns, Function<String, FunctionKind> functions) {
        this.reference = reference;
        this.functions = functions;
        columns.forEach(each -> this.columns.put(Trees.key(each.name()), each));
        List<JsonNode> from = Trees.own(reference.select().path("from_table")).toList();
        joinedNames = from.stream()
                .flatMap(node -> Iterables.stream(node.path("using_columns")))
                .map(Trees::key)
                .collect(Collectors.toSet());
        hasNaturalJoin =
                from.stream().anyMatch(node -> node.path("ref_type").asText().equals("NATURAL"));
    }

    ParsedQuery.Reference reference() {
        return reference;
    }

    Collection<Column> columns() {
        return columns.values();
    }

    /// The same rows at another place, which has only some of their columns.
    RowExpressions at(ParsedQuery.Reference place, List<Column> passed) {
        return new RowExpressions(place, passed, functions);
    }

    FunctionKind kindOf(JsonNode call) {
        return functions.apply(Trees.function(call));
    }

    /// Whether rows reach the query as the table has them, and under its names.
    boolean isPlain() {
        return Stream.of("sample", "at_clause", "column_name_alias")
                        .noneMatch(field -> Trees.has(reference.node(), field))
                && !Trees.has(reference.select(), "sample");
    }

    /// The column of the table to which an expression refers.
    Optional<Column> column(JsonNode expression) {
        JsonNode names = expression.path("column_names");
        boolean isOwn = names.size() == 1
                ? !hasNaturalJoin && !joinedNames.contains(Trees.key(names.get(0)))
                : names.size() == 2 && Trees.key(names.get(0)).equals(reference.alias());
        return isOwn ? Optional.ofNullable(columns.get(Trees.key(names.get(names.size() - 1)))) : Optional.empty();
    }

    /// Returns an expression as a node can compute it over its own table, if it can.
    Optional<JsonNode> forNode(JsonNode expression) {
        JsonNode copy = Trees.meaning(expression);
        for (JsonNode each : Trees.all(copy).filter(node -> node.has("class")).toList()) {
            Optional<Column> column = column(each);
            if (column.isPresent()) {
                ((ObjectNode) each).putArray("column_names").add(column.get().name());
            } else if (Trees.isOfClass(each, "FUNCTION")
                    ? kindOf(each) != FunctionKind.DETERMINISTIC
                    : !PLAIN.contains(each.path("class").asText())) {
                return Optional.empty();
            }
        }
        return Optional.of(copy);
    }

    /// Returns the conditions of a query whose only table is this one, if a node can compute all of them.
    Optional<List<JsonNode>> wholeCondition() {
        List<JsonNode> conditions = Trees.conjuncts(reference.select().path("where_clause"));
        List<JsonNode> computable =
                conditions.stream().flatMap(each -> forNode(each).stream()).toList();
        return isPlain()
                        && isSame(reference.select().path("from_table"), reference.node())
                        && computable.size() == conditions.size()
                ? Optional.of(computable)
                : Optional.empty();
    }

    /// Returns a condition that every row meets which can affect the result. The query itself still applies its own.
    Optional<JsonNode> filter() {
        List<JsonNode> conditions = isPlain()
                ? conditionsOn(
                        reference.select().path("from_table"),
                        Trees.conjuncts(reference.select().path("where_clause")))
                : List.of();
        return Trees.joined(
                "AND",
                conditions.stream().flatMap(each -> implied(each).stream()).toList());
    }

    /// Follows the joins down to the table. A condition above an outer join says nothing about the side that may be
    /// NULL, and the join's own condition says nothing about the side that is kept.
    private List<JsonNode> conditionsOn(JsonNode from, List<JsonNode> above) {
        if (isSame(from, reference.node())) {
            return above;
        } else if (!Trees.is(from, "JOIN")
                || Trees.has(from, "sample")
                || !from.path("ref_type").asText().matches("REGULAR|CROSS")) {
            return List.of();
        }
        boolean isLeft = Trees.own(from.path("left")).anyMatch(node -> isSame(node, reference.node()));
        List<JsonNode> own = Trees.conjuncts(from.path("condition"));
        return conditionsOn(
                from.path(isLeft ? "left" : "right"),
                switch (from.path("join_type").asText()) {
                    case "INNER" -> Stream.concat(above.stream(), own.stream()).toList();
                    case "LEFT", "SEMI", "ANTI" -> isLeft ? above : own;
                    case "RIGHT" -> isLeft ? own : above;
                    default -> List.of();
                });
    }

    @SuppressWarnings("ReferenceEquality") // a table can stand twice in a query
    static boolean isSame(JsonNode one, JsonNode other) {
        return one == other;
    }

    /// From `(a.x = 1 and b.y = 2) or a.x = 3` follows `a.x = 1 or a.x = 3`.
    private Optional<JsonNode> implied(JsonNode condition) {
        boolean isOr = Trees.is(condition, "CONJUNCTION_OR");
        if (!isOr && !Trees.is(condition, "CONJUNCTION_AND")) {
            return forNode(condition);
        }
        List<JsonNode> parts = Iterables.stream(condition.path("children"))
                .flatMap(each -> implied(each).stream())
                .toList();
        return isOr && parts.size() < condition.path("children").size()
                ? Optional.empty()
                : Trees.joined(isOr ? "OR" : "AND", parts);
    }
}
