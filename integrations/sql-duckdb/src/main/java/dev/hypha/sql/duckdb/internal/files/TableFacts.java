package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.NodeId;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.sql.internal.Values;
import java.nio.ByteBuffer;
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

    /// Released nodes refuse a result with a record that they do not know, but pass over bytes.
    byte[] bytes() {
        return Values.bytesOf(
                List.of(rowsOf(stored), texts.stream().map(ColumnFacts::asRow).toList(), rowsOf(appended), notes));
    }

    static TableFacts of(byte[] bytes) {
        List<?> parts = Values.readList(ByteBuffer.wrap(bytes));
        return new TableFacts(
                columnsAt(parts, 0),
                listAt(parts, 1).map(each -> ColumnFacts.of((List<?>) each)).toList(),
                columnsAt(parts, 2),
                listAt(parts, 3).map(String::valueOf).toList());
    }

    private static List<List<Object>> rowsOf(List<TableColumn> columns) {
        return columns.stream()
                .map(each -> List.<Object>of(each.name(), each.type(), each.guessed()))
                .toList();
    }

    private static List<TableColumn> columnsAt(List<?> parts, int at) {
        return listAt(parts, at)
                .map(each -> (List<?>) each)
                .map(row -> new TableColumn((String) row.get(0), (String) row.get(1), (Boolean) row.get(2)))
                .toList();
    }

    private static Stream<?> listAt(List<?> parts, int at) {
        return ((List<?>) parts.get(at)).stream();
    }
}
