package dev.hypha.sql.duckdb.internal.child;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A column of one text file, and what all its values could be.
///
/// @param file the file
/// @param key the name of the column in the clean rows
/// @param name its name in the file, or one by its position
/// @param named whether the name is from the file or declared
/// @param kinds the bits of the [Kind]s that all its values have
/// @param decimalComma whether its numbers are written like `1.234,5`
/// @param oddValue the first value that makes a text of what mostly looks like numbers or dates, with its line; or
///     empty
/// @param totalsLine the last line, if it begins like a row of totals; or 0
public record FileColumn(
        String file,
        String key,
        String name,
        boolean named,
        long kinds,
        boolean decimalComma,
        String oddValue,
        long totalsLine) {
    /// Numbers like `-1,234.5`, without zeros in front: those belong to codes.
    public static final String WITH_POINT =
            "-?((0|[1-9][0-9]*|[1-9][0-9]{0,2}(,[0-9]{3})+)(\\.[0-9]+)?|\\.[0-9]+)([eE][-+]?[0-9]{1,3})?|-?Infinity|NaN";

    /// Numbers like `-1.234,5`.
    public static final String WITH_COMMA =
            "-?(0|[1-9][0-9]*|[1-9][0-9]{0,2}(\\.[0-9]{3})+)(,[0-9]+)?([eE][-+]?[0-9]{1,3})?";

    /// What a value can be. A column has the first type that fits all its values.
    public enum Kind {
        NOTHING(""),
        BOOLEAN("BOOLEAN"),
        LONG("BIGINT"),
        HUGE("HUGEINT"),
        NUMBER("DOUBLE"),
        DATE("DATE"),
        TIME("TIMESTAMP WITH TIME ZONE"),
        NESTED("JSON"),
        TEXT("VARCHAR");

        private final String type;

        Kind(String type) {
            this.type = type;
        }

        /// Its type in SQL; empty for a column without values.
        public String type() {
            return type;
        }

        @SuppressWarnings("EnumOrdinal") // only a process and its own child exchange the bits
        public long bit() {
            return 1L << ordinal();
        }
    }

    List<Object> asRow() {
        return List.of(file, key, name, named, kinds, decimalComma, oddValue, totalsLine);
    }

    /// Reads what the child has sent.
    public static FileColumn of(List<@Nullable Object> row) {
        return new FileColumn(
                String.valueOf(row.get(0)),
                String.valueOf(row.get(1)),
                String.valueOf(row.get(2)),
                Objects.equals(row.get(3), true),
                (Long) Objects.requireNonNull(row.get(4)),
                Objects.equals(row.get(5), true),
                String.valueOf(row.get(6)),
                (Long) Objects.requireNonNull(row.get(7)));
    }
}
