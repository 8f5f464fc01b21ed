package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What a query reads of a table.
///
/// @param names in lower case, among which are all columns that it uses; empty if it may use any
/// @param columns those of the whole table; none until all files of all nodes have been described
/// @param signs see [TableColumn#signs], by the names in lower case
/// @param dateFormats see [TableColumn#dateFormats], by the same names
public record ColumnUse(
        Optional<Set<String>> names,
        List<Column> columns,
        Map<String, Map<String, String>> signs,
        Map<String, List<String>> dateFormats) {
    /// Before the types are known.
    public static ColumnUse of(Optional<Set<String>> names) {
        return new ColumnUse(names, List.of(), Map.of(), Map.of());
    }

    public ColumnUse withTypes(List<TableColumn> common) {
        return new ColumnUse(
                names,
                common.stream().map(TableColumn::column).toList(),
                common.stream().collect(Collectors.toMap(TableColumn::key, TableColumn::signs, (first, _) -> first)),
                common.stream()
                        .collect(Collectors.toMap(TableColumn::key, TableColumn::dateFormats, (first, _) -> first)));
    }

    /// Gives the column of a file the decimal sign of its table.
    FileColumn signed(FileColumn column) {
        String sign = signs.getOrDefault(column.lowerName(), Map.of())
                .get(String.valueOf(column.facts().signs().separator()));
        return sign == null || !TableSigns.isShared(column.facts())
                ? column
                : column.withSign(sign.equals(",") ? ',' : '.');
    }

    boolean includes(String column) {
        return names.isEmpty() || names.get().contains(column.toLowerCase(Locale.ROOT));
    }

    /// The types of the used columns, by their names in lower case.
    Map<String, String> types() {
        return columns.stream()
                .filter(each -> includes(each.name()))
                .collect(Collectors.toMap(
                        each -> each.name().toLowerCase(Locale.ROOT), Column::type, (first, _) -> first));
    }
}
