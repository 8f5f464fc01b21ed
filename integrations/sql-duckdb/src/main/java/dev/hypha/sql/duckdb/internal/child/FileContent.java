package dev.hypha.sql.duckdb.internal.child;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the child has found in one text file.
///
/// @param losses the notes on rows that are left out
/// @param notes what else its reader must know
/// @param rowBytes at least the size of its longest clean row; for a plain file, an estimate
/// @param width how many places the clean rows have so far
/// @param csvOptions how DuckDB reads it, if it is plain CSV; otherwise empty
/// @param choices the notes on what is ambiguous; each ends with a semicolon and the option that decides
public record FileContent(
        List<FileColumn> columns,
        List<String> losses,
        List<String> notes,
        long rowBytes,
        int width,
        String csvOptions,
        List<String> choices) {
    /// Records the types that all values of some columns fit, by their names in lower case.
    public FileContent withProvenTypes(Map<String, String> types) {
        List<FileColumn> proven = columns.stream()
                .map(each -> each.withProvenType(types.getOrDefault(each.lowerName(), each.provenType())))
                .toList();
        return new FileContent(proven, losses, notes, rowBytes, width, csvOptions, choices);
    }

    List<Object> asRow() {
        return List.of(
                columns.stream().map(FileColumn::asRow).toList(),
                notes,
                rowBytes,
                csvOptions,
                losses,
                (long) width,
                choices);
    }

    /// Reads what the child has sent.
    public static FileContent of(List<@Nullable Object> row) {
        return new FileContent(
                list(row.get(0)).stream().map(each -> FileColumn.of(list(each))).toList(),
                list(row.get(4)).stream().map(Object::toString).toList(),
                list(row.get(1)).stream().map(Object::toString).toList(),
                (Long) Objects.requireNonNull(row.get(2)),
                ((Long) Objects.requireNonNull(row.get(5))).intValue(),
                String.valueOf(row.get(3)),
                list(row.get(6)).stream().map(Object::toString).toList());
    }

    private static List<?> list(@Nullable Object value) {
        return (List<?>) Objects.requireNonNull(value);
    }
}
