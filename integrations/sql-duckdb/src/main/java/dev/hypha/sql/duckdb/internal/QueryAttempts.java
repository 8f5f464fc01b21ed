package dev.hypha.sql.duckdb.internal;

import dev.hypha.sql.RowReceiver;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.duckdb.internal.files.DateColumns;
import dev.hypha.sql.duckdb.internal.files.Engines;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.internal.Deadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs a query. If it fails before its first row, it is tried again where other types of columns may help. Used once.
final class QueryAttempts {
    /// The failures that the types of columns can cause without giving a row.
    private static final Set<Kind> OF_TYPES = Set.of(Kind.WRONG, Kind.FILE, Kind.TOO_LARGE);

    private final Engines engines;
    private final Terms terms;
    private final String text;
    private final List<@Nullable Object> values;
    private final RowReceiver receiver;
    private final Deadline deadline;
    private final Map<String, DateColumns> dates = new HashMap<>();

    private sealed interface Attempt {}

    private record Answered(SqlReport report) implements Attempt {}

    /// @param mayGuess see [QueryTables#mayGuess]
    private record Failed(SqlException error, boolean mayGuess, boolean hasBegunResult, DateRetry withDates)
            implements Attempt {}

    QueryAttempts(Engines engines, Terms terms, String text, List<@Nullable Object> values, RowReceiver receiver) {
        this.text = text;
        this.values = values;
        this.receiver = receiver;
        this.engines = engines;
        this.terms = terms;
        this.deadline = Deadline.in(terms.within);
    }

    SqlReport run() throws InterruptedException {
        Attempt attempt = attempt(Optional.empty());
        if (attempt instanceof Failed first && first.mayGuess) {
            // A partition that the query does not need may have given a column a type with which it fails.
            attempt =
                    attempt(Optional.of(first.error.reason().lines().findFirst().orElse("")));
            // Only the first error knows all columns. A table that was too large says nothing about the query.
            if (attempt instanceof Failed second
                    && second.error.kind() == Kind.WRONG
                    && first.error.kind() == Kind.WRONG) {
                attempt = second.hasBegunResult ? new Failed(first.error, false, true, first.withDates) : first;
            }
        }
        while (attempt instanceof Failed failed) {
            if (failed.hasBegunResult) {
                throw failed.error;
            }
            failed.withDates.prepare();
            attempt = attempt(Optional.empty());
        }
        return ((Answered) attempt).report;
    }

    /// @param failure see [Demand#failure]
    private Attempt attempt(Optional<String> failure) throws InterruptedException {
        try (Session session = borrow();
                QueryTables tables = new QueryTables(engines, terms, session, failure, this::datesOf)) {
            ParsedQuery query = ParsedQuery.of(session, text, values);
            QueryRun run = new QueryRun(session, tables, query);
            try {
                return new Answered(run.run(terms, receiver));
            } catch (SqlException e) {
                if (!OF_TYPES.contains(e.kind())) {
                    throw e;
                }
                boolean hasBegun = run.hasBegunResult();
                return new Failed(
                        e, tables.mayGuess() && !hasBegun, hasBegun, new DateRetry(this, query, run.columns(), e));
            }
        }
    }

    Session borrow() throws InterruptedException {
        return engines.forQueries().borrow(deadline, terms.progress);
    }

    DateColumns datesOf(String table) {
        return dates.computeIfAbsent(table.toLowerCase(Locale.ROOT), _ -> new DateColumns());
    }

    /// Returns all rows of a query of Hypha's own over one table, with the rights of the user.
    List<List<@Nullable Object>> ask(String select, DateColumns ofTable) throws InterruptedException {
        Terms whole = terms.with(it -> it.rowsMax = Long.MAX_VALUE);
        List<List<@Nullable Object>> rows = new ArrayList<>();
        try (Session session = borrow();
                QueryTables tables = new QueryTables(engines, whole, session, Optional.empty(), _ -> ofTable)) {
            var _ = new QueryRun(session, tables, ParsedQuery.of(session, select, List.of())).run(whole, rows::add);
        }
        return rows;
    }
}
