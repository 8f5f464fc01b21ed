package dev.hypha.sql.duckdb.internal.child;

import java.util.List;
import java.util.stream.Stream;

/// A column of one text file, and what all its values could be.
///
/// @param key the name of the column in the clean rows; in a plain file its position or spelling, or [#CONSTANT] and
///     its value
/// @param decimalComma whether its numbers are written like `1.234,5`
/// @param fitsSign whether all its numbers can have that decimal sign
/// @param isUnadorned whether its numbers have no comma and no plus, and no value is an empty string
/// @param provenType its declared type, if a check beyond the kinds has shown that all values fit; or empty
/// @param isRewritten whether DuckDB's parser of JSON may write one of its values in another way, as `19.9` for `19.90`
public record FileColumn(
        ColumnFacts facts,
        String key,
        boolean decimalComma,
        boolean fitsSign,
        boolean isUnadorned,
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

        @SuppressWarnings("EnumOrdinal") // nodes exchange the bits, so the order of the kinds is fixed
        public long bit() {
            return 1L << ordinal();
        }
    }

    /// Whether all its values have a kind.
    public boolean is(Kind kind) {
        return fitsSign ? facts.is(kind) : kind == Kind.TEXT;
    }

    public String file() {
        return facts.file();
    }

    /// Its name in the file, or one by its position.
    public String name() {
        return facts.name();
    }

    /// Whether DuckDB reads its numbers and times as they are written.
    public boolean isBare() {
        return isUnadorned && !decimalComma;
    }

    /// Returns it with the decimal sign of the whole table. A proof of its type held only for its own.
    public FileColumn withSign(char sign) {
        if (decimalComma == (sign == ',') || facts.is(Kind.HUGE)) {
            return this;
        }
        return new FileColumn(
                facts,
                key,
                sign == ',',
                ColumnFacts.numbersOf(List.of(facts)).allows(sign),
                isUnadorned,
                "",
                isRewritten);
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
        return new FileColumn(facts, key, decimalComma, fitsSign, isUnadorned, type, isRewritten);
    }

    /// Its name as SQL compares it.
    public String lowerName() {
        return facts.lowerName();
    }

    /// Whether it is known that all its values have its declared type, if it has one.
    public boolean fitsDeclared() {
        return facts.declared().isEmpty() || converts(facts.declared());
    }

    List<Object> asRow() {
        return List.of(facts.asRow(), key, decimalComma, fitsSign, isUnadorned, provenType, isRewritten);
    }

    static FileColumn of(List<?> row) {
        return new FileColumn(
                ColumnFacts.of((List<?>) row.get(0)),
                (String) row.get(1),
                (Boolean) row.get(2),
                (Boolean) row.get(3),
                (Boolean) row.get(4),
                (String) row.get(5),
                (Boolean) row.get(6));
    }
}
