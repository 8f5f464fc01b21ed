package dev.hypha.graph.sql;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.TextIdSource;
import dev.hypha.graph.internal.edges.QueryEdges;
import dev.hypha.graph.internal.edges.SqlQueries;
import dev.hypha.sql.Sql;

/// Graphs whose edges are the rows of a query, which may read Parquet, CSV and JSON, also in buckets.
///
/// ```java
/// try (Sql.Engine engine = Sql.startEngine()) {
///     Sql sql = engine.local().with(FileTable.of("payments", Path.of("payments.parquet")));
///     String query = "select payer, payee, sum(amount::decimal(18,2)) from payments group by all";
///     GraphSource payments = QuerySource.withTextIds(sql, query, new JobSpec.Schema(true, true));
///     GraphJob.of(payments, new PageRank(0.85, 20).weighted()).sink(FileSink.into(Path.of("ranks"))).run();
/// }
/// ```
///
/// The columns are source, target and, in a weighted graph, weight: by the names that files use, or else in this
/// order. A job runs the query once for each execution.
public final class QuerySource {
    private QuerySource() {}

    /// A graph whose ids are whole numbers.
    ///
    /// @param sql has the tables
    /// @param query one `SELECT`
    /// @param schema the kind of the graph
    /// @return the source
    public static GraphSource of(Sql sql, String query, JobSpec.Schema schema) {
        return edges(sql, query, schema);
    }

    /// A graph whose ids are texts.
    ///
    /// @param sql has the tables
    /// @param query one `SELECT`
    /// @param schema the kind of the graph
    /// @return the source
    public static TextIdSource withTextIds(Sql sql, String query, JobSpec.Schema schema) {
        return edges(sql, query, schema).withTextIds();
    }

    private static QueryEdges edges(Sql sql, String query, JobSpec.Schema schema) {
        return new QueryEdges((header, rows) -> SqlQueries.run(sql, query, header, rows), schema);
    }
}
