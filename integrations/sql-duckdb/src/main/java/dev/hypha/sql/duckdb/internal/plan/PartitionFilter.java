package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.sql.Column;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the partitions whose rows a query may need. DuckDB applies the query's own conditions to their values.
public final class PartitionFilter {
    /// The session can still reach files, so only functions run that are known to touch none.
    static final Set<String> FUNCTIONS = Set.of(
            ("+ - * / // % || ~~ !~~ ~~* concat lower upper left right lpad substr substring starts_with contains "
                            + "year quarter month week day hour dayofweek isodow date_part date_trunc make_date strftime strptime trunc to_hours to_days to_weeks to_months to_years")
                    .split(" ", -1));

    private static final String VALUES = "hypha_partitions";
    private static final String PLACE = "hypha place";

    private final ParsedQuery query;
    private final String table;

    /// Finds the conditions.
    ///
    /// @param columns those of the table, as far as they are known
    public PartitionFilter(ParsedQuery query, String table, List<Column> columns, Session session)
            throws InterruptedException {
        this.query = query.copy();
        ClockConditions.add(this.query, columns, session);
        this.table = table;
    }

    private Optional<JsonNode> condition(List<Column> keys) {
        if (query.tables().stream().filter(table::equalsIgnoreCase).count() > 1) {
            return Optional.empty();
        }
        return Splitter.filter(
                query,
                table,
                query.referencesTo(table).stream()
                        .map(each -> new RowExpressions(
                                each,
                                keys,
                                name -> FUNCTIONS.contains(name)
                                        ? Dialect.FunctionKind.DETERMINISTIC
                                        : Dialect.FunctionKind.UNKNOWN))
                        .toList());
    }

    /// Whether the query has a condition on nothing but some of these columns.
    public boolean restricts(Collection<String> keys) {
        return condition(keys.stream().map(key -> new Column(key, "VARCHAR")).toList())
                .isPresent();
    }

    /// Returns the places of the partitions that the query does not need.
    ///
    /// @param partitions the values of each, in the order of the keys
    public BitSet needless(Session session, List<Column> keys, List<List<String>> partitions)
            throws InterruptedException {
        BitSet needless = new BitSet();
        Optional<JsonNode> condition = condition(keys);
        if (condition.isEmpty() || partitions.isEmpty()) {
            return needless;
        }
        String columns = IntStream.range(0, keys.size())
                .mapToObj(key -> ", CAST(unnest("
                        + SqlText.list(
                                partitions.stream().map(each -> each.get(key)).toList()) + ") AS "
                        + keys.get(key).type() + ") AS "
                        + SqlText.name(keys.get(key).name()))
                .collect(Collectors.joining());
        try {
            Session.Statement select = new Dialect(session)
                    .print(Trees.select(List.of(Trees.column(PLACE)), VALUES, condition), query.parameters());
            var needed = session.run(Session.Statement.of(
                    "WITH " + VALUES + " AS (SELECT unnest(range(" + partitions.size() + ")) AS " + SqlText.name(PLACE)
                            + columns + ") " + select.sql(),
                    select.parameters()));
            needless.set(0, partitions.size());
            needed.forEach(row -> needless.clear(((Number) Objects.requireNonNull(row.getFirst())).intValue()));
        } catch (SqlException e) {
            // A value may have another type than the others. If the query is wrong, it says so itself, with the place.
            if (e.kind() != SqlException.Kind.WRONG) {
                throw e;
            }
        }
        return needless;
    }
}
