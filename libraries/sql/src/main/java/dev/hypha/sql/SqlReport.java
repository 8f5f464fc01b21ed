package dev.hypha.sql;

import java.time.Duration;
import java.util.List;

/// How a result came about, and what it lacks.
///
/// @param missing the parts of tables that could not be read; their rows are not in the result
/// @param notes what else a reader of the result should know, such as which types were guessed
/// @param steps what ran where
/// @param truncated whether there are more rows than [Sql#limitedTo] allows
public record SqlReport(List<Missing> missing, List<String> notes, List<Step> steps, boolean truncated) {
    /// A part of a table that could not be read.
    ///
    /// @param table the table
    /// @param source such as `node worker-2` or `space payroll`
    /// @param reason why it is missing
    public record Missing(String table, String source, String reason) {
        /// Returns all of it as a sentence for people.
        public String text() {
            return table + " lacks the rows of " + source + ": " + reason;
        }
    }

    /// Work of one node for the query.
    ///
    /// @param node its name, or `here` for the process in which the query began
    /// @param work the SQL that it ran, or what it read
    /// @param rows how many rows that gave
    /// @param bytes how much it sent to the process in which the query began
    /// @param time how long that process waited for it
    public record Step(String node, String work, long rows, long bytes, Duration time) {}

    /// Copies the lists.
    public SqlReport {
        missing = List.copyOf(missing);
        notes = List.copyOf(notes);
        steps = List.copyOf(steps);
    }

    /// Whether all parts of all tables were read.
    public boolean isComplete() {
        return missing.isEmpty();
    }

    /// How much all nodes have sent.
    public long bytesMoved() {
        return steps.stream().mapToLong(Step::bytes).sum();
    }
}
