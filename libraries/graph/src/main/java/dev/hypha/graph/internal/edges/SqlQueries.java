package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.RowReceiver;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the queries of graphs on the SQL library. This class can be loaded only if that is on the class path.
public final class SqlQueries {
    /// A job has no deadline, and can be cancelled.
    private static final Duration JOB_TIME = Duration.ofDays(30);

    private SqlQueries() {}

    public static List<String> run(
            Sql sql, String text, Consumer<List<String>> header, Consumer<List<@Nullable Object>> rows)
            throws InterruptedException {
        List<String> notes = new ArrayList<>();
        try {
            SqlReport report = sql.strict().stream(text, List.of(), new RowReceiver() {
                @Override
                public void begin(List<Column> columns) {
                    header.accept(columns.stream().map(Column::name).toList());
                    noteOnGuessedHeader(text, columns).ifPresent(notes::add);
                }

                @Override
                public void accept(List<@Nullable Object> values) {
                    rows.accept(values);
                }
            });
            notes.addAll(report.notes());
            return notes;
        } catch (SqlException e) {
            throw new GraphException(GraphException.Kind.SOURCE, "the query of the edges has failed", e);
        }
    }

    /// A file of texts without a header gives its first edge as the names of its columns.
    private static Optional<String> noteOnGuessedHeader(String query, List<Column> columns) {
        List<String> names = columns.stream().map(Column::name).toList();
        List<String> words = List.of(query.toLowerCase(Locale.ROOT).split("[^\\p{L}0-9_]+", -1));
        boolean isDoubtful = columns.stream().allMatch(column -> column.type().equals("VARCHAR"))
                && !EdgeColumns.areNamedBy(names, List.of())
                && names.stream()
                        .noneMatch(
                                name -> name.matches("column[0-9]+") || words.contains(name.toLowerCase(Locale.ROOT)));
        return isDoubtful
                ? Optional.of(
                        "the query takes " + names + " for the names of its columns. If that is an edge, give the table"
                                + " the format header=no; otherwise name the columns in the query")
                : Optional.empty();
    }

    /// Runs the query of a job in an engine of its own. That has only the job's tables, whose paths the policy has
    /// checked; the node's own engine would read any table with the node's rights.
    static List<String> run(JobQuery query, Consumer<List<String>> header, Consumer<List<@Nullable Object>> rows)
            throws InterruptedException {
        try (Sql.Engine engine = Sql.startEngine()) {
            Sql sql = engine.local().within(JOB_TIME);
            for (JobQuery.Table table : query.tables()) {
                sql = sql.with(new FileTable(table.name(), table.path(), List.of(), Map.of())
                        .withColumns(table.columns())
                        .withOptions(table.format()));
            }
            return run(sql, query.text(), header, rows);
        } catch (SqlException | IllegalArgumentException e) {
            throw new GraphException(GraphException.Kind.SOURCE, "the query of the edges cannot begin", e);
        }
    }
}
