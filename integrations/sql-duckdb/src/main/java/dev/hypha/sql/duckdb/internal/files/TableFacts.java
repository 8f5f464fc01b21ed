package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.NodeId;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import java.util.List;
import java.util.stream.Stream;

/// What one node knows about its files of a table, before the types are decided.
///
/// @param stored the columns that have their types already, once for each type
/// @param texts the columns of text files
/// @param appended the columns that Hypha adds behind all others
/// @param notes those about files and rows
public record TableFacts(
        List<TableColumn> stored, List<ColumnFacts> texts, List<TableColumn> appended, List<String> notes) {
    /// The names of its columns in lower case, in their order.
    Stream<String> keys() {
        return Stream.of(
                        stored.stream().map(TableColumn::key),
                        texts.stream().map(ColumnFacts::lowerName),
                        appended.stream().map(TableColumn::key))
                .flatMap(each -> each)
                .distinct();
    }

    /// Lets notes name the node.
    TableFacts on(NodeId node) {
        return new TableFacts(
                stored,
                texts.stream()
                        .map(each -> new ColumnFacts(
                                each.file() + " on node " + node,
                                each.name(),
                                each.declared(),
                                each.kinds(),
                                each.examples(),
                                each.signs(),
                                each.counts()))
                        .toList(),
                appended,
                notes.stream().map(note -> "on node " + node + ": " + note).toList());
    }
}
