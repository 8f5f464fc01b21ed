package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.spi.internal.Spelling;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A query that is one `SELECT`, and reads nothing but tables by their names.
public final class ParsedQuery {
    private static final Pattern OF_LISTS =
            Pattern.compile("(?i)len|length|contains|unnest|(list|array)_(length|contains|has)");

    /// They read nothing, and run no further SQL.
    private static final List<String> TABLE_FUNCTIONS =
            List.of("range", "generate_series", "unnest", "json_each", "json_tree");

    private static final Set<String> READING = Set.of("SELECT_NODE", "SET_OPERATION_NODE", "RECURSIVE_CTE_NODE");
    private static final int TEXT_MAX = 1 << 20;

    private final String text;
    private final List<@Nullable Object> parameters;
    private final ObjectNode tree;
    private final List<Reference> references = new ArrayList<>();
    private final Set<String> ownNames = new HashSet<>();

    /// A table in the `FROM` of a query.
    ///
    /// @param table its name as a key
    /// @param node its part of the tree
    /// @param select the query or subquery
    record Reference(String table, JsonNode node, ObjectNode select) {
        String alias() {
            if (Trees.is(node, "SUBQUERY") && !Trees.has(node, "alias")) {
                return "unnamed_subquery";
            }
            return Trees.key(node.path(Trees.has(node, "alias") ? "alias" : "table_name"));
        }
    }

    private ParsedQuery(String text, List<@Nullable Object> parameters, ObjectNode tree) {
        this.text = text;
        this.parameters = parameters;
        this.tree = tree;
        visit(tree, Set.of(), tree);
        checkParameters();
    }

    /// Parses and checks a text.
    ///
    /// @throws SqlException if the text is wrong, or does more than read tables
    public static ParsedQuery of(Session session, String text, List<@Nullable Object> parameters)
            throws InterruptedException {
        if (text.length() > TEXT_MAX || text.indexOf(0) >= 0) {
            throw SqlException.Kind.REFUSED.because("a query has at most " + TEXT_MAX
                    + " characters, and none of them is zero; pass such values as parameters");
        }
        ObjectNode tree = new Dialect(session).parse(text);
        JsonNode from = tree.path("from_table");
        if (Trees.is(from, "SHOW_REF") && from.path("table_name").asText().equalsIgnoreCase("\"tables\"")) {
            return of(session, "SELECT * FROM tables", parameters);
        }
        return new ParsedQuery(text, parameters, tree);
    }

    /// @param scope the names that `WITH` has given
    private void visit(JsonNode node, Set<String> scope, ObjectNode select) {
        if (node.has("cte_map")) {
            visitQuery((ObjectNode) node, scope);
            return;
        }
        switch (node.path("type").asText()) {
            case "BASE_TABLE" -> {
                String name = Trees.key(node.path("table_name"));
                if (node.path("qualified_name").path("path").size() != 1) {
                    throw refused("tables have no schemas; write only the table's name", node);
                } else if (!scope.contains(name)) {
                    references.add(new Reference(name, node, select));
                }
            }
            case "TABLE_FUNCTION" -> {
                if (!TABLE_FUNCTIONS.contains(Trees.function(node.path("function")))) {
                    throw refused(
                            "the table function "
                                    + node.path("function")
                                            .path("function_name")
                                            .asText() + " is not allowed, only " + String.join(", ", TABLE_FUNCTIONS)
                                    + "; files become tables by sql.tables or --file",
                            node);
                }
            }
            case "SHOW_REF" -> {
                if (!Trees.has(node, "query")) {
                    throw refused("only 'show tables' and 'describe TABLE' show something", node);
                }
            }
            default -> {}
        }
        node.forEach(each -> visit(each, scope, select));
    }

