package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.plan.Dialect.FunctionKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Splits a query that aggregates one table: nodes aggregate their rows, and the query then merges their groups.
///
/// Nodes group by everything that the query uses outside of aggregates. So their groups are at least as fine as the
/// query's, whatever its `GROUP BY` means, and the query keeps that clause.
final class Aggregation {
    private static final List<String> CLAUSES =
            List.of("select_list", "group_expressions", "having", "qualify", "modifiers");
    private static final Set<String> SPLITTABLE = Set.of("count_star", "count", "sum", "min", "max", "avg");
    private static final Set<String> UNKNOWN_SHAPES = Set.of("STAR", "SUBQUERY", "LAMBDA", "POSITIONAL_REFERENCE");

    private final Dialect dialect;
    private final RowExpressions rows;
    private final ObjectNode select;
    private final SelectItems items;
    private final Set<JsonNode> groups = new HashSet<>();

    /// The expressions that nodes compute, with the names of their columns.
    private final Map<JsonNode, String> keys = new LinkedHashMap<>();

    private final Map<JsonNode, String> aggregates = new LinkedHashMap<>();
    private final Set<String> averaged = new HashSet<>();
    private boolean known = true;

    /// @param partial what each node runs
    /// @param merging the clauses of the query over the nodes' groups
    /// @param averaged the columns of `partial` that must be numbers, because they are divided
    record Split(ObjectNode partial, ObjectNode merging, Set<String> averaged) {}

    private Aggregation(Dialect dialect, RowExpressions rows) {
        this.dialect = dialect;
        this.rows = rows;
        this.select = rows.reference().select();
        this.items = new SelectItems(select.path("select_list"));
    }

    /// Splits the query that has the table.
    ///
    /// @param partTable the name under which the merging query finds the groups
    /// @return empty unless the query has a shape that is known
    static Optional<Split> split(Dialect dialect, RowExpressions rows, String partTable) throws InterruptedException {
        Optional<List<JsonNode>> conditions = rows.wholeCondition();
        return conditions.isEmpty()
                ? Optional.empty()
                : new Aggregation(dialect, rows).split(conditions.get(), partTable);
    }

    private Optional<Split> split(List<JsonNode> conditions, String partTable) throws InterruptedException {
        findGroups();
        ObjectNode merging = select.deepCopy().putNull("where_clause");
        for (String clause : CLAUSES) {
            merging.set(clause, rewrite(merging.path(clause), clause));
        }
        if (!known || (aggregates.isEmpty() && (keys.isEmpty() || !Trees.has(select, "group_expressions")))) {
            return Optional.empty();
        }
        merging.set("from_table", Trees.table(partTable, rows.reference().alias()));
        merging.remove("cte_map"); // the queries of WITH stay the same objects, to which references point
        List<JsonNode> computed = new ArrayList<>();
        keys.forEach((expression, name) -> computed.add(Trees.named(expression, name)));
        aggregates.forEach((expression, name) -> computed.add(Trees.named(expression, name)));
        ObjectNode partial = Trees.select(computed, rows.reference().table(), Trees.joined("AND", conditions));
        if (!keys.isEmpty()) {
            ArrayNode positions = partial.putArray("group_expressions");
            ArrayNode set = partial.putArray("group_sets").addArray();
            IntStream.range(0, keys.size()).forEach(each -> {
                positions.add(Trees.integer(each + 1L));
                set.add(each);
            });
        }
        return Optional.of(new Split(partial, merging, averaged));
    }

    /// Finds the computed groups, such as `date_trunc('hour', at)`. By their columns, nodes would merge few rows.
    private void findGroups() {
        boolean isByAll = select.path("aggregate_handling").asText().equals("FORCE_AGGREGATES");
        // With GROUP BY ALL, DuckDB also groups by the columns that later clauses name, so these must stay columns.
        if (isByAll
                && Stream.of("having", "qualify", "modifiers")
                        .flatMap(clause -> Trees.all(select.path(clause)))
                        .anyMatch(node -> rows.column(node).isPresent()
                                && items.byAlias(node).isEmpty())) {
            return;
        }
        Stream<JsonNode> meant = isByAll
                ? Iterables.stream(items.items())
                : Iterables.stream(select.path("group_expressions"))
                        .map(each -> items.byPosition(each)
                                .or(() -> items.byAlias(each).stream()
                                        .findFirst()
                                        .filter(_ -> rows.column(each).isEmpty()))
                                .orElse(each));
        meant.filter(each -> !each.has("column_names") && Trees.all(each).anyMatch(node -> node.has("column_names")))
                .forEach(each -> rows.forNode(each).ifPresent(groups::add));
    }

