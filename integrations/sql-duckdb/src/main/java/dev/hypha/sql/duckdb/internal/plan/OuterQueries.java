package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Follows rows through a subquery or a `WITH` that only selects and filters them, to the queries that read it.
final class OuterQueries {
    private static final int DEPTH_MAX = 4;

    private final ParsedQuery query;

    OuterQueries(ParsedQuery query) {
        this.query = query;
    }

    /// Returns a condition that every row meets which can affect the result.
    Optional<JsonNode> filter(RowExpressions use) {
        return filter(use, 0);
    }

    private Optional<JsonNode> filter(RowExpressions use, int depth) {
        List<RowExpressions> readers = readersOf(use, depth);
        List<JsonNode> theirs = readers.stream()
                .flatMap(each -> filter(each, depth + 1).stream())
                .toList();
        Optional<JsonNode> any = theirs.size() < readers.size() ? Optional.empty() : Trees.joined("OR", theirs);
        return Trees.joined(
                "AND", Stream.concat(use.filter().stream(), any.stream()).toList());
    }

    /// Returns the places that decide whether all columns are needed: for `select *`, those that read it.
    Stream<ParsedQuery.Reference> lastReaders(RowExpressions use) {
        return lastReaders(use, 0);
    }

    private Stream<ParsedQuery.Reference> lastReaders(RowExpressions use, int depth) {
        List<RowExpressions> readers = readersOf(use, depth);
        return readers.isEmpty()
                        || Iterables.stream(use.reference().select().path("select_list"))
                                .noneMatch(OuterQueries::isPlainStar)
                ? Stream.of(use.reference())
                : readers.stream().flatMap(each -> lastReaders(each, depth + 1));
    }

    /// Returns none if the query does more with the rows.
    private List<RowExpressions> readersOf(RowExpressions use, int depth) {
        ObjectNode select = use.reference().select();
        if (depth == DEPTH_MAX
                || Trees.has(select, "modifiers")
                || use.wholeCondition().isEmpty()
                || !TopRows.hasOneResultForEachRow(select, use)) {
            return List.of();
        }
        List<Column> passed = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (JsonNode item : select.path("select_list")) {
            if (isPlainStar(item)) {
                passed.addAll(use.columns());
            } else if (use.forNode(item).isEmpty()) {
                return List.of();
            } else if (Trees.has(item, "alias")) {
                names.add(Trees.key(item.path("alias")));
            } else {
                use.column(item).ifPresent(passed::add);
            }
        }
        passed.forEach(each -> names.add(Trees.key(each.name())));
        List<RowExpressions> readers =
                placesOf(select).map(each -> use.at(each, passed)).toList();
        return Set.copyOf(names).size() == names.size() && readers.stream().allMatch(RowExpressions::isPlain)
                ? readers
                : List.of();
    }

    private static boolean isPlainStar(JsonNode item) {
        return Trees.isOfClass(item, "STAR")
                && !item.path("columns").asBoolean()
                && Stream.of(
                                "alias",
                                "relation_name",
                                "exclude_list",
                                "qualified_exclude_list",
                                "replace_list",
                                "rename_list",
                                "expr")
                        .noneMatch(field -> Trees.has(item, field));
    }

    private Stream<ParsedQuery.Reference> placesOf(JsonNode inner) {
        Optional<String> name = nameOf(inner);
        return Trees.all(query.tree())
                .filter(node -> node.has("from_table"))
                .flatMap(select -> Trees.own(select.path("from_table"))
                        .filter(table -> Trees.is(table, "BASE_TABLE")
                                ? name.equals(Optional.of(Trees.key(table.path("table_name"))))
                                : !table.has("class")
                                        && RowExpressions.isSame(
                                                table.path("subquery").path("node"), inner))
                        .map(table -> new ParsedQuery.Reference("", table, (ObjectNode) select)));
    }

    /// The name that `WITH` gives to a query, if nothing else has it.
    private Optional<String> nameOf(JsonNode select) {
        List<JsonNode> all = Trees.all(query.tree())
                .flatMap(node -> Iterables.stream(node.path("cte_map").path("map")))
                .toList();
        return all.stream()
                .filter(each -> !Trees.has(each.path("value"), "aliases")
                        && Trees.own(each.path("value"))
                                .flatMap(Iterables::stream)
                                .anyMatch(part -> RowExpressions.isSame(part, select)))
                .map(each -> Trees.key(each.path("key")))
                .filter(name -> query.referencesTo(name).isEmpty()
                        && all.stream()
                                        .filter(each ->
                                                Trees.key(each.path("key")).equals(name))
                                        .count()
                                == 1)
                .findAny();
    }
}
