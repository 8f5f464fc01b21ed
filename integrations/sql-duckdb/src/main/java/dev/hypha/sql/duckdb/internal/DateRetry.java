package dev.hypha.sql.duckdb.internal;

import dev.hypha.sql.Column;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.duckdb.internal.files.ColumnDates;
import dev.hypha.sql.duckdb.internal.files.DateColumns;
import dev.hypha.sql.duckdb.internal.files.TableColumn;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Prepares a further attempt of a query that has failed, because it uses texts such as `14.03.2026` as dates. Only
/// a failure changes a type, so a query that works with the texts keeps its result. Used once.
final class DateRetry {
    /// How DuckDB refuses to cast a text.
    private static final Pattern FAILED_CAST =
            Pattern.compile("\\b(?:date|time|timestamp) field (?:format|value out of range): \"([^\"]*)");

    private static final int TRIALS_MAX = 200;

    private final QueryAttempts attempts;
    private final ParsedQuery query;
    private final Map<String, List<Column>> tables;
    private final SqlException failure;

    private record Candidate(String table, TableColumn column) {}

    /// @param tables the columns with which the query has failed
    DateRetry(QueryAttempts attempts, ParsedQuery query, Map<String, List<Column>> tables, SqlException failure) {
        this.attempts = attempts;
        this.query = query;
        this.tables = tables;
        this.failure = failure;
    }

    /// Gives further columns the type of their dates.
    ///
    /// @throws SqlException the failure or a better one, if that cannot help
    void prepare() throws InterruptedException {
        List<Candidate> needed = failure.kind() == Kind.FILE ? declared() : guessed();
        boolean isChanged = false;
        Optional<String> ambiguity = Optional.empty();
        for (Candidate each : needed) {
            ColumnDates dates = datesOf(each);
            Optional<TableColumn> read = dates.read();
            if (read.isPresent()) {
                attempts.datesOf(each.table).readAs(read.get(), dates.note());
                isChanged = true;
            } else if (each.column.guessed()) { // the failure of a declared one names its line and the option
                ambiguity = ambiguity.or(dates::ambiguity);
            }
        }
        if (!isChanged) {
            throw ambiguity.map(Kind.WRONG::because).orElse(failure);
        }
    }

    private List<Candidate> candidates() {
        return tables.keySet().stream()
                .flatMap(table -> attempts.datesOf(table).possible().stream()
                        .filter(each -> isUsed(table, each.name()))
                        .map(each -> new Candidate(table, each)))
                .toList();
    }

    private boolean isUsed(String table, String column) {
        return query.isDescription()
                ? query.names(column)
                : query.columnsOf(table)
                        .map(names -> names.contains(column.toLowerCase(Locale.ROOT)))
                        .orElse(true);
    }

    private List<Candidate> declared() {
        return candidates().stream()
                .filter(each -> !each.column.guessed() && mentions("the column " + each.column.name() + " has '"))
                .toList();
    }

    private boolean mentions(String words) {
        return (failure.reason() + "\n").toLowerCase(Locale.ROOT).contains(words.toLowerCase(Locale.ROOT));
    }

    /// Lets DuckDB say which columns must be dates, by binding the query to empty tables.
    private List<Candidate> guessed() throws InterruptedException {
        List<Candidate> all =
                candidates().stream().filter(each -> each.column.guessed()).toList();
        if (all.isEmpty() || failure.kind() != Kind.WRONG) {
            return List.of();
        }
        try (Session session = attempts.borrow()) {
            session.restrictTo(List.of());
            if (errorWith(List.of(), session).isPresent()) {
                return fewest(most(all, session), session);
            }
            Matcher cast = FAILED_CAST.matcher(failure.reason());
            if (!cast.find() || (!mentions("source column") && isConstant(cast.group(1)))) {
                return List.of();
            }
            List<Candidate> named = all.stream()
                    .filter(each -> mentions("source column " + each.column.name() + "\n"))
                    .toList();
            return most(named.isEmpty() ? all : named, session);
        }
    }

    private boolean isConstant(String value) {
        return query.statement().sql().contains(SqlText.literal(value))
                || query.statement().parameters().stream().anyMatch(value::equals);
    }

    /// The largest part with which the query binds. The others are used as texts.
    private List<Candidate> most(List<Candidate> all, Session session) throws InterruptedException {
        Set<List<Candidate>> seen = new HashSet<>();
        Deque<List<Candidate>> open = new ArrayDeque<>(List.of(all));
        for (int trial = 0; trial < TRIALS_MAX && !open.isEmpty(); trial++) {
            List<Candidate> some = open.remove();
            if (errorWith(some, session).isEmpty()) {
                return some;
            }
            some.stream()
                    .map(each -> without(some, each))
                    .filter(each -> !each.isEmpty() && seen.add(each))
                    .forEach(open::add);
        }
        // The complaint about a text would hide a further mistake, such as a wrong name.
        throw errorWith(all, session)
                .filter(other -> {
                    String first = other.reason().lines().findFirst().orElse("");
                    return !first.contains("DATE") && !mentions(first);
                })
                .orElse(failure);
    }

    private List<Candidate> fewest(List<Candidate> enough, Session session) throws InterruptedException {
        List<Candidate> needed = enough;
        for (Candidate each : enough) {
            if (errorWith(without(needed, each), session).isEmpty()) {
                needed = without(needed, each);
            }
        }
        return needed;
    }

    private static List<Candidate> without(List<Candidate> all, Candidate one) {
        return all.stream().filter(each -> !each.equals(one)).toList();
    }

    private Optional<SqlException> errorWith(List<Candidate> dates, Session session) throws InterruptedException {
        List<String> views = new ArrayList<>();
        tables.forEach((table, columns) -> views.add(QueryRun.view(
                table,
                SqlText.empty(columns.stream()
                        .map(column -> dates.stream()
                                        .anyMatch(each -> each.table.equals(table)
                                                && each.column.name().equals(column.name()))
                                ? new Column(column.name(), "DATE")
                                : column)
                        .toList()))));
        try {
            session.run(String.join("; ", views));
            var _ = query.isDescribable() ? session.describe(query.statement()) : session.run(query.statement());
            return Optional.empty();
        } catch (SqlException e) {
            if (e.kind() != Kind.WRONG) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    private ColumnDates datesOf(Candidate candidate) throws InterruptedException {
        DateColumns asText = new DateColumns();
        asText.readAs(new TableColumn(candidate.column.name(), "VARCHAR", false), Optional.empty());
        try {
            List<List<@Nullable Object>> rows =
                    attempts.ask(ColumnDates.query(candidate.table, candidate.column), asText);
            return new ColumnDates(candidate.table, candidate.column, rows);
        } catch (SqlException e) {
            // It reads all partitions, of which the query may need few.
            throw e.kind() == Kind.WRONG || e.kind() == Kind.FILE || e.kind() == Kind.TOO_LARGE ? failure : e;
        }
    }
}