    private void visitQuery(ObjectNode query, Set<String> outer) {
        if (!READING.contains(query.path("type").asText())) {
            throw refused("a query is one SELECT, and changes nothing, also within 'with'", query);
        }
        Set<String> scope = new HashSet<>(outer);
        for (JsonNode each : query.path("cte_map").path("map")) {
            visit(each.path("value"), Set.copyOf(scope), query);
            scope.add(Trees.key(each.path("key")));
        }
        ownNames.addAll(scope);
        query.fieldNames().forEachRemaining(field -> {
            JsonNode part = query.get(field);
            if (field.equals("right") && query.has("cte_name")) {
                Set<String> recursive = new HashSet<>(scope);
                recursive.add(Trees.key(query.path("cte_name")));
                visit(part, recursive, query);
            } else if (!field.equals("cte_map")) {
                visit(part, scope, query);
            }
        });
    }

    private void checkParameters() {
        Set<String> wanted = Trees.all(tree)
                .filter(node -> Trees.isOfClass(node, "PARAMETER"))
                .map(node -> node.path("identifier").asText())
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> given = IntStream.rangeClosed(1, parameters.size())
                .mapToObj(Integer::toString)
                .collect(Collectors.toSet());
        if (!wanted.equals(given)) {
            throw SqlException.Kind.WRONG.because("the query has the parameters " + wanted + ", but got "
                    + parameters.size() + (parameters.size() == 1 ? " value" : " values")
                    + "; write ?, or $1, $2 and so on, and give a value for each");
        }
    }

    private SqlException refused(String why, JsonNode node) {
        return SqlException.Kind.REFUSED.because(why + place(node));
    }

    private String place(JsonNode node) {
        JsonNode location = node.path("query_location");
        return location.canConvertToLong() ? SqlText.place(text, location.asLong()) : "";
    }

