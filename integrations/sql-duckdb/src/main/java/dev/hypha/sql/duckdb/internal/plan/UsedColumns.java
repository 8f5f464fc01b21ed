package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the columns of a table that a query may use. It must miss none: the others are not read, and are absent or
/// NULL.
final class UsedColumns {
    /// The schema and the catalogues that may stand before the name of a table.
    private static final Set<String> SCHEMAS = Set.of("main", "memory", "temp");

    private UsedColumns() {}

    static List<Column> of(JsonNode tree, List<ParsedQuery.Reference> references, List<Column> columns) {
        return names(tree, references)
                .map(names -> columns.stream()
                        .filter(each -> names.contains(Trees.key(each.name())))
                        .toList())
                .orElse(columns);
    }

    /// Returns empty if all columns may be used.
    static Optional<Set<String>> names(JsonNode tree, List<ParsedQuery.Reference> references) {
        Set<String> names = new HashSet<>();
        Trees.all(tree).forEach(node -> {
            JsonNode parts = node.path("column_names");
            // In `a.b`, where `a` is not this table, `b` is of another one, or a field of the column `a`.
            boolean isOfOther = parts.size() == 2
                    && references.stream().noneMatch(each -> each.alias().equals(Trees.key(parts.get(0))));
            Stream.concat(
                            Iterables.stream(parts).limit(isOfOther ? 1 : parts.size()),
                            Iterables.stream(node.path("using_columns")))
                    .forEach(name -> names.add(Trees.key(name)));
            JsonNode path = node.path("qualified_name").path("path"); // name.upper() looks like a function of a schema
            Iterables.stream(path).limit(Math.max(0, path.size() - 1)).forEach(name -> names.add(Trees.key(name)));
        });
        return references.stream().anyMatch(each -> takesAll(tree, each)) ? Optional.empty() : Optional.of(names);
    }

    /// Whether columns are used without their names: by a star, by position, by `NATURAL`, by `PIVOT`, or as a row.
    private static boolean takesAll(JsonNode tree, ParsedQuery.Reference reference) {
        JsonNode select = reference.select();
        boolean starsCount = !isOnlyTestedForRows(tree, select);
        return Trees.all(select)
                        .anyMatch(node -> mayBeRow(node, reference.alias())
                                || node.path("relation_name").asText().equalsIgnoreCase(reference.alias()))
                || Trees.own(select)
                        .anyMatch(node -> (starsCount && Trees.isOfClass(node, "STAR"))
                                || Trees.isOfClass(node, "POSITIONAL_REFERENCE")
                                || Trees.is(node, "PIVOT")
                                || node.path("ref_type").asText().equals("NATURAL")
                                || (Trees.is(node, "BASE_TABLE") && Trees.has(node, "column_name_alias")));
    }

    /// Whether an expression is `t`, `main.t` or `t.to_json()`.
    private static boolean mayBeRow(JsonNode node, String table) {
        JsonNode names = node.path("column_names");
        JsonNode function = node.path("qualified_name").path("path");
        return namesTable(names, names.size() - 1, table) || namesTable(function, function.size() - 2, table);
    }

    /// `orders.customer` is a column, even if there is a table `customer`.
    private static boolean namesTable(JsonNode parts, int at, String table) {
        return Trees.key(parts.path(at)).equals(table) && (at == 0 || SCHEMAS.contains(Trees.key(parts.path(at - 1))));
    }

    /// Whether it is the query of `exists (select * from ... where ...)`.
    private static boolean isOnlyTestedForRows(JsonNode tree, JsonNode select) {
        JsonNode item = select.path("select_list").path(0);
        return Trees.own(select).filter(node -> Trees.isOfClass(node, "STAR")).count() == 1
                && Trees.isOfClass(item, "STAR")
                && Stream.of("exclude_list", "replace_list", "rename_list", "expr")
                        .noneMatch(field -> Trees.has(item, field))
                && Stream.of("modifiers", "group_expressions", "having", "qualify")
                        .noneMatch(field -> Trees.has(select, field))
                && Trees.all(tree)
                        .anyMatch(node -> node.path("subquery_type").asText().equals("EXISTS")
                                && node.path("subquery").path("node").equals(select));
    }
}
