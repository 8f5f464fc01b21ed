package dev.hypha.sql.spi;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What a query needs of a table, for the table's reader.
public interface Scan {
    /// The runtime of the node on which the reader runs.
    DistributedRuntime runtime();

    /// The columns that the query uses. The others may have any value.
    Set<String> columns();

    /// Conditions that all rows of interest meet.
    List<Comparison> comparisons();

    /// The only values of a column that are of interest.
    ///
    /// @return empty if the query has no such condition
    default Optional<List<String>> values(String column) {
        return comparisons().stream()
                .filter(each -> each.column().equals(column) && each.relation() == Comparison.Relation.ONE_OF)
                .map(Comparison::values)
                .findFirst();
    }

    /// The time since a moment at which no node had yet read rows for this query.
    Duration elapsed();

    /// Says that the rows of a source are missing, which makes the result partial.
    ///
    /// @param source such as `space payroll`
    /// @param reason why
    void missing(String source, String reason);

    /// Says that the rows of a node are missing.
    default void missing(NodeId node, String reason) {
        missing("node " + node, reason);
    }

    /// Adds a sentence to the notes of the result.
    void note(String text);
}