    /// The names of the tables that it reads, in lower case as far as DuckDB ignores the case.
    public Set<String> tables() {
        return references.stream().map(Reference::table).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Returns the exception for a table that does not exist, with the nearest name.
    public SqlException unknown(String table, Collection<String> known, String addition) {
        JsonNode node = referencesTo(table).getFirst().node();
        if (table.contains(".") || table.contains("/")) {
            return refused("a query cannot read a path; files become tables by sql.tables or --file", node);
        }
        String hint = Stream.concat(known.stream(), ownNames.stream())
                .min(Comparator.comparingInt(name -> Spelling.distance(table, name)))
                .filter(name -> Spelling.distance(table, name) <= Math.max(2, table.length() / 3))
                .map(name -> "did you mean " + name + "?")
                .orElse("there are " + String.join(", ", known));
        return SqlException.Kind.WRONG.because(
                "there is no table " + node.path("table_name").asText() + addition + "; " + hint + place(node));
    }

    /// Whether it has a column's name.
    public boolean names(String column) {
        return Trees.all(tree).anyMatch(node -> namesIn(node).contains(Trees.key(column)));
    }

    /// Whether it has `AT TIME ZONE`.
    public boolean convertsZones() {
        return Trees.all(tree)
                .anyMatch(node -> node.path("function_name").asText().equalsIgnoreCase("timezone"));
    }

    /// Whether it treats a column of JSON like a struct or a list: it has `column[1]`, `len(column)`, or `column.field`
    /// without a cast to another type than text.
    public boolean mayMisreadJson(String column) {
        Set<JsonNode> cast = Trees.all(tree)
                .filter(node -> Trees.isOfClass(node, "CAST")
                        && !node.path("type_expr")
                                .path("type_name")
                                .asText()
                                .matches("(?i)n?varchar|text|string|(bp)?char"))
                .map(node -> node.path("child"))
                .collect(Collectors.toSet());
        String key = Trees.key(column);
        // The parser takes column->'field' for a lambda.
        boolean castsArrowToText = Trees.all(tree)
                .filter(node -> Trees.isOfClass(node, "CAST"))
                .map(node -> node.path("child"))
                .anyMatch(child ->
                        !cast.contains(child) && namesIn(child.path("lhs")).contains(key));
        return castsArrowToText
                || Trees.all(tree)
                        .anyMatch(node -> Trees.is(node, "ARRAY_EXTRACT")
                                ? namesIn(node.path("children").path(0)).contains(key)
                                : OF_LISTS.matcher(node.path("function_name").asText())
                                                .matches()
                                        ? namesIn(node.at("/arguments/0/expression"))
                                                .contains(key)
                                        : namesIn(node).contains(key)
                                                && !namesIn(node).getLast().equals(key)
                                                && !cast.contains(node));
    }

    private static List<String> namesIn(JsonNode expression) {
        return Iterables.stream(expression.path("column_names")).map(Trees::key).toList();
    }

    /// Whether it only asks for the columns of a query or a table.
    public boolean isDescription() {
        return tree.path("from_table").path("show_type").asText().equals("DESCRIBE");
    }

    /// Whether `DESCRIBE` can stand before it.
    public boolean isDescribable() {
        return !Trees.is(tree.path("from_table"), "SHOW_REF");
    }

    /// The query as its user has written it.
    public Statement statement() {
        return new Statement(text, parameters, offset -> SqlText.place(text, offset));
    }

    /// The query as DuckDB prints it: without comments or a semicolon, so that it can be a part of a statement.
    public Statement printed(Session session) throws InterruptedException {
        return new Dialect(session).print(tree, parameters);
    }

    /// Returns a query with a tree of its own, which may be changed.
    ParsedQuery copy() {
        return new ParsedQuery(text, parameters, tree.deepCopy());
    }

    ObjectNode tree() {
        return tree;
    }

    List<@Nullable Object> parameters() {
        return parameters;
    }

    List<Reference> referencesTo(String table) {
        return references.stream().filter(each -> each.table.equals(table)).toList();
    }

    /// Whether `WITH` gives this name too. Then nothing should depend on telling the two apart as DuckDB does.
    boolean isAlsoOwnName(String table) {
        return ownNames.contains(table);
    }

    /// The value of a parameter or a constant, if it is a text or a whole number.
    Optional<Object> constant(JsonNode expression) {
        if (Trees.isOfClass(expression, "PARAMETER")) {
            return Optional.ofNullable(
                            parameters.get(expression.path("identifier").asInt() - 1))
                    .filter(value -> value instanceof String || value instanceof Long);
        }
        String value = expression.path("literal").path("text").asText();
        return switch (expression.path("literal").path("kind").asText()) {
            case "STRING" -> Optional.of(value);
            case "INTEGER" ->
                Optional.of(value)
                        .filter(digits -> digits.matches("-?[0-9]{1,18}"))
                        .map(Long::valueOf);
            default -> Optional.empty();
        };
    }

    /// Whether the order of a column's values may decide on the result.
    public boolean orders(String column) {
        return OrderedColumns.include(tree, Trees.key(column));
    }

    /// Those of [#columnsOf] that mean a column of the table if it has one of that name. A description takes all.
    public Optional<Set<String>> possibleColumnsOf(String table) {
        if (isDescription()) {
            return Optional.empty();
        }
        ObjectNode reduced = tree.deepCopy();
        Trees.all(reduced).filter(node -> node.has("select_list")).toList().forEach(select -> {
            Set<String> aliases = Iterables.stream(select.path("select_list"))
                    .map(item -> Trees.key(item.path("alias")))
                    .collect(Collectors.toSet());
            // In `order by`, the name of a result comes before that of a column.
            Iterables.stream(select.path("modifiers"))
                    .flatMap(modifier -> Iterables.stream(modifier.path("orders")))
                    .filter(order -> Trees.bareName(order.path("expression"))
                            .filter(aliases::contains)
                            .isPresent())
                    .forEach(order -> ((ObjectNode) order).set("expression", Trees.integer(1)));
        });
        Set<String> qualifiers = references.stream().map(Reference::alias).collect(Collectors.toSet());
        Trees.all(reduced).flatMap(node -> Trees.bareName(node).stream()).forEach(qualifiers::remove);
        return new ParsedQuery(text, parameters, reduced)
                .columnsOf(table)
                .map(names -> names.stream()
                        .filter(name -> !qualifiers.contains(name))
                        .collect(Collectors.toSet()));
    }

    /// The names in lower case among which are all columns of a table that it uses; empty if it may use any.
    public Optional<Set<String>> columnsOf(String table) {
        if (isDescription()) {
            return Optional.of(Set.of());
        }
        return UsedColumns.names(
                        tree,
                        references.stream()
                                .filter(each -> each.table().equalsIgnoreCase(table))
                                .toList())
                .map(names -> names.stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet()));
    }
}
