package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.sql.internal.ScanRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Divides a query between the nodes and the process in which it began. The session must have each table, at least
/// without rows.
///
/// A table becomes a view of the columns and rows that the query may need, and the query stays as it was written. Only
/// aggregates change its text.
public final class Splitter {
    /// Parquet rounds a `HUGEINT` to a double, and changes or refuses the others.
    private static final Pattern NOT_IN_PARQUET =
            Pattern.compile("HUGEINT|INTERVAL|ENUM|BIT\\b|BIGNUM|TIME WITH|TIME_NS|UNION|NULL|TIMESTAMP_M?S");

    private static final Pattern DIVISIBLE = Pattern.compile("HUGEINT|DOUBLE|DECIMAL.*");

    private final Session session;
    private final Dialect dialect;
    private final ParsedQuery original;
    private final ParsedQuery query;
    private final Set<JsonNode> merged = Collections.newSetFromMap(new IdentityHashMap<>());

    public Splitter(Session session, ParsedQuery query) {
        this.session = session;
        this.dialect = new Dialect(session);
        this.original = query;
        this.query = query.copy();
    }

    /// Lets nodes compute the aggregates over a table where they can, and changes the query to merge them.
    ///
    /// @param result the columns of the query
    public List<Fragment> aggregates(String table, List<Column> columns, List<Column> result)
            throws InterruptedException {
        List<Fragment> fragments = new ArrayList<>();
        for (ParsedQuery.Reference each :
                query.isAlsoOwnName(table) ? List.<ParsedQuery.Reference>of() : query.referencesTo(table)) {
            String view = "hypha_groups_" + merged.size();
            Optional<Aggregation.Split> split = keepsNames(each.select())
                    ? Aggregation.split(dialect, new RowExpressions(each, columns, dialect.functions()), view)
                    : Optional.empty();
            if (split.isPresent()) {
                apply(each, split.get(), view, result).ifPresent(fragments::add);
            }
        }
        return fragments;
    }

    /// An item without an alias is named by its text, which the split changes. The whole query gets its names back, and
    /// those of a subquery that is a value do not matter.
    private boolean keepsNames(JsonNode select) {
        return select.equals(query.tree())
                || Iterables.stream(select.path("select_list"))
                        .allMatch(item -> Trees.has(item, "alias") || item.has("column_names"))
                || Trees.all(query.tree())
                        .anyMatch(node -> node.has("subquery_type")
                                && node.path("subquery").path("node").equals(select));
    }

    /// Keeps a split only if DuckDB accepts both halves, and finds the same types as without it.
    private Optional<Fragment> apply(
            ParsedQuery.Reference reference, Aggregation.Split split, String view, List<Column> result)
            throws InterruptedException {
        ObjectNode select = reference.select();
        ObjectNode before = select.objectNode().setAll(select);
        try {
            Statement partial = dialect.print(split.partial(), query.parameters());
            List<Column> columns = session.describe(partial);
            session.run("CREATE OR REPLACE VIEW " + view + " AS " + SqlText.empty(columns));
            select.setAll(split.merging());
            if (columns.stream()
                            .allMatch(each -> !split.averaged().contains(each.name())
                                    || DIVISIBLE.matcher(each.type()).matches())
                    && typesOf(session.describe(dialect.print(query.tree(), query.parameters())))
                            .equals(typesOf(result))) {
                merged.add(reference.node());
                return Optional.of(fragment(reference.table(), view, partial, columns));
            }
        } catch (SqlException e) {
            if (e.kind() != SqlException.Kind.WRONG) {
                throw e;
            }
        }
        select.setAll(before);
        return Optional.empty();
    }

    private static List<String> typesOf(List<Column> columns) {
        return columns.stream().map(Column::type).toList();
    }

    /// Returns what nodes run for the rows of a table; empty if the query needs only its [#aggregates].
    public Optional<Fragment> rows(String table, List<Column> columns) throws InterruptedException {
        ClockConditions.add(query, columns, session);
        List<RowExpressions> uses = usesOf(table, columns);
        if (uses.isEmpty()) {
            return Optional.empty();
        }
        List<Column> used = used(uses, columns);
        List<Column> sent = used.isEmpty() ? List.of(new Column("hypha_row", "INTEGER")) : used;
        List<ObjectNode> items = used.isEmpty()
                ? List.of(Trees.named(Trees.integer(1), "hypha_row"))
                : used.stream().map(each -> Trees.column(each.name())).toList();
        ObjectNode select = Trees.select(items, table, filter(query, table, uses));
        if (uses.size() == 1 && !query.isAlsoOwnName(table)) {
            select.putArray("modifiers").addAll(TopRows.modifiers(query, uses.getFirst()));
        }
        return Optional.of(fragment(table, table, dialect.print(select, query.parameters()), sent));
    }

    /// Returns what the readers of a table of state must give.
    public ScanRequest scan(String table, List<Column> columns) {
        // Comparisons have no functions, so DuckDB need not be asked about them.
        List<RowExpressions> uses = query.referencesTo(table).stream()
                .map(each -> new RowExpressions(each, columns, _ -> Dialect.FunctionKind.UNKNOWN))
                .toList();
        return new ScanRequest(
                table,
                used(uses, columns).stream().map(Column::name).toList(),
                filter(query, table, uses)
                        .map(filter -> Comparisons.of(filter, columns, query))
                        .orElse(List.of()));
    }

    private List<RowExpressions> usesOf(String table, List<Column> columns) throws InterruptedException {
        Function<String, Dialect.FunctionKind> functions = dialect.functions();
        return query.referencesTo(table).stream()
                .filter(each -> !merged.contains(each.node()))
                .map(each -> new RowExpressions(each, columns, functions))
                .toList();
    }

    private List<Column> used(List<RowExpressions> uses, List<Column> columns) {
        return UsedColumns.of(
                query.tree(),
                uses.stream().flatMap(new OuterQueries(query)::lastReaders).toList(),
                columns);
    }

    /// A row is needed if any place in the query may need it.
    static Optional<JsonNode> filter(ParsedQuery query, String table, List<RowExpressions> uses) {
        List<JsonNode> filters = uses.stream()
                .flatMap(each -> new OuterQueries(query).filter(each).stream())
                .toList();
        return filters.size() < uses.size() || query.isAlsoOwnName(table)
                ? Optional.empty()
                : Trees.joined("OR", filters.stream().distinct().toList());
    }

    private static Fragment fragment(String table, String view, Statement select, List<Column> columns) {
        String asTexts = columns.stream()
                .filter(each -> NOT_IN_PARQUET.matcher(each.type()).find())
                .map(each -> "CAST(" + SqlText.name(each.name()) + " AS VARCHAR) AS " + SqlText.name(each.name()))
                .collect(Collectors.joining(", "));
        String sql =
                asTexts.isEmpty() ? select.sql() : "SELECT * REPLACE (" + asTexts + ") FROM (" + select.sql() + ")";
        return new Fragment(table, view, Statement.of(sql, select.parameters()), columns);
    }

    /// What remains to be run where the query began.
    public Statement rest() throws InterruptedException {
        return merged.isEmpty() ? original.statement() : dialect.print(query.tree(), query.parameters());
    }
}
