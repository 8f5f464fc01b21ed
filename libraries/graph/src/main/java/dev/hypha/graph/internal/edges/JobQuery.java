package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The query of a job's source, over files or objects.
public record JobQuery(String text, List<Table> tables) implements QueryEdges.Query {
    /// The keys of a source that name the paths of its tables begin so.
    public static final String TABLES = "tables.";

    /// Files that the query reads under a name.
    ///
    /// @param columns declared as in the section `sql`, or empty
    /// @param format likewise
    public record Table(String name, String path, String columns, String format) {}

    @Override
    public List<String> run(Consumer<List<String>> header, Consumer<List<@Nullable Object>> rows)
            throws InterruptedException {
        if (JobQuery.class.getResource("/dev/hypha/sql/Sql.class") == null) {
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    "source.type is query, and this node has no SQL library; add dev.hypha:sql-duckdb to its class path");
        }
        tables.forEach(table -> ResultsInSources.refuseIn(table.path()));
        return SqlQueries.run(this, header, rows);
    }
}