    private JsonNode rewrite(JsonNode node, String clause) throws InterruptedException {
        if (node.has("class")) {
            Optional<JsonNode> replaced = replace(node, clause);
            if (replaced.isPresent()) {
                return Trees.named(replaced.get(), node.path("alias").asText());
            }
        }
        if (node instanceof ArrayNode array) {
            for (int each = 0; each < array.size(); each++) {
                array.set(each, rewrite(array.get(each), clause));
            }
        } else if (node instanceof ObjectNode object && !isOrderByAlias(object, clause)) {
            for (Map.Entry<String, JsonNode> each : object.properties()) {
                each.setValue(rewrite(each.getValue(), clause));
            }
        }
        return node;
    }

    /// In `sum(x) as x ... order by x` the name means the sum, so nodes need not group by the column.
    private boolean isOrderByAlias(JsonNode order, String clause) {
        return clause.equals("modifiers")
                && order.has("null_order")
                && !items.byAlias(order.path("expression")).isEmpty();
    }

    private Optional<JsonNode> replace(JsonNode expression, String clause) throws InterruptedException {
        boolean isCall = Trees.isOfClass(expression, "FUNCTION");
        known &= !UNKNOWN_SHAPES.contains(expression.path("class").asText())
                && !(isCall && rows.kindOf(expression) == FunctionKind.UNKNOWN);
        if (expression.has("column_names")) {
            Optional<Column> column = rows.column(expression);
            column.ifPresent(it -> keys.putIfAbsent(Trees.column(it.name()), it.name()));
            known &= column.isPresent() || !items.byAlias(expression).isEmpty();
            return Optional.of(expression);
        } else if (isCall && rows.kindOf(expression) == FunctionKind.AGGREGATE) {
            return Optional.of(merged(expression));
        }
        boolean namesAreColumns =
                clause.equals("select_list") || clause.equals("group_expressions") || !items.mayBeMeantIn(expression);
        return rows.forNode(expression)
                .filter(computed -> namesAreColumns && groups.contains(computed))
                .map(computed -> Trees.column(keys.computeIfAbsent(computed, _ -> "hypha_key_" + keys.size())));
    }

    private JsonNode merged(JsonNode call) throws InterruptedException {
        String function = Trees.function(call);
        ObjectNode own = (ObjectNode) Trees.meaning(call);
        known &= SPLITTABLE.contains(function)
                && call.path("arguments").size() <= 1
                && !call.path("distinct").asBoolean()
                && !call.path("export_state").asBoolean()
                && !Trees.has(call.path("order_bys"), "orders");
        own.path("arguments").forEach(argument -> moveToNode((ObjectNode) argument, "expression"));
        if (Trees.has(own, "filter")) {
            moveToNode(own, "filter");
        }
        if (!known) {
            return call;
        } else if (function.equals("avg")) {
            String sum = partial(own, "sum");
            averaged.add(sum);
            return dialect.expression(
                    "CAST(sum(" + sum + ") AS DOUBLE) / CAST(sum(" + partial(own, "count") + ") AS DOUBLE)");
        }
        String column = partial(own, function);
        return dialect.expression(
                function.startsWith("count")
                        ? "CAST(coalesce(sum(" + column + "), 0) AS BIGINT)"
                        : function + "(" + column + ")");
    }

    private void moveToNode(ObjectNode parent, String field) {
        Optional<JsonNode> computed = rows.forNode(parent.path(field));
        computed.ifPresent(it -> parent.set(field, it));
        known &= computed.isPresent();
    }

    /// Returns the name of the column in which nodes send a call of another function with the same arguments.
    private String partial(ObjectNode call, String function) {
        ObjectNode copy = call.deepCopy().put("function_name", function);
        copy.putObject("qualified_name").putArray("path").add(function);
        return aggregates.computeIfAbsent(copy, _ -> "hypha_" + function + "_" + aggregates.size());
    }
}
