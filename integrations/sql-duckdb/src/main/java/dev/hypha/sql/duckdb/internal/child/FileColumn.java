package dev.hypha.sql.duckdb.internal.child;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A column of one text file, and what all its values could be.
///
/// @param file the file
/// @param key the name of the column in the clean rows; in a plain file its position or spelling, or [#CONSTANT] and
///     its value
/// @param name its name in the file, or one by its position
/// @param kinds the bits of the [Kind]s that all its values have
/// @param decimalComma whether its numbers are written like `1.234,5`
/// @param oddValue the first value that makes a text of what mostly looks like numbers or dates, with its line; or
///     empty
/// @param isBare whether DuckDB reads its numbers and times as they are written
/// @param lacksOffset whether it has a time of day without an offset
/// @param doubt how else its numbers could be read; or empty
/// @param provenType its declared type, if a check beyond the kinds has shown that all values fit; or empty
/// @param isRewritten whether DuckDB's parser of JSON may write one of its values in another way, as `19.9` for `19.90`
public record FileColumn(
        String file,
        String key,
        String name,
        long kinds,
        boolean decimalComma,
        String oddValue,
        boolean isBare,
        boolean lacksOffset,
        String doubt,
        String provenType,
        boolean isRewritten) {
    /// Begins the key of a column that comes from the path. No other key begins with a blank.
    public static final String CONSTANT = " ";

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

    /// Whether all its values have a kind.
    public boolean is(Kind kind) {
        return (kinds & kind.bit()) != 0;
    }

    /// Whether all its values have the kind with this type.
    public boolean fits(String type) {
        return Stream.of(Kind.values()).anyMatch(kind -> kind.type.equals(type) && is(kind));
    }

    /// Whether it is known that no value fails to become one of a type.
    public boolean converts(String type) {
        if (type.equals("VARCHAR") || type.equals(provenType) || is(Kind.NOTHING) || fits(type)) {
            return true;
        }
        return type.startsWith("DECIMAL")
                ? NumberRange.contains(type, provenType) || (is(Kind.LONG) && NumberRange.contains(type, "BIGINT"))
                : type.equals("TIMESTAMP") && is(Kind.TIME);
    }

    FileColumn withProvenType(String type) {
        return new FileColumn(
                file, key, name, kinds, decimalComma, oddValue, isBare, lacksOffset, doubt, type, isRewritten);
    }

    /// Its name as SQL compares it.
    public String lowerName() {
        return name.toLowerCase(Locale.ROOT);
    }

    /// The first type that fits all its values.
    public String type() {
        return Stream.of(Kind.values()).filter(this::is).findFirst().orElse(Kind.TEXT).type;
    }

    List<Object> asRow() {
        return List.of(
                file, key, name, kinds, decimalComma, oddValue, isBare, lacksOffset, doubt, provenType, isRewritten);
    }

    static FileColumn of(List<?> row) {
        return new FileColumn(
                (String) row.get(0),
                (String) row.get(1),
                (String) row.get(2),
                (Long) row.get(3),
                (Boolean) row.get(4),
                (String) row.get(5),
                (Boolean) row.get(6),
                (Boolean) row.get(7),
                (String) row.get(8),
                (String) row.get(9),
                (Boolean) row.get(10));
    }
}
