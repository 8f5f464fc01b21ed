package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import dev.hypha.sql.spi.Comparison;
import dev.hypha.sql.spi.Comparison.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the conditions that the readers of tables of state can check without an engine.
final class Comparisons {
    private Comparisons() {}

    /// @param filter refers to the table's columns by their exact names
    static List<Comparison> of(JsonNode filter, List<Column> columns, ParsedQuery query) {
        List<Comparison> found = new ArrayList<>();
        for (JsonNode each : Trees.conjuncts(filter)) {
            String type = each.path("type").asText();
            JsonNode left = each.path("left");
            JsonNode right = each.path("right");
            List<JsonNode> children = Iterables.stream(each.path("children")).toList();
            List<Candidate> candidates = switch (type) {
                case "COMPARE_EQUAL" ->
                    List.of(new Candidate(left, Relation.ONE_OF, right), new Candidate(right, Relation.ONE_OF, left));
                case "COMPARE_GREATERTHAN", "COMPARE_GREATERTHANOREQUALTO" ->
                    List.of(
                            new Candidate(left, Relation.AT_LEAST, right),
                            new Candidate(right, Relation.AT_MOST, left));
                case "COMPARE_LESSTHAN", "COMPARE_LESSTHANOREQUALTO" ->
                    List.of(
                            new Candidate(left, Relation.AT_MOST, right),
                            new Candidate(right, Relation.AT_LEAST, left));
                case "COMPARE_IN" ->
                    List.of(new Candidate(children.getFirst(), Relation.ONE_OF, children.subList(1, children.size())));
                default -> List.of();
            };
            candidates.forEach(candidate -> candidate.exact(columns, query).ifPresent(found::add));
        }
        return found;
    }

    private record Candidate(JsonNode column, Relation relation, List<JsonNode> values) {
        Candidate(JsonNode column, Relation relation, JsonNode value) {
            this(column, relation, List.of(value));
        }

        /// Only texts with texts and numbers with numbers: anything else involves a cast.
        Optional<Comparison> exact(List<Column> columns, ParsedQuery query) {
            String name = column.path("column_names").path(0).asText();
            boolean isText = relation == Relation.ONE_OF && columns.contains(new Column(name, "VARCHAR"));
            boolean isNumber = columns.contains(new Column(name, "BIGINT"));
            List<String> texts = values.stream()
                    .flatMap(each -> query.constant(each).stream())
                    .filter(value -> value instanceof String ? isText : isNumber)
                    .map(Object::toString)
                    .toList();
            return texts.size() == values.size()
                    ? Optional.of(new Comparison(name, relation, texts))
                    : Optional.empty();
        }
    }
}
